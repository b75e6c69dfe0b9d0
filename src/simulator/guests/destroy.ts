import { describeError } from '../../lib/hub-error.ts';
import type { Cluster } from '../engine/cluster.ts';
import { isCdrom, listConfigVolumes, parseVolumeId, type Drive } from '../engine/drives.ts';
import { describeConfigPath, isTemplate, requireUnprotected, type Guest } from '../engine/guests.ts';
import { describeVolume, type Volume } from '../engine/volumes.ts';
import { ApiError, serverError } from '../errors.ts';
import { freeVolume } from '../storage/allocation.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import { isBaseInUse } from '../storage/volumes.ts';
import { requireUnlocked, withGuestLock } from './guest-lock.ts';
import { recordVmid } from './vmids.ts';

export interface DestroyOptions {
  readonly purge: boolean;
  /** Whether to also remove the guest's volumes that are not listed in its configuration. */
  readonly unreferenced: boolean;
  /** Whether to ignore the guest's configuration lock. */
  readonly skipLock?: boolean;
}

/** Throws if the guest cannot be destroyed. A VM's lock is checked later, by the destroy task. */
export function checkDestruction(guest: Guest, { purge }: Pick<DestroyOptions, 'purge'>): void {
  const kind = guest.type === 'qemu' ? 'VM' : 'CT';
  requireUnprotected(guest, `can't remove ${kind} ${guest.vmid}`);
  if (guest.type === 'lxc') requireUnlocked(guest);
  if (guest.ha !== undefined && !purge) {
    throw serverError(
      `unable to remove ${kind} ${guest.vmid} - used in HA resources and purge parameter not set.`,
    );
  }
  if (guest.running && guest.type === 'qemu')
    throw serverError(`VM ${guest.vmid} is running - destroy failed`);
}

/** Deletes a guest and its volumes (the `qmdestroy` or `vzdestroy` task). */
export async function destroyGuest(call: StorageCall, guest: Guest, options: DestroyOptions): Promise<void> {
  const { cluster, worker } = call;
  await withGuestLock(call, { type: guest.type, vmid: guest.vmid }, async () => {
    if (!options.skipLock && guest.config.get('lock') !== 'suspended') requireUnlocked(guest);
    checkDestruction(guest, options);
    await removeVolumes(call, guest, options.unreferenced);
    await leaveStub(call, guest);
    removeGuest(cluster, guest);
    forgetGuest(cluster, guest.vmid);
    if (options.purge) logPurge(worker, guest);
    cluster.counts.deletions += 1;
  });
}

/**
 * Removes the volumes and configuration, but not ACL entries or pool membership. The caller must hold the
 * guest's file lock.
 */
export async function eraseGuest(call: StorageCall, guest: Guest): Promise<void> {
  await removeVolumes(call, guest, false);
  removeGuest(call.cluster, guest);
}

/**
 * Replaces the configuration with `lock: destroyed`, which keeps the VMID taken while Proxmox removes the guest's
 * permissions and firewall (`destroy_vm` in qemu-server and pve-container). It stays if the task ends meanwhile.
 */
async function leaveStub({ cluster, worker }: StorageCall, guest: Guest): Promise<void> {
  cluster.guests.change(guest, ({ pending, snapshots }) => {
    pending.clear();
    snapshots.clear();
  });
  cluster.guests.replaceConfig(guest, new Map([['lock', 'destroyed']]));
  const delay = cluster.faults.trigger('slow-deletion', ({ vmid = guest.vmid }) => vmid === guest.vmid);
  if (delay) await worker.sleep(delay.ms);
}

/** Removes the volumes, and then throws if the node cannot write the configuration. */
async function removeVolumes(call: StorageCall, guest: Guest, unreferenced: boolean): Promise<void> {
  recordVmid(call.cluster, guest);
  await (guest.type === 'qemu' ? removeVmVolumes(call, guest) : removeContainerVolumes(call, guest));
  if (unreferenced) await removeUnreferenced(call, guest);
  call.cluster.requireWritable(call.node, describeConfigPath(guest.type, call.node, guest.vmid));
}

