/** Keeps the reported leftover guests up to date after each scan. */
import { guestTools } from '../../domain/host-commands.ts';
import { isCode, type ProblemCode } from '../../domain/problem-codes.ts';
import { createRemedy, shellStep, type Remedy } from '../../domain/remedy.ts';
import { listOnlineNodes, type ObservedGuest } from '../../inventory/observation.ts';
import { canListAllTasks } from '../../inventory/proof/history.ts';
import { toRowKind } from '../../inventory/template-rows.ts';
import { listNodeTasks } from '../../proxmox/endpoints/tasks.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { cloneTypes } from '../../proxmox/tasks/task-types.ts';
import { inspectVmid, type PresentGuest } from '../inspection.ts';
import { hasStaleLock } from '../locks.ts';
import { formatUnlockCommand } from '../ownership.ts';
import { readClaimedVmids } from '../phases/allocate.ts';
import { isTransferClone, type LeftoverScan } from './clones.ts';
import { deleteLeftoverRecord, recordDiscovery, reportLeftover, type LeftoverGuestRow } from './records.ts';
import { updateLeftoverVolumes } from './volumes.ts';

/**
 * Withdraws the reports that no longer apply, and reports guests that are still locked after an interrupted clone or
 * transfer. Only root can clear such a lock (`update_vm_api` in qemu-server), so the report includes the command.
 */
export async function updateLeftoverReports(scan: LeftoverScan, now: Date): Promise<void> {
  const { store, observation } = scan;
  const { clusterId, guests } = observation;
  await updateLeftoverVolumes(scan);
  const withdraw = (vmid: number) =>
    store.transaction((database) => deleteLeftoverRecord(database, { clusterId, vmid }));
  const reportedLocks = new Set<number>();
  for (const report of await store.prisma.leftoverGuest.findMany({
    where: { clusterId, state: 'UNKNOWN' },
  })) {
    if (await isResolved(scan, report)) await withdraw(report.vmid);
    else if (isCode(report.reasonCode, 'STALE_LOCK')) reportedLocks.add(report.vmid);
  }
  const online = new Set(listOnlineNodes(observation));
  const locked = guests.filter(({ lock, node }) => copyLocks.has(lock) && online.has(node));
  if (locked.length === 0) return;
  const claimed = await readClaimedVmids(store.prisma, clusterId);
  // A replica step that failed on a stale lock still claims its VMID. Its failure is shown only while the replica is
  // current and wanted, but the lock remains after that. So treat the VMID as unclaimed, and report the lock here.
  const where = {
    clusterId,
    kind: 'REPLICA',
    phase: 'FAILED',
    errorCode: 'STALE_LOCK' satisfies ProblemCode,
  } as const;
  for (const { vmid } of await store.prisma.replicationStep.findMany({ where, select: { vmid: true } }))
    if (vmid !== null) claimed.delete(vmid);
  for (const guest of locked) {
    const isReported = reportedLocks.has(guest.vmid);
    // An active step is waiting for this clone and will report its outcome.
    if (!isReported && guest.lock === 'clone' && claimed.has(guest.vmid)) continue;
    const diagnose = guest.lock === 'create' ? diagnoseStub : diagnoseClone;
    const diagnosis = await ignoreProxmoxError(diagnose(scan, guest));
    // The reported lock is no longer stale. The VMID may even belong to another guest by now, so withdraw the report,
    // which advises removing the guest.
    if (isReported && diagnosis === 'NONE') await withdraw(guest.vmid);
    if (!isReported && typeof diagnosis === 'object') await reportLock(scan, guest, diagnosis, now);
  }
}

