import { describeUnknownCluster } from '../../domain/unknown-cluster.ts';
import type { Clock } from '../../lib/clock.ts';
import type { Cluster, Node } from '../engine/cluster.ts';
import { changeDrive, formatDrive, listConfigVolumes, parseDrive } from '../engine/drives.ts';
import { setIdentity } from '../engine/guest-identity.ts';
import { createGuest, isTemplate, type Guest } from '../engine/guests.ts';
import { applyChanges } from '../engine/property-string.ts';
import { spawnOnNode } from '../engine/start-task.ts';
import { broadcast } from '../engine/statistics.ts';
import type { Volume } from '../engine/volumes.ts';
import { ControlError } from '../errors.ts';
import { startBackup } from '../guests/backup.ts';
import { forgetGuest, removeGuest } from '../guests/destroy.ts';
import { beginMove, moveTaskTypes } from '../guests/disk-move.ts';
import { setRunning } from '../guests/power.ts';
import { adoptBackupIdentity, readUid } from '../guests/restore.ts';
import { recordSnapshot } from '../guests/snapshot.ts';
import { recordVmid } from '../guests/vmids.ts';
import { chooseSuffix } from '../storage/volume-names.ts';
import { keepSnapshot, setVolumeSize } from '../storage/volumes.ts';
import { addGuest, addTask, expandCluster, setPool, setToken } from '../world/builder.ts';
import { formatSize } from '../world/schema.ts';
import type { ControlReport, ControlStep } from './schema.ts';

export interface SimulatorClock extends Clock {
  /** Advances time until the promise settles. Only a clock that does not run by itself needs this. */
  drive?(promise: Promise<void>): Promise<void>;
}

export interface ControlContext {
  readonly clusters: readonly Cluster[];
  readonly clock: SimulatorClock;
}

/**
 * Executes a validated control step.
 *
 * @throws {ControlError} If the step refers to an object that does not exist.
 */
export async function runStep(context: ControlContext, step: ControlStep): Promise<ControlReport> {
  switch (step.do) {
    case 'pause':
      await advanceUntilSettled(context.clock, context.clock.sleep(step.ms));
      return {};
    case 'wait-all-tasks':
      for (const cluster of context.clusters) {
        for (const task of cluster.tasks.running()) await advanceUntilSettled(context.clock, task.ended);
      }
      return {};
    default:
      return runClusterStep(context, findCluster(context, step.cluster), step);
  }
}

type ClusterStep = Exclude<ControlStep, { do: 'pause' | 'wait-all-tasks' }>;

async function runClusterStep(
  { clock }: ControlContext,
  cluster: Cluster,
  step: ClusterStep,
): Promise<ControlReport> {
  switch (step.do) {
    case 'wait-task':
      await advanceUntilSettled(clock, findTask(cluster, step.upid).ended);
      return {};
    case 'kill-worker': {
      const task = findTask(cluster, step.upid);
      task.stop('kill');
      await advanceUntilSettled(clock, task.ended);
      return {};
    }
    case 'start-backup':
      requireNode(cluster, step.node);
      return { upid: startBackup(cluster, step).upid };
    case 'start-disk-move':
      return startDiskMove(cluster, step);
    case 'add-task':
      return { upid: addTask(cluster, step.task) };
    case 'fault-on':
      return { fault: enableFault(cluster, step) };
    case 'remove-guest':
      return runRemoveGuest(cluster, step);
    case 'restore-guest':
      return restoreGuest(cluster, step);
    case 'move-guest':
      return moveGuest(cluster, step);
    case 'set-token':
      return { secret: setToken(cluster, step.token) };
    default:
      applyStep(cluster, step);
      return {};
  }
}

/** Executes a step that takes no time and reports nothing. */
function applyStep(cluster: Cluster, step: ClusterStep): void {
  const { access } = cluster;
  switch (step.do) {
    case 'broadcast':
      broadcast(cluster, cluster.clock.now());
      break;
    case 'fault-off':
      disableFault(cluster, step);
      break;
    case 'set-node':
      setNode(cluster, step);
      break;
    case 'upgrade':
      for (const name of step.nodes ?? cluster.nodes.keys())
        cluster.upgrade(requireNode(cluster, name), step.version);
      break;
    case 'expire-tickets':
      cluster.tickets.expireAll();
      break;
    case 'write-data':
      writeData(cluster, step);
      break;
    case 'set-guest':
      setGuest(cluster, step);
      break;
    case 'add-guest':
      runAddGuest(cluster, step);
      break;
    case 'snapshot-guest':
      snapshotGuest(cluster, step);
      break;
    case 'resize-disk':
      resizeDisk(cluster, step);
      recordGuestTask(cluster, requireGuest(cluster, step.vmid), 'resize');
      break;
    case 'rescan':
      rescan(cluster, step);
      break;
    case 'add-volume':
      cluster.volumes.add(step.volume);
      break;
    case 'remove-volume': {
      const volume = cluster.volumes.find(step.storage, step.name, step.node);
      if (!volume) throw new ControlError(`Volume '${step.storage}:${step.name}' does not exist.`);
      cluster.volumes.remove(volume);
      break;
    }
    case 'set-user':
      access.setUser(step.user);
      break;
    case 'set-role':
      access.setRole(step.role);
      break;
    case 'set-acl':
      access.setAcl(step.acl);
      break;
    case 'remove-acl':
      access.removeAcl(step.acl);
      break;
    case 'set-pool':
      setPool(cluster, step.pool);
      break;
    case 'set-storage':
      cluster.setStorage(step.storage);
      break;
    case 'remove-storage':
      cluster.removeStorage(step.storage);
      break;
    case 'set-firewall':
      cluster.firewall = step.firewall;
      break;
    case 'set-options':
      applyChanges(cluster.options, Object.entries(step.options));
      break;
  }
}

