import {
  cloneTypes,
  formatUnlockCommand,
  inspectVmid,
  readClaimedVmids,
  type PresentGuest,
} from '../../guests/index.ts';
import { listOnlineNodes, type ObservedGuest } from '../../inventory/observation.ts';
import { toRowKind } from '../../inventory/template-rows.ts';
import { listNodeTasks } from '../../proxmox/endpoints/tasks.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import type { RecordedScan } from '../replication/index.ts';
import { hasRunningTask, toTransferClone } from './leftover-clones.ts';

/**
 * Records guests that are still locked after an interrupted clone or transfer. Runs after a scan. Only root
 * can clear such a lock, so each guest is reported with the necessary command until the lock is gone.
 */
export async function recordStaleLocks(scan: RecordedScan, now: Date): Promise<void> {
  const { store, observation } = scan;
  const { clusterId, guests } = observation;
  const records = await store.prisma.leftoverGuest.findMany({
    where: { clusterId, state: 'UNKNOWN', reasonCode: 'STALE_LOCK' },
  });
  const unlocked = records.filter(({ vmid }) =>
    guests.some((guest) => guest.vmid === vmid && !hasCopyLock(guest)),
  );
  if (unlocked.length > 0) await deleteLeftoverRecords(store, unlocked);
  const online = new Set(listOnlineNodes(observation));
  const locked = guests.filter((guest) => hasCopyLock(guest) && online.has(guest.node));
  if (locked.length === 0) return;
  const claimed = await readClaimedVmids(store.prisma, clusterId);
  for (const guest of locked) {
    const existing = records.find(({ vmid }) => vmid === guest.vmid);
    // An active step is waiting for this clone and will report its outcome.
    if (!existing && guest.lock === 'clone' && claimed.has(guest.vmid)) continue;
    const diagnosis = await diagnoseLock(scan, guest);
    // The VMID may now belong to another guest, so withdraw the advice to remove it.
    if (existing && diagnosis === 'NONE') await deleteLeftoverRecords(store, [existing]);
    if (!existing && typeof diagnosis === 'object') await recordStaleLock(scan, guest, diagnosis.reason, now);
  }
}

async function deleteLeftoverRecords(
  store: RecordedScan['store'],
  rows: readonly { id: number }[],
): Promise<void> {
  const id = { in: rows.map((row) => row.id) };
  await store.transaction(({ leftoverGuest }) => leftoverGuest.deleteMany({ where: { id } }));
}

/** Records and reports a stale lock once, even if two scans find it concurrently. */
async function recordStaleLock(
  { store, observation }: RecordedScan,
  guest: ObservedGuest,
  reason: string,
  now: Date,
): Promise<void> {
  const { clusterId } = observation;
  const { vmid, node } = guest;
  const identity = { clusterId, vmid, node, name: guest.name ?? `VM ${vmid}` };
  const data = {
    ...identity,
    kind: toRowKind(guest.kind),
    role: guest.lock === 'clone' ? 'REPLICA' : 'TRANSFER',
    state: 'UNKNOWN',
    halfMade: true,
    reasonCode: 'STALE_LOCK',
    reason,
    since: now,
    lastCheckedAt: now,
  } as const;
  await store.transaction(async (database) => {
    const where = { clusterId_vmid: { clusterId, vmid } };
    const existing = await database.leftoverGuest.findUnique({ where });
    if (existing?.reason === reason) return;
    // Overwrite any record of a previous guest with this VMID.
    await database.leftoverGuest.upsert({ where, create: data, update: { ...data, classId: null } });
    await database.templateChange.create({
      data: { ...identity, at: now, kind: 'UNTRACKED_FOUND', detail: reason },
    });
  });
}

/**
 * The result of examining a guest's lock: an explanation if the lock is stale, NONE if it is unrelated or
 * still in use, or UNKNOWN if Proxmox gave too little information.
 */
export type LockDiagnosis = { reason: string } | 'NONE' | 'UNKNOWN';

/** Lock types used by clones and transfers. */
const copyLocks: ReadonlySet<string | undefined> = new Set(['clone', 'create', 'migrate']);

function hasCopyLock({ lock }: Pick<ObservedGuest, 'lock'>): boolean {
  return copyLocks.has(lock);
}