/** Returns whether a reported guest has since been attached to a class, resumed, removed, or unlocked. */
async function isResolved(
  { store, client, observation, signal }: LeftoverScan,
  { clusterId, vmid, role, reasonCode }: LeftoverGuestRow,
): Promise<boolean> {
  const isLock = isCode(reasonCode, 'STALE_LOCK');
  const where = { clusterId, vmid, NOT: { managed: true, state: 'MISSING' } } as const;
  if (!isLock && (await store.prisma.classMachine.count({ where })) > 0) return true;
  const listed = observation.guests.find((guest) => guest.vmid === vmid);
  if (listed && !isLock && role === 'REPLICA')
    return listed.template === true || (await readClaimedVmids(store.prisma, clusterId)).has(vmid);
  if (listed) return isLock && !copyLocks.has(listed.lock);
  return (await ignoreProxmoxError(inspectVmid(client, vmid, signal)))?.state === 'absent';
}

async function reportLock(
  { store, observation: { clusterId } }: LeftoverScan,
  { vmid, node, kind, lock, name = `VM ${vmid}` }: ObservedGuest,
  { reason: message, halfMade = true, role = lock === 'clone' ? 'REPLICA' : 'TRANSFER' }: StaleLock,
  now: Date,
): Promise<void> {
  const guest = { clusterId, vmid, node, name, kind: toRowKind(kind), role, halfMade } as const;
  await store.transaction(async (database) => {
    if (await reportLeftover(database, { ...guest, reason: { code: 'STALE_LOCK', message } }, now))
      await recordDiscovery(database, guest, { detail: message, now });
  });
}

/** `halfMade` is false if the guest only needs to be unlocked. */
type StaleLock = { reason: string; halfMade?: boolean; role?: 'REPLICA' | 'TRANSFER' };

/**
 * The result of examining a guest's lock: an explanation if the lock is stale, NONE if it is unrelated or
 * still in use, or UNKNOWN if Proxmox gave too little information.
 */
type LockDiagnosis = StaleLock | 'NONE' | 'UNKNOWN';

/** Lock types used by clones and transfers. */
const copyLocks: ReadonlySet<string | undefined> = new Set(['clone', 'create', 'migrate']);

/**
 * Types of the Proxmox task that receives a remote migration on the target node (`mtunnel` in qemu-server and
 * pve-container).
 */
export const tunnelTaskTypes = ['qmtunnel', 'vzmtunnel', 'vztunnel'];

/**
 * Diagnoses a guest with a `create` lock. A guest arriving from another cluster has no name, description or marker
 * yet (`mtunnel` in qemu-server), so it looks like any guest that is being created or restored. The only difference
 * is that its latest task, ignoring failed removals, is a migration tunnel.
 */
async function diagnoseStub(scan: LeftoverScan, guest: ObservedGuest): Promise<LockDiagnosis> {
  const { client, signal } = scan;
  const { vmid, node, kind } = guest;
  const tasks = await listNodeTasks(client, node, { source: 'all', vmid, signal });
  const guestTasks = tasks.filter(({ id, type }) => id === String(vmid) && !type.endsWith('destroy'));
  const [last] = guestTasks.toSorted((a, b) => b.startTime - a.startTime);
  // No task is listed under this VMID. A container clone also has a `create` lock (`clone_vm` in pve-container), and
  // its task is listed under the source's VMID. For a VM, the task may have expired from the history, so the cause of
  // the lock is unknown.
  if (last === undefined) return kind === 'lxc' ? diagnoseClone(scan, guest) : 'UNKNOWN';
  if (!tunnelTaskTypes.includes(last.type) || guestTasks.some(({ running }) => running)) return 'NONE';
  // The transfer may have completed since the scan read the guest list.
  const inspection = await inspectVmid(client, vmid, signal);
  const isStub =
    inspection.state === 'present' && inspection.config.lock === 'create' && inspection.marker === undefined;
  return isStub ? { reason: describeLeftover('A transfer from another cluster', guest, 'create') } : 'NONE';
}