function writeData(cluster: Cluster, step: StepByAction<'write-data'>): void {
  const { guest, volume } = findDisk(cluster, step);
  const isRelabeling = isTemplate(guest) && step.bytes === undefined;
  if (!isRelabeling) keepSnapshot(cluster.requireStorage(volume.storage), volume);
  volume.data = step.bytes ?? Math.max(volume.data, 1);
  volume.image = step.image ?? volume.image;
}

function setNode(cluster: Cluster, step: StepByAction<'set-node'>): void {
  const node = requireNode(cluster, step.node);
  node.maintenance = step.maintenance ?? node.maintenance;
  node.bridges = step.bridges ?? node.bridges;
  node.unlistedBridges = step.unlistedBridges ?? node.unlistedBridges;
  node.pendingBridges = step.pendingBridges ?? node.pendingBridges;
}

/** Waits for the promise to settle. A manual clock is advanced during the wait. */
async function advanceUntilSettled(clock: SimulatorClock, promise: Promise<void>): Promise<void> {
  await (clock.drive?.(promise) ?? promise);
}

function findCluster({ clusters }: ControlContext, id: string | undefined): Cluster {
  const found = id === undefined ? clusters[0] : clusters.find((cluster) => cluster.id === id);
  if (found) return found;
  const clusterIds = clusters.map((cluster) => cluster.id);
  throw new ControlError(describeUnknownCluster(id ?? '', clusterIds));
}

function findTask(cluster: Cluster, upid: string) {
  const task = cluster.tasks.find(upid);
  if (!task) throw new ControlError(`Cluster '${cluster.id}' has no task ${upid}.`);
  return task;
}

type StepByAction<D extends ControlStep['do']> = Extract<ControlStep, { do: D }>;

function setGuest(cluster: Cluster, step: StepByAction<'set-guest'>): void {
  const guest = requireGuest(cluster, step.vmid);
  cluster.guests.change(guest, ({ config, pending }) => {
    applyChanges(config, Object.entries(step.config));
    for (const [key, value] of Object.entries(step.pending ?? {})) pending.set(key, value ?? undefined);
    guest.node = step.node ?? guest.node;
    guest.firewall = step.firewall ?? guest.firewall;
    if (step.ha !== undefined) guest.ha = step.ha ?? undefined;
  });
  if (step.running !== undefined) setRunning(cluster, guest, step.running, step.uptime);
}

function runAddGuest(cluster: Cluster, { guest, restored }: StepByAction<'add-guest'>): void {
  requireNode(cluster, guest.node);
  const expanded = expandCluster({
    ...cluster.world,
    storages: [...cluster.storages.values()],
    guests: [guest],
    volumes: [],
  });
  for (const volume of expanded.volumes) cluster.volumes.add({ ...volume, createdAt: cluster.nowSeconds() });
  for (const expandedGuest of expanded.guests) {
    addGuest(cluster, expandedGuest);
    const added = requireGuest(cluster, expandedGuest.vmid);
    recordVmid(cluster, added);
    if (restored) adoptAndRecord(cluster, added);
    else recordCreation(cluster, added);
  }
}

/** Completes a restore under a free VMID. The guest's configuration is the backup's. */
function adoptAndRecord(cluster: Cluster, guest: Guest): ControlReport {
  const saved = readUid(guest.config.get('meta'));
  cluster.guests.change(guest, ({ config }) => setIdentity(config, undefined));
  const report = recordRestore(cluster, guest);
  adoptBackupIdentity(cluster, guest, { previous: undefined, saved });
  return report;
}