async function diagnoseLock(scan: RecordedScan, guest: ObservedGuest): Promise<LockDiagnosis> {
  try {
    return guest.lock === 'create' ? await diagnoseStub(scan, guest) : await diagnoseClone(scan, guest);
  } catch (error) {
    if (isProxmoxError(error)) return 'UNKNOWN';
    throw error;
  }
}

/** Types of the Proxmox task that receives a remote migration on the target node. */
export const tunnelTaskTypes = ['qmtunnel', 'vzmtunnel', 'vztunnel'];

/**
 * Diagnoses a guest with a `create` lock. A guest arriving from another cluster has no name, description or
 * marker yet, so it looks like any guest that is being created or restored. The only difference is that its
 * latest task, ignoring failed removals, is a migration tunnel.
 */
async function diagnoseStub(scan: RecordedScan, guest: ObservedGuest): Promise<LockDiagnosis> {
  const { client, signal } = scan;
  const { vmid, node, kind } = guest;
  const tasks = await listNodeTasks(client, node, { source: 'all', vmid, signal });
  const guestTasks = tasks.filter(({ id, type }) => id === String(vmid) && !type.endsWith('destroy'));
  const [last] = guestTasks.toSorted((a, b) => b.startTime - a.startTime);
  // Container clones also use this lock, but their task is listed under the source VMID. Old tasks also
  // expire.
  if (last === undefined) return kind === 'lxc' ? diagnoseClone(scan, guest) : 'UNKNOWN';
  if (!tunnelTaskTypes.includes(last.type) || guestTasks.some(({ running }) => running)) return 'NONE';
  // The guest list lags, so the transfer may have completed since the scan.
  const inspection = await inspectVmid(client, vmid, signal);
  const isStub =
    inspection.state === 'present' && inspection.config.lock === 'create' && inspection.marker === undefined;
  return isStub ? { reason: describeLeftover('A transfer from another cluster', guest, 'create') } : 'NONE';
}

/** Determines whether a clone's lock was left behind by an interrupted clone task or transfer. */
async function diagnoseClone(scan: RecordedScan, guest: ObservedGuest): Promise<LockDiagnosis> {
  const { client, signal } = scan;
  const inspection = await inspectVmid(client, guest.vmid, signal);
  if (inspection.state === 'present' && isUnmarkedClone(inspection)) {
    const reason = describeLeftover('A clone task', guest, inspection.config.lock);
    return (await isCloning(scan)) ? 'NONE' : { reason };
  }
  const clone = toTransferClone(inspection);
  if (clone?.config.lock === undefined || (await hasRunningTask({ client, signal }, clone))) return 'NONE';
  const { vmid, node, kind } = guest;
  const command = `${kind === 'qemu' ? 'qm' : 'pct'} unlock ${vmid}`;
  const reason = `A transfer between clusters was interrupted and left guest ${vmid} on ${node} locked. Run "${command}" as root on ${node}; the next replication run will then recover the transfer.`;
  return { reason };
}

/** Returns whether a guest is a locked clone that has no lineage marker yet. */
function isUnmarkedClone({ marker, config, stub }: PresentGuest): boolean {
  return marker === undefined && config.lock !== undefined && (stub || config.disks.length === 0);
}

/**
 * Returns whether any clone task is running. A new clone does not reveal its source, so any running clone
 * task could be the one that is creating it.
 */
async function isCloning({ client, signal, observation }: RecordedScan): Promise<boolean> {
  const online = listOnlineNodes(observation);
  const lists = online.map((node) => listNodeTasks(client, node, { source: 'active', signal }));
  const tasks = (await Promise.all(lists)).flat();
  return tasks.some(({ running, type }) => running && cloneTypes.includes(type));
}

/** Formats instructions for removing a partially created guest. */
function describeLeftover(operation: string, { vmid, node, kind }: ObservedGuest, lock?: string): string {
  const tool = kind === 'qemu' ? 'qm' : 'pct';
  const command = `${formatUnlockCommand({ kind, vmid }, lock)} && ${tool} destroy ${vmid} --purge --destroy-unreferenced-disks 1`;
  return `${operation} was interrupted and left guest ${vmid} on ${node} locked. Only root can remove it: run "${command}" on ${node}.`;
}