function logPurge(worker: StorageCall['worker'], { type, vmid, ha }: Guest): void {
  const kind = type === 'qemu' ? 'VM' : 'CT';
  worker.log(`purging ${kind} ${vmid} from related configurations..`);
  if (ha !== undefined) worker.log(`NOTE: removed ${kind} ${vmid} from HA resource configuration.`);
}

/** A VM is deleted even if the storage of a disk is gone. Each check that fails for that reason is a warning. */
function warnOfRemovedStorages({ cluster, worker, node }: StorageCall, guest: Guest): void {
  if (!cluster.behaviourOn(node).destroyWarns) return;
  for (const { volume } of listDisks(guest)) {
    const storage = parseVolumeId(volume)?.storage;
    if (storage === undefined || cluster.storages.has(storage)) continue;
    const cause = `storage '${storage}' does not exist`;
    if (isTemplate(guest))
      worker.warn(`failed to check if volume '${volume}' is used by linked clones: ${cause}`);
    worker.warn(`failed to get path and owner of volume '${volume}': ${cause}`);
  }
}

/** Stops at the first volume that cannot be deleted, as on a removed storage. The earlier ones are gone by then. */
async function removeContainerVolumes(call: StorageCall, guest: Guest): Promise<void> {
  for (const drive of listDisks(guest)) {
    const id = parseVolumeId(drive.volume);
    if (id) call.cluster.requireStorage(id.storage);
    const volume = call.cluster.volumes.findById(drive.volume, call.node);
    if (volume?.vmid === guest.vmid) await removeVolume(call, guest, volume);
  }
}

async function removeVmVolumes(call: StorageCall, guest: Guest): Promise<void> {
  const volumes = listOwnVolumes(call, guest);
  if (isTemplate(guest)) requireNoClones(call, volumes);
  warnOfRemovedStorages(call, guest);
  for (const volume of volumes) await removeVolume(call, guest, volume);
}

function listDisks(guest: Guest): Drive[] {
  return listConfigVolumes(guest.config).filter(
    (drive) => !isCdrom(drive) || drive.volume.includes('cloudinit'),
  );
}

function listOwnVolumes({ cluster, node }: StorageCall, guest: Guest): Volume[] {
  return listDisks(guest)
    .map((drive) => cluster.volumes.findById(drive.volume, node))
    .filter((volume): volume is Volume => volume !== undefined && volume.vmid === guest.vmid)
    .filter((volume) => cluster.storages.has(volume.storage));
}

function requireNoClones(call: StorageCall, volumes: readonly Volume[]): void {
  const used = volumes.find((volume) => isBaseInUse(call, volume));
  if (used) throw serverError(`base volume '${describeVolume(used)}' is still in use by linked cloned`);
}

/** Deletes a guest's volume. Storage errors are logged for VMs and thrown for containers. */
async function removeVolume(call: StorageCall, guest: Guest, volume: Volume): Promise<void> {
  if (guest.type === 'lxc' && isBaseInUse(call, volume)) {
    throw serverError(`base volume '${describeVolume(volume)}' is still in use by linked clones`);
  }
  try {
    await freeVolume(call, volume);
  } catch (error) {
    if (!(error instanceof ApiError) || guest.type === 'lxc') throw error;
    const text = `Could not remove disk '${describeVolume(volume)}', check manually: ${describeError(error)}`;
    if (call.cluster.behaviourOn(call.node).destroyWarns) call.worker.warn(text);
    else call.worker.log(text);
  }
}

async function removeUnreferenced(call: StorageCall, guest: Guest): Promise<void> {
  const { cluster, node } = call;
  for (const storage of cluster.storages.values()) {
    const left = cluster.volumes.listOn(storage.id, node).filter((volume) => volume.vmid === guest.vmid);
    for (const volume of left) await removeVolume(call, guest, volume);
  }
}

/** Removes a guest and its statistics from the cluster, but keeps its ACL entries and pool membership. */
export function removeGuest(cluster: Cluster, guest: Guest): void {
  cluster.guests.remove(guest.vmid);
  cluster.statistics.guests.delete(guest.vmid);
}

/** Removes a guest's ACL entries and pool membership. */
export function forgetGuest(cluster: Cluster, vmid: number): void {
  cluster.access.clearPath(`/vms/${vmid}`);
  for (const pool of cluster.pools.values()) pool.guests.delete(vmid);
}