function recordCreation(cluster: Cluster, guest: Guest): void {
  cluster.guests.write(guest, ({ type, node, config }) => {
    const gainsTime = type === 'lxc' && cluster.behaviourOn(node).keepsIdentity && !config.has('meta');
    if (gainsTime) config.set('meta', `ctime=${cluster.nowSeconds()}`);
  });
  recordGuestTask(cluster, guest, 'create');
  if (isTemplate(guest)) recordGuestTask(cluster, guest, 'template');
}

function runRemoveGuest(cluster: Cluster, step: StepByAction<'remove-guest'>): ControlReport {
  const guest = requireGuest(cluster, step.vmid);
  for (const drive of listConfigVolumes(guest.config)) {
    const volume = cluster.volumes.findById(drive.volume, guest.node);
    if (volume?.vmid === guest.vmid) cluster.volumes.remove(volume);
  }
  recordVmid(cluster, guest);
  removeGuest(cluster, guest);
  forgetGuest(cluster, guest.vmid);
  if (!step.task) return {};
  return recordGuestTask(cluster, guest, 'destroy');
}

function restoreGuest(cluster: Cluster, { vmid, as = vmid }: StepByAction<'restore-guest'>): ControlReport {
  const saved = requireGuest(cluster, vmid);
  if (as !== vmid) return adoptAndRecord(cluster, duplicateGuest(cluster, saved, as));
  replaceVolumes(cluster, saved);
  return recordRestore(cluster, saved);
}

/**
 * Gives a guest new volumes with the same content. A VM's old volumes are freed first, so the new ones get their names.
 * A container's are freed last, so `disk-0` becomes `disk-1`, as observed on Proxmox VE 9.2.
 */
function replaceVolumes(cluster: Cluster, guest: Guest): void {
  const disks = listConfigVolumes(guest.config).flatMap((drive) => {
    const volume = cluster.volumes.findById(drive.volume, guest.node);
    return volume?.vmid === guest.vmid ? { drive, volume } : [];
  });
  const taken = disks.map(({ volume }) => volume.name);
  for (const { drive, volume } of disks) {
    const name =
      guest.type === 'lxc'
        ? volume.name.replace(/disk-\d+(?=[^/]*$)/, chooseSuffix(guest.vmid, taken))
        : volume.name;
    taken.push(name);
    cluster.volumes.remove(volume);
    cluster.volumes.add({ ...volume, name, createdAt: cluster.nowSeconds() });
    const line = formatDrive(changeDrive(drive, `${volume.storage}:${name}`, {}));
    cluster.guests.change(guest, ({ config }) => config.set(drive.key, line));
  }
}

function recordRestore(cluster: Cluster, guest: Guest): ControlReport {
  cluster.guests.write(guest, ({ config }) => {
    if (config.has('vmgenid')) config.set('vmgenid', cluster.randomUuid());
  });
  return recordGuestTask(cluster, guest, 'restore');
}

function duplicateGuest(cluster: Cluster, saved: Guest, vmid: number): Guest {
  if (cluster.guests.get(vmid)) throw new ControlError(`Cluster '${cluster.id}' already has guest ${vmid}.`);
  const guest = createGuest({ vmid, type: saved.type, node: saved.node }, [...saved.config]);
  guest.firewall = saved.firewall;
  for (const drive of listConfigVolumes(saved.config)) {
    const volume = cluster.volumes.findById(drive.volume, saved.node);
    if (volume?.vmid !== saved.vmid) continue;
    const name = volume.name.replaceAll(String(saved.vmid), String(vmid));
    cluster.volumes.add({ ...volume, name, vmid, parent: undefined, createdAt: cluster.nowSeconds() });
    guest.config.set(drive.key, formatDrive(changeDrive(drive, `${volume.storage}:${name}`, {})));
  }
  recordVmid(cluster, guest);
  cluster.guests.add(guest);
  return guest;
}

function startDiskMove(cluster: Cluster, step: StepByAction<'start-disk-move'>): ControlReport {
  const guest = requireGuest(cluster, step.vmid);
  const { node } = guest;
  const run = beginMove(cluster, { ...step, guest });
  const origin = { node, type: moveTaskTypes[guest.type], id: String(guest.vmid), user: 'root@pam' };
  return { upid: spawnOnNode(cluster, origin, (worker) => run({ cluster, worker, node })).upid };
}

function moveGuest(cluster: Cluster, { vmid, node }: StepByAction<'move-guest'>): ControlReport {
  const guest = requireGuest(cluster, vmid);
  requireNode(cluster, node);
  const report = recordGuestTask(cluster, guest, 'migrate');
  for (const drive of listConfigVolumes(guest.config)) {
    const volume = cluster.volumes.findById(drive.volume, guest.node);
    if (volume?.vmid !== vmid || volume.node === undefined) continue;
    cluster.volumes.remove(volume);
    cluster.volumes.add({ ...volume, node, isMigrated: true, createdAt: cluster.nowSeconds() });
  }
  cluster.guests.change(guest, () => (guest.node = node));
  return report;
}

