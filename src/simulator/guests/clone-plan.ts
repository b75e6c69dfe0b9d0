import type { Identity } from '../access/permissions.ts';
import type { Cluster } from '../engine/cluster.ts';
import { isCdrom, isCloudinit, isTpmState, listDrives, parseVolumeId, type Drive } from '../engine/drives.ts';
import { type Guest, isTemplate } from '../engine/guests.ts';
import { serverError, parameterError, permissionError } from '../errors.ts';
import { requireUsable } from '../storage/access.ts';
import { holdsDisks } from '../storage/content.ts';
import { readState, supportsFeature } from './features.ts';
import { requireUnlocked, requireVm } from './guest-lock.ts';
import { checkCloneTarget } from './old-nodes.ts';
import { checkCopiedDevices, requireBridges, requirePrivilege } from './privileges.ts';

export interface CloneRequest {
  readonly identity: Identity;
  readonly node: string;
  readonly vmid: number;
  readonly newid: number;
  readonly full?: boolean | undefined;
  readonly name?: string | undefined;
  readonly description?: string | undefined;
  readonly pool?: string | undefined;
  readonly snapname?: string | undefined;
  readonly storage?: string | undefined;
  readonly format?: string | undefined;
  /** The target node, or undefined to create the clone on the source node. */
  readonly target?: string | undefined;
  /** The bandwidth limit for copying the disks, in KiB/s. */
  readonly bwlimit?: number | undefined;
}

/** A drive to clone and the cloning method to use. */
export interface PlannedDrive {
  readonly drive: Drive;
  readonly method: 'full' | 'linked' | 'cloudinit';
}

export interface ClonePlan {
  readonly source: Guest;
  readonly full: boolean;
  /** Whether QEMU must mirror the drives because the source VM is running. */
  readonly isMirrored: boolean;
  readonly config: ReadonlyMap<string, string>;
  /** The drives that need new volumes, sorted by key. */
  readonly drives: readonly PlannedDrive[];
}

/**
 * Validates and plans a VM clone, running the checks in the same order as Proxmox. Called by the request
 * handler and again by the worker.
 */
export function planClone(cluster: Cluster, request: CloneRequest, wasRunning: boolean): ClonePlan {
  if (request.pool !== undefined && !cluster.pools.has(request.pool)) {
    throw permissionError(`pool '${request.pool}' does not exist`);
  }
  checkTarget(cluster, request);
  cluster.requireQuorum(request.node);
  const source = requireVm(cluster, request);
  requireUnlocked(source);
  if (source.running !== wasRunning) throw serverError('unexpected state change');
  if (request.snapname !== undefined && !source.snapshots.has(request.snapname)) {
    throw serverError(`snapshot '${request.snapname}' does not exist`);
  }
  const full = request.full ?? !isTemplate(source);
  if (!full && request.storage !== undefined)
    throw serverError(`parameter 'storage' not allowed for linked clones`);
  if (!full && request.format !== undefined)
    throw serverError(`parameter 'format' not allowed for linked clones`);
  const config = readState(source, request.snapname);
  const isShared = checkStorages(cluster, request, config);
  checkCopiedDevices({ cluster, identity: request.identity, vmid: request.vmid }, config);
  requireBridges(cluster, request.identity, config);
  if (request.target !== undefined && !isShared) {
    throw serverError(`can't clone VM to node '${request.target}' (VM uses local storage)`);
  }
  if (cluster.guests.find(request.newid, 'qemu', request.node)) {
    throw serverError(`unable to create VM ${request.newid}: config file already exists`);
  }
  const isMirrored = full && source.running && request.snapname === undefined;
  const drives = planDrives(cluster, { config, full, isMirrored, snapname: request.snapname });
  return { source, full, isMirrored, config, drives };
}

function checkTarget(cluster: Cluster, { target, storage, node }: CloneRequest): void {
  if (target !== undefined) checkCloneTarget(cluster, node, cluster.requireNode(target).name);
  if (storage === undefined) return;
  requireUsable(cluster, storage, node);
  requireImages(cluster, storage);
  if (target === undefined) return;
  if (!requireUsable(cluster, storage, target).shared)
    throw serverError(`can't clone to non-shared storage '${storage}'`);
}

/** Checks privileges on the target storages. Returns true if all source storages are shared. */
function checkStorages(
  cluster: Cluster,
  request: CloneRequest,
  config: ReadonlyMap<string, string>,
): boolean {
  let isShared = true;
  for (const drive of listDrives(config)) {
    const id = parseVolumeId(drive.volume);
    if (!id) {
      if (drive.volume === 'cdrom') requirePrivilege(cluster, request.identity, '/', 'Sys.Console');
      continue;
    }
    if (!cluster.requireStorage(id.storage).shared) isShared = false;
    // This also skips cloud-init drives.
    if (isCdrom(drive)) continue;
    const target = request.storage ?? id.storage;
    requirePrivilege(cluster, request.identity, `/storage/${target}`, 'Datastore.AllocateSpace');
  }
  const stateStorage = config.get('vmstatestorage');
  if (stateStorage !== undefined)
    requirePrivilege(cluster, request.identity, `/storage/${stateStorage}`, 'Datastore.AllocateSpace');
  return isShared;
}

function requireImages(cluster: Cluster, id: string): void {
  if (!cluster.behaviour.checksCloneContent || holdsDisks(cluster.requireStorage(id), 'qemu')) return;
  throw parameterError({ storage: `storage '${id}' does not support vm images` });
}

interface DrivePlanInput extends Pick<ClonePlan, 'config' | 'full' | 'isMirrored'> {
  readonly snapname: string | undefined;
}

function planDrives(
  cluster: Cluster,
  { config, full, isMirrored, snapname }: DrivePlanInput,
): PlannedDrive[] {
  return listDrives(config).flatMap((drive): PlannedDrive[] => {
    if (isCloudinit(drive)) return [{ drive, method: 'cloudinit' }];
    if (isCdrom(drive)) return [];
    if (isTpmState(drive) && isMirrored) throw serverError('cannot clone TPM state while VM is running');
    const isFull = full || (isTpmState(drive) && cluster.behaviour.namesVolume);
    const feature = isFull ? 'copy' : 'clone';
    if (!supportsFeature(cluster, drive, { feature, snapshot: snapname })) {
      throw serverError(describeMissingFeature(cluster, drive, { isFull, snapname }));
    }
    return [{ drive, method: isFull ? 'full' : 'linked' }];
  });
}

function describeMissingFeature(
  cluster: Cluster,
  drive: Drive,
  { isFull, snapname }: { isFull: boolean; snapname: string | undefined },
): string {
  const prefix = `${isFull ? 'Full' : 'Linked'} clone feature is not supported for`;
  if (!cluster.behaviour.namesVolume) return `${prefix} drive '${drive.key}'`;
  return `${prefix} ${snapname === undefined ? '' : 'a snapshot of '}'${drive.volume}' (${drive.key})`;
}