/** Determines whether a clone's lock was left behind by an interrupted clone task, migration or transfer. */
async function diagnoseClone(scan: LeftoverScan, guest: ObservedGuest): Promise<LockDiagnosis> {
  const { client, signal } = scan;
  const inspection = await inspectVmid(client, guest.vmid, signal);
  if (inspection.state === 'present' && isUnmarkedClone(inspection)) {
    const reason = describeLeftover('A clone task', guest, inspection.config.lock);
    if (await isCloning(scan)) return 'NONE';
    // The clone may be another user's, whose task the account cannot see.
    const areVisible = await Promise.all(
      listOnlineNodes(scan.observation).map((node) => canListAllTasks(scan, node)),
    );
    return areVisible.every(Boolean) ? { reason } : 'UNKNOWN';
  }
  if (inspection.state !== 'present') return 'NONE';
  const role = await findStoppedCopy(scan, inspection);
  if (role === undefined || !(await hasStaleLock(scan, inspection))) return 'NONE';
  const { vmid, node, kind } = guest;
  const command = `${kind === 'qemu' ? 'qm' : 'pct'} unlock ${vmid}`;
  const operation = role === 'TRANSFER' ? 'A transfer between clusters' : 'A copy';
  const reason = `${operation} was interrupted and left guest ${vmid} on ${node} locked. Run "${command}" as root on ${node}; the next replication run will then recover it.`;
  return { reason, halfMade: false, role };
}

/**
 * Returns TRANSFER if a transfer created the guest, REPLICA if it is a replica whose step failed with `STALE_LOCK`, and
 * otherwise undefined.
 */
async function findStoppedCopy({ store }: LeftoverScan, guest: PresentGuest): Promise<StaleLock['role']> {
  const { marker } = guest;
  if (isTransferClone(guest)) return 'TRANSFER';
  if (marker === undefined) return undefined;
  const where = {
    token: marker.token,
    kind: 'REPLICA',
    errorCode: 'STALE_LOCK' satisfies ProblemCode,
  } as const;
  return (await store.prisma.replicationStep.count({ where })) > 0 ? 'REPLICA' : undefined;
}

/** Returns whether a guest is a locked clone that has no lineage marker yet. */
function isUnmarkedClone({ marker, config }: PresentGuest): boolean {
  return marker === undefined && copyLocks.has(config.lock) && config.disks.length === 0;
}

/**
 * Returns whether any clone task is running. A new clone does not reveal its source (`clone_vm` in qemu-server), so
 * any running clone task could be the one that is creating it.
 */
async function isCloning({ client, signal, observation }: LeftoverScan): Promise<boolean> {
  const online = listOnlineNodes(observation);
  const lists = online.map((node) => listNodeTasks(client, node, { source: 'active', signal }));
  const tasks = (await Promise.all(lists)).flat();
  return tasks.some(({ running, type }) => running && cloneTypes.includes(type));
}

/** Formats instructions for removing a partially created guest. */
function describeLeftover(operation: string, { vmid, node, kind }: ObservedGuest, lock?: string): string {
  const command = formatRemoval({ kind, vmid }, lock);
  return `${operation} was interrupted and left guest ${vmid} on ${node} locked. Only root can remove it: run "${command}" on ${node}.`;
}

function formatRemoval({ kind, vmid }: Pick<ObservedGuest, 'kind' | 'vmid'>, lock?: string): string {
  const tool = kind === 'qemu' ? 'qm' : 'pct';
  return `${formatUnlockCommand({ kind, vmid }, lock)} && ${tool} destroy ${vmid} --purge --destroy-unreferenced-disks 1`;
}

/** Returns what resolves a `STALE_LOCK` report. A removal checks the lock first, because the VMID may be reused. */
export function createLockRemedy({ kind, vmid, node, role, halfMade }: LeftoverGuestRow): Remedy {
  if (!halfMade)
    return createRemedy('Unlock the guest', shellStep(node, `${guestTools[kind]} unlock ${vmid}`));
  const lock = role === 'REPLICA' ? 'clone' : 'create';
  const command = formatRemoval({ kind: kind === 'QEMU' ? 'qemu' : 'lxc', vmid }, lock);
  return createRemedy('Delete the unfinished guest', { ...shellStep(node, command), isDestructive: true });
}
