import { toRowKind } from '../../inventory/lineage/row-kind.ts';
import type { ObservedGuest } from '../../inventory/observe/observation.ts';
import type { Stock } from '../replication/order.ts';
import { readClaimedVmids } from '../replication/step/vmid.ts';
import { explainLock, hasCopyLock } from './explain-lock.ts';

/**
 * After a scan: what broken copies and transfers have left locked in a cluster, at either end of a link. No API account may
 * take such a lock off: it is told, with the command, until it is gone.
 */
export async function bookLeftovers(stock: Stock, now: Date): Promise<void> {
  const { store, observation } = stock;
  const { clusterId, nodes, guests } = observation;
  const booked = await store.prisma.looseGuest.findMany({
    where: { clusterId, state: 'UNKNOWN', reasonCode: 'STALE_LOCK' },
  });
  const free = booked.filter(({ vmid }) =>
    guests.some((guest) => guest.vmid === vmid && !hasCopyLock(guest)),
  );
  if (free.length > 0) await release(store, free);
  const online = new Set(nodes.filter(({ state }) => state === 'ONLINE').map(({ name }) => name));
  const locked = guests.filter((guest) => hasCopyLock(guest) && online.has(guest.node));
  if (locked.length === 0) return;
  const claimed = await readClaimedVmids(store.prisma, clusterId);
  for (const guest of locked) {
    const known = booked.find(({ vmid }) => vmid === guest.vmid);
    // Whoever clones now waits for it, and tells what comes of it.
    if (!known && guest.lock === 'clone' && claimed.has(guest.vmid)) continue;
    const found = await explainLock(stock, guest);
    // By now its id may be another guest's, which nobody is to remove.
    if (known && found === 'NONE') await release(store, [known]);
    if (!known && typeof found === 'object') await book(stock, { guest, reason: found.reason, now });
  }
}

async function release(store: Stock['store'], rows: readonly { id: number }[]): Promise<void> {
  const id = { in: rows.map((row) => row.id) };
  await store.transaction(({ looseGuest }) => looseGuest.deleteMany({ where: { id } }));
}

interface Booking {
  guest: ObservedGuest;
  reason: string;
  now: Date;
}

/** Two scans may find it at once: it is booked, and told, once. */
async function book({ store, observation }: Stock, { guest, reason, now }: Booking): Promise<void> {
  const { clusterId } = observation;
  const { vmid, node } = guest;
  const place = { clusterId, vmid, node, name: guest.name ?? `VM ${vmid}` };
  const data = {
    ...place,
    kind: toRowKind(guest.kind),
    role: guest.lock === 'clone' ? 'REPLICA' : 'TRANSFER',
    state: 'UNKNOWN',
    halfMade: true,
    reasonCode: 'STALE_LOCK',
    reason,
    since: now,
    lookedAt: now,
  } as const;
  await store.transaction(async (database) => {
    const where = { clusterId_vmid: { clusterId, vmid } };
    const known = await database.looseGuest.findUnique({ where });
    if (known?.reason === reason) return;
    // What had its id before is gone.
    await database.looseGuest.upsert({ where, create: data, update: { ...data, classId: null } });
    await database.templateChange.create({ data: { ...place, at: now, kind: 'FOUND', detail: reason } });
  });
}
