import { describeError } from '../../lib/hub-error.ts';
import type { Cluster } from '../engine/cluster.ts';
import { changeDrive, type Drive, formatDrive, listDrives, parseVolumeId } from '../engine/drives.ts';
import { type Guest, isTemplate } from '../engine/guests.ts';
import { describeVolume, type Volume } from '../engine/volumes.ts';
import { serverError, permissionError, WorkerKilled } from '../errors.ts';
import { requireUsable } from '../storage/access.ts';
import { allocateVolume, cleanUp, linkVolume } from '../storage/allocation.ts';
import { holdsDisks } from '../storage/content.ts';
import { copyTree } from '../storage/copy.ts';
import { findKind } from '../storage/kinds.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import type { CloneRequest } from './clone-plan.ts';
import type { CopyRequest } from './clone-vm.ts';
import { removeGuest } from './destroy.ts';
import { readState, supportsFeature } from './features.ts';
import { requireGuest, requireUnlocked } from './guest-lock.ts';
import { renewIdentity } from './identity.ts';
import { checkCloneTarget } from './old-nodes.ts';
import { requireBridges, requirePrivilege } from './privileges.ts';
import { explainTaken, reserveVmid } from './vmids.ts';

/** The parameters of a container clone request. */
export interface ContainerClone extends Omit<CloneRequest, 'name' | 'format'> {
  readonly hostname: string | undefined;
}

/** A container clone that is ready to run. The source and the new container are both locked. */
export interface StartedClone {
  readonly source: Guest;
  readonly copy: Guest;
  readonly full: boolean;
  /** The copy's final configuration, whose drives still name the source's volumes. */
  readonly config: Map<string, string>;
}

/**
 * Validates a clone request, locks the source container and creates a locked target container, which has its
 * options and notes but no volumes yet. The checks run in the same order as in Proxmox.
 */
export function beginContainerClone(cluster: Cluster, request: ContainerClone): StartedClone {
  const { node, newid, target, pool, snapname } = request;
  if (pool !== undefined && !cluster.pools.has(pool)) throw permissionError(`pool '${pool}' does not exist`);
  if (target !== undefined) checkCloneTarget(cluster, node, cluster.requireNode(target).name);
  cluster.requireQuorum(node);
  const taken = explainTaken(cluster, newid);
  if (taken !== undefined) throw serverError(taken);
  const source = requireGuest(cluster, 'lxc', { node, vmid: request.vmid });
  requireUnlocked(source);
  if (snapname !== undefined && !source.snapshots.has(snapname))
    throw serverError(`snapshot '${snapname}' does not exist`);
  const full = request.full ?? !isTemplate(source);
  if (!full && request.storage !== undefined)
    throw serverError(`parameter 'storage' not allowed for linked clones`);
  if (full && source.running && snapname === undefined) {
    throw serverError('Full clone of a running container is only possible from a snapshot');
  }
  checkVolumes(cluster, request, { config: readState(source, snapname), full });
  requireBridges(cluster, request.identity, source.config);
  const copy = reserveVmid(cluster, { vmid: newid, type: 'lxc', node });
  copy.firewall = source.firewall;
  cluster.guests.setLock(source, 'disk');
  const config = composeConfig(source, request);
  renewIdentity(cluster, 'lxc', config);
  const drives = new Set(listDrives(config).map(({ key }) => key));
  const options = [...config].filter(([key]) => !drives.has(key));
  cluster.guests.replaceConfig(copy, new Map([...options, ['lock', 'create']]));
  return { source, copy, full, config };
}