function recordGuestTask(
  cluster: Cluster,
  guest: Guest,
  action: 'create' | 'template' | 'destroy' | 'restore' | 'migrate' | 'resize',
): ControlReport {
  const now = cluster.nowSeconds();
  // Proxmox calls the migration of a VM `qmigrate`, and a resize has no prefix.
  const prefix = guest.type === 'qemu' ? 'qm' : 'vz';
  const type = action === 'resize' ? action : `${prefix}${action}`.replace('qmm', 'qm');
  const task = {
    node: guest.node,
    type,
    id: String(guest.vmid),
    user: 'root@pam',
    startTime: now,
    endTime: now,
  };
  return { upid: addTask(cluster, { ...task, exitStatus: 'OK', log: ['TASK OK'] }) };
}

function snapshotGuest(cluster: Cluster, { vmid, name }: StepByAction<'snapshot-guest'>): void {
  const guest = requireGuest(cluster, vmid);
  if (!guest.snapshots.has(name)) recordSnapshot(cluster, guest, { name, description: undefined });
}

function resizeDisk(cluster: Cluster, step: StepByAction<'resize-disk'>): void {
  const { guest, volume } = findDisk(cluster, step);
  setVolumeSize(cluster.requireStorage(volume.storage), volume, step.size);
  const drive = parseDrive(step.disk, guest.config.get(step.disk) ?? '');
  const line = formatDrive(changeDrive(drive, drive.volume, { size: formatSize(step.size) }));
  cluster.guests.change(guest, ({ config }) => config.set(step.disk, line));
}

function rescan(cluster: Cluster, { node }: StepByAction<'rescan'>): void {
  for (const guest of cluster.guests.list()) {
    if (guest.type !== 'qemu' || guest.node !== (node ?? guest.node)) continue;
    for (const { key, volume, options } of listConfigVolumes(guest.config)) {
      const size = cluster.volumes.findById(volume, guest.node)?.size;
      if (size !== undefined && options.has('size') && options.get('size') !== formatSize(size))
        resizeDisk(cluster, { do: 'resize-disk', vmid: guest.vmid, disk: key, size });
    }
  }
}

function requireNode(cluster: Cluster, name: string): Node {
  const node = cluster.nodes.get(name);
  if (!node) throw new ControlError(`Cluster '${cluster.id}' has no node '${name}'.`);
  return node;
}

function requireGuest(cluster: Cluster, vmid: number): Guest {
  const guest = cluster.guests.get(vmid);
  if (!guest) throw new ControlError(`Cluster '${cluster.id}' has no guest ${vmid}.`);
  return guest;
}

function findDisk(
  cluster: Cluster,
  { vmid, disk }: { vmid: number; disk: string },
): { guest: Guest; volume: Volume } {
  const guest = requireGuest(cluster, vmid);
  const volume = cluster.volumes.findById(parseDrive(disk, guest.config.get(disk) ?? '').volume, guest.node);
  if (!volume) throw new ControlError(`Guest ${vmid} has no volume attached as '${disk}'.`);
  return { guest, volume };
}

/** Enables a fault, applies its immediate effects and returns its ID. */
function enableFault(cluster: Cluster, { fault, id }: StepByAction<'fault-on'>): string {
  if ('node' in fault && fault.node !== undefined) requireNode(cluster, fault.node);
  if (fault.kind === 'partition') for (const node of fault.nodes) requireNode(cluster, node);
  if ('storage' in fault && fault.storage !== undefined && !cluster.storages.has(fault.storage)) {
    throw new ControlError(`Cluster '${cluster.id}' has no storage '${fault.storage}'.`);
  }
  if (fault.kind === 'guest-locked') cluster.guests.setLock(requireGuest(cluster, fault.vmid), fault.lock);
  const name = cluster.faults.enable(fault, id);
  if (fault.kind === 'node-off') cutPower(cluster, fault.node);
  return name;
}

/** Simulates a power failure by killing the node's tasks and stopping its guests. */
function cutPower(cluster: Cluster, node: string): void {
  for (const task of cluster.tasks.running(node)) task.stop('kill');
  for (const guest of cluster.guests.list()) {
    if (guest.node === node && guest.running) setRunning(cluster, guest, false);
  }
}

/** Disables faults and unlocks any guests that they locked. */
function disableFault(cluster: Cluster, filter: StepByAction<'fault-off'>): void {
  for (const fault of cluster.faults.disable({ id: filter.id, kind: filter.kind })) {
    if (fault.kind === 'guest-locked') cluster.guests.setLock(requireGuest(cluster, fault.vmid), undefined);
    const node = fault.kind === 'node-off' ? cluster.nodes.get(fault.node) : undefined;
    if (node) node.bootedAt = cluster.clock.now();
  }
}
