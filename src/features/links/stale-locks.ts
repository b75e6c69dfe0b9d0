import { cloneTypes, inspectVmid, readClaimedVmids, type GuestInspection } from '../../guests/index.ts';
import { listOnlineNodes, type ClusterObservation, type ObservedGuest } from '../../inventory/observation.ts';
import { toRowKind } from '../../inventory/template-rows.ts';
import { listNodeTasks } from '../../proxmox/endpoints/tasks.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import type { RecordedScan } from '../replication/index.ts';
import { hasRunningTask, toTransferClone } from './leftover-clones.ts';

/**
 * After a scan: what broken copies and transfers have left locked in a cluster, at either end of a link. No API account may
 * take such a lock off: it is told, with the command, until it is gone.
 */
export async function recordStaleLocks(stock: RecordedScan, now: Date): Promise<void> {
  const { store, observation } = stock;
  const { clusterId, guests } = observation;
  const booked = await store.prisma.looseGuest.findMany({
    where: { clusterId, state: 'UNKNOWN', reasonCode: 'STALE_LOCK' },
  });
  const free = booked.filter(({ vmid }) =>
    guests.some((guest) => guest.vmid === vmid && !hasCopyLock(guest)),
  );
  if (free.length > 0) await deleteLeftoverRecords(store, free);
  const online = new Set(listOnlineNodes(observation));
  const locked = guests.filter((guest) => hasCopyLock(guest) && online.has(guest.node));
  if (locked.length === 0) return;
  const claimed = await readClaimedVmids(store.prisma, clusterId);
  for (const guest of locked) {
    const known = booked.find(({ vmid }) => vmid === guest.vmid);
    // Whoever clones now waits for it, and tells what comes of it.
    if (!known && guest.lock === 'clone' && claimed.has(guest.vmid)) continue;
    const found = await diagnoseLock(stock, guest);
    // By now its id may be another guest's, which nobody is to remove.
    if (known && found === 'NONE') await deleteLeftoverRecords(store, [known]);
    if (!known && typeof found === 'object')
      await recordStaleLock(stock, { guest, reason: found.reason, now });
  }
}

async function deleteLeftoverRecords(
  store: RecordedScan['store'],
  rows: readonly { id: number }[],
): Promise<void> {
  const id = { in: rows.map((row) => row.id) };
  await store.transaction(({ looseGuest }) => looseGuest.deleteMany({ where: { id } }));
}

interface StaleLock {
  guest: ObservedGuest;
  reason: string;
  now: Date;
}

/** Two scans may find it at once: it is booked, and told, once. */
async function recordStaleLock(
  { store, observation }: RecordedScan,
  { guest, reason, now }: StaleLock,
): Promise<void> {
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

/** Why a guest stays locked; NONE when it is none of ours, or will not; UNKNOWN when the server does not tell. */
export type LockDiagnosis = { reason: string } | 'NONE' | 'UNKNOWN';

/** Locks that copies and transfers hold. */
const copyLocks: ReadonlySet<string | undefined> = new Set(['clone', 'create', 'migrate']);

function hasCopyLock({ lock }: Pick<ObservedGuest, 'lock'>): boolean {
  return copyLocks.has(lock);
}

/** Says why a guest with such a lock keeps it. */
async function diagnoseLock(stock: RecordedScan, guest: ObservedGuest): Promise<LockDiagnosis> {
  try {
    return guest.lock === 'create' ? await diagnoseStub(stock, guest) : await diagnoseClone(stock, guest);
  } catch (error) {
    if (isProxmoxError(error)) return 'UNKNOWN';
    throw error;
  }
}

const tunnelTaskTypes: ReadonlySet<string> = new Set(['qmtunnel', 'vzmtunnel', 'vztunnel']);

/**
 * While a transfer runs its guest is nothing but a lock: no name, no notes, no marker. That a tunnel was the last that was
 * done for its id, beside vain removals, tells it from a guest that somebody makes or restores.
 */
async function diagnoseStub(stock: RecordedScan, guest: ObservedGuest): Promise<LockDiagnosis> {
  const { client, signal } = stock;
  const { vmid, node, kind } = guest;
  const tasks = await listNodeTasks(client, node, { source: 'all', vmid, signal });
  const own = tasks.filter(({ id, type }) => id === String(vmid) && !type.endsWith('destroy'));
  const [last] = own.toSorted((a, b) => b.startTime - a.startTime);
  // Clones bear the id of their source, and those of containers begin like this, too. Servers forget old tasks.
  if (last === undefined) return kind === 'lxc' ? diagnoseClone(stock, guest) : 'UNKNOWN';
  if (!tunnelTaskTypes.has(last.type) || own.some(({ running }) => running)) return 'NONE';
  // Lists lag behind: it may have come meanwhile.
  const sight = await inspectVmid(client, vmid, signal);
  const isStub = sight.state === 'present' && sight.config.lock === 'create' && sight.marker === undefined;
  return isStub ? { reason: describeLeftover('A transfer from another cluster', guest) } : 'NONE';
}

/** A clone that was not finished, one that was sent and not removed, or a copy that has come and was not unlocked. */
async function diagnoseClone(stock: RecordedScan, guest: ObservedGuest): Promise<LockDiagnosis> {
  const { client, signal, observation } = stock;
  const sight = await inspectVmid(client, guest.vmid, signal);
  if (isUnmarkedClone(sight))
    return (await isCloning({ client, signal }, observation))
      ? 'NONE'
      : { reason: describeLeftover('A copy', guest) };
  const clone = toTransferClone(sight);
  if (clone?.config.lock === undefined || (await hasRunningTask({ client, signal }, clone))) return 'NONE';
  const { vmid, node, kind } = guest;
  const command = `${kind === 'qemu' ? 'qm' : 'pct'} unlock ${vmid}`;
  const reason = `A transfer between clusters broke off and left guest ${vmid} on ${node} locked. Only root can take that off: run "${command}" on ${node}; the next pass does the rest.`;
  return { reason };
}

/** A clone that does not say yet whose it is. */
function isUnmarkedClone(sight: GuestInspection): boolean {
  if (sight.state !== 'present' || sight.marker !== undefined || sight.config.lock === undefined)
    return false;
  return sight.stub || sight.config.disks.length === 0;
}

/** Whether anything is cloned: the beginning of a clone does not say of what it is one. */
async function isCloning(
  { client, signal }: Pick<RecordedScan, 'client' | 'signal'>,
  { nodes }: ClusterObservation,
): Promise<boolean> {
  const online = nodes.filter(({ state }) => state === 'ONLINE');
  const lists = online.map(({ name }) => listNodeTasks(client, name, { source: 'active', signal }));
  const tasks = (await Promise.all(lists)).flat();
  return tasks.some(({ running, type }) => running && cloneTypes.includes(type));
}

/** What an administrator has to run, and where, to remove what never was a whole guest. Pure. */
function describeLeftover(what: string, { vmid, node, kind }: ObservedGuest): string {
  const tool = kind === 'qemu' ? 'qm' : 'pct';
  const command = `${tool} unlock ${vmid} && ${tool} destroy ${vmid} --purge`;
  return `${what} broke off and left guest ${vmid} on ${node} locked. Only root can remove it: run "${command}" on ${node}, then look for volumes of ${vmid} with "pvesm list".`;
}