function checkVolumes(
  cluster: Cluster,
  request: ContainerClone,
  { config, full }: { readonly config: ReadonlyMap<string, string>; readonly full: boolean },
): void {
  for (const drive of listDrives(config)) {
    const id = parseVolumeId(drive.volume);
    if (!id) continue;
    const storage = requireUsable(cluster, request.storage ?? id.storage, request.node);
    requirePrivilege(cluster, request.identity, `/storage/${storage.id}`, 'Datastore.AllocateSpace');
    if (request.target !== undefined && !storage.shared) {
      throw serverError(`can't clone CT to node '${request.target}' (CT uses local storage)`);
    }
    const canLink = supportsFeature(cluster, drive, { feature: 'clone', snapshot: request.snapname });
    // Containers cannot use qcow2 overlays.
    if (!full && (!canLink || findKind(storage.type).links === 'overlay')) {
      throw serverError(`Linked clone feature for '${drive.volume}' is not available`);
    }
    if (full && !supportsFeature(cluster, drive, { feature: 'copy', snapshot: request.snapname })) {
      throw serverError(`Full clone feature for '${drive.volume}' is not available`);
    }
  }
}

/** Clones a container's volumes and configuration (the `vzclone` task). */
export async function cloneContainer(
  call: StorageCall,
  request: ContainerClone,
  { source, copy, full, config }: StartedClone,
): Promise<void> {
  const { cluster } = call;
  const created: Volume[] = [];
  if (cluster.behaviourOn(call.node).logsCloneIds)
    call.worker.log(`creating a clone of container ${source.vmid} with ID ${request.newid}`);
  try {
    for (const drive of listDrives(config)) {
      const volume = await cloneVolume(call, { drive, full, request, created });
      config.set(drive.key, formatDrive(changeDrive(drive, describeVolume(volume))));
    }
    cluster.guests.replaceConfig(copy, config);
    cluster.guests.change(copy, () => (copy.node = request.target ?? copy.node));
  } catch (error) {
    if (error instanceof WorkerKilled) throw error;
    await cleanUp(call, created);
    removeGuest(cluster, copy);
    cluster.guests.setLock(source, undefined);
    throw serverError(`clone failed: ${describeError(error)}`);
  }
  cluster.guests.setLock(source, undefined);
  if (request.pool !== undefined) cluster.pools.get(request.pool)?.guests.add(request.newid);
  cluster.counts.clones += 1;
  cluster.counts[full ? 'fullClones' : 'linkedClones'] += 1;
}

function composeConfig(source: Guest, request: ContainerClone): Map<string, string> {
  const excluded = /^(?:unused\d+|parent|snaptime|lock|template)$/;
  const config = new Map([...readState(source, request.snapname)].filter(([key]) => !excluded.test(key)));
  if (request.hostname !== undefined) config.set('hostname', request.hostname);
  if (request.description) config.set('description', request.description);
  return config;
}

interface VolumeClone {
  readonly drive: Drive;
  readonly full: boolean;
  readonly request: ContainerClone;
  /** The volumes created so far, which are freed if the clone fails. */
  readonly created: Volume[];
}

async function cloneVolume(
  call: StorageCall,
  { drive, full, request, created }: VolumeClone,
): Promise<Volume> {
  const { cluster, node, worker } = call;
  const source = cluster.volumes.findById(drive.volume, node);
  if (!source) throw serverError(`no such volume '${drive.volume}'`);
  const noun = cluster.behaviourOn(call.node).logsCloneIds && !full ? 'mount point' : 'mountpoint';
  worker.log(`create ${full ? 'full' : 'linked'} clone of ${noun} ${drive.key} (${drive.volume})`);
  if (!full) {
    const volume = await linkVolume(call, source, request.newid);
    created.push(volume);
    return volume;
  }
  return copyContainerVolume(call, source, { request, created });
}

/** Copies a container's files to a new volume, which it adds to `created`, for a full clone or a move. */
export async function copyContainerVolume(
  call: StorageCall,
  source: Volume,
  { request, created }: { readonly request: CopyRequest; readonly created: Volume[] },
): Promise<Volume> {
  const storage = call.cluster.requireStorage(request.storage ?? source.storage);
  if (!holdsDisks(storage, 'lxc'))
    throw serverError(`content type 'rootdir' is not available or configured on storage '${storage.id}'`);
  const format = storage.type === 'zfspool' ? 'subvol' : 'raw';
  const target = await allocateVolume(call, {
    storage: storage.id,
    vmid: request.newid,
    size: source.size,
    format,
  });
  created.push(target);
  await copyTree(call, { source, target, limit: request.bwlimit ? request.bwlimit * 1024 : undefined });
  return target;
}
