import { describeError } from '../../lib/hub-error.ts';
import {
  changeDrive,
  findFixedSize,
  formatDrive,
  isEfiDisk,
  isTpmState,
  parseVolumeId,
  type Drive,
} from '../engine/drives.ts';
import { createGuest, describeConfigPath, type Guest, isTemplate } from '../engine/guests.ts';
import { describeVolume, type Volume } from '../engine/volumes.ts';
import { serverError, WorkerKilled } from '../errors.ts';
import { requireActive } from '../storage/access.ts';
import { allocateVolume, cleanUp, linkVolume } from '../storage/allocation.ts';
import { copyFirmware, copyImage, type ImageCopy } from '../storage/copy.ts';
import { findKind } from '../storage/kinds.ts';
import { MirrorJobs } from '../storage/mirror.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import { formatSize } from '../world/schema.ts';
import { planClone, type ClonePlan, type CloneRequest, type PlannedDrive } from './clone-plan.ts';
import { removeGuest } from './destroy.ts';
import { cloneLockWait, withGuestLock } from './guest-lock.ts';
import { renewIdentity } from './identity.ts';
import { reserveVmid } from './vmids.ts';

/** Milliseconds that a failed clone waits before freeing the volumes it created. */
const releaseTime = 1000;

/** Clones a VM's disks and configuration (the `qmclone` task). */
export async function cloneVm(call: StorageCall, request: CloneRequest, wasRunning: boolean): Promise<void> {
  const { cluster, worker } = call;
  const mode = wasRunning ? 'exclusive' : 'shared';
  const sourceLock = { type: 'qemu', vmid: request.vmid, mode, timeout: cloneLockWait } as const;
  const newLock = { type: 'qemu', vmid: request.newid, timeout: cloneLockWait } as const;
  await withGuestLock(call, sourceLock, () =>
    withGuestLock(call, newLock, async () => {
      const plan = planClone(cluster, request, wasRunning);
      if (cluster.behaviourOn(call.node).logsCloneIds)
        worker.log(`creating a clone of VM ${request.vmid} with ID ${request.newid}`);
      const stub = createStub(call, request);
      stub.firewall = plan.source.firewall;
      await buildOrRollBack(call, { request, plan, stub });
      finishClone(call, { request, plan, stub });
    }),
  );
}

/** Creates the placeholder configuration that exists until the first disk has been cloned. Only the versions that do not record VMIDs give it a description. */
function createStub({ cluster, node }: StorageCall, { newid }: CloneRequest): Guest {
  if (cluster.behaviourOn(node).enforcesVmids)
    return reserveVmid(cluster, { vmid: newid, type: 'qemu', node }, { lock: 'clone' });
  const path = describeConfigPath('qemu', node, newid);
  if (cluster.guests.get(newid))
    throw serverError(`close (rename) atomic file '/etc/pve/${path}' failed: File exists`);
  const config = [
    ['description', ' qmclone temporary file'],
    ['lock', 'clone'],
  ] as const;
  const stub = createGuest({ vmid: newid, type: 'qemu', node }, config);
  cluster.guests.add(stub);
  return stub;
}

interface CloneContext {
  readonly request: CloneRequest;
  readonly plan: ClonePlan;
  readonly stub: Guest;
}

async function buildOrRollBack(call: StorageCall, context: CloneContext): Promise<void> {
  const created: Volume[] = [];
  try {
    await build(call, context, created);
  } catch (error) {
    if (error instanceof WorkerKilled) throw error;
    await call.cluster.clock.sleep(releaseTime);
    await cleanUp(call, created);
    removeGuest(call.cluster, context.stub);
    throw serverError(`clone failed: ${describeError(error)}`);
  }
}

async function build(
  call: StorageCall,
  { request, plan, stub }: CloneContext,
  created: Volume[],
): Promise<void> {
  const { cluster } = call;
  const config = composeConfig(plan, request);
  renewIdentity(cluster, 'qemu', config);
  activateSources(call, plan);
  const mirrors = plan.isMirrored ? new MirrorJobs(call) : undefined;
  for (const [index, { drive, method }] of plan.drives.entries()) {
    const isLast = index === plan.drives.length - 1;
    const volume = await cloneDrive(call, { drive, method, request, mirrors, isLast, created });
    config.set(
      drive.key,
      formatDrive(
        changeDrive(drive, describeVolume(volume), { size: formatSize(volume.size), format: undefined }),
      ),
    );
    cluster.guests.replaceConfig(stub, new Map([...config, ['lock', 'clone']]));
  }
  cluster.requireWritable(call.node, describeConfigPath('qemu', call.node, request.newid));
  cluster.guests.replaceConfig(stub, config);
}

/** Throws if a source volume is missing or its storage is inactive. */
function activateSources({ cluster, node }: StorageCall, { drives }: ClonePlan): void {
  for (const { drive } of drives.filter(({ method }) => method !== 'cloudinit')) {
    const id = parseVolumeId(drive.volume);
    if (id) requireActive(cluster, id.storage, node);
    if (!id || !cluster.volumes.find(id.storage, id.name, node))
      throw serverError(`volume '${drive.volume}' does not exist`);
  }
}

/** Copies the options that a clone inherits. As in Proxmox's `clone_vm`, a drive is absent until it is cloned. */
function composeConfig({ source, config, drives }: ClonePlan, request: CloneRequest): Map<string, string> {
  const excluded =
    /^(?:unused\d+|parent|snaptime|vmstate|runningmachine|runningcpu|lock|template|digest|pending)$/;
  const copy = new Map([...config].filter(([key]) => !excluded.test(key)));
  for (const { drive } of drives) copy.delete(drive.key);
  copy.set('name', request.name ?? `Copy-of-VM-${source.config.get('name') ?? source.vmid}`);
  if (request.description) copy.set('description', request.description);
  return copy;
}

function finishClone({ cluster }: StorageCall, { request, plan, stub }: CloneContext): void {
  const { target, pool, newid } = request;
  if (target !== undefined) cluster.guests.change(stub, (guest) => (guest.node = target));
  if (pool !== undefined) cluster.pools.get(pool)?.guests.add(newid);
  cluster.counts.clones += 1;
  const isLinked =
    plan.drives.some(({ method }) => method === 'linked') || (!plan.full && isTemplate(plan.source));
  cluster.counts[isLinked ? 'linkedClones' : 'fullClones'] += 1;
}

/** The owner (`newid`) of a disk's copy, and where and how to make it. */
export type CopyRequest = Pick<CloneRequest, 'newid'> &
  Partial<Pick<CloneRequest, 'storage' | 'format' | 'snapname' | 'bwlimit'>>;

export interface DriveClone extends PlannedDrive {
  readonly request: CopyRequest;
  /** The QEMU drive mirror jobs, or undefined if the source VM does not need mirroring. */
  readonly mirrors?: MirrorJobs | undefined;
  readonly isLast?: boolean;
  /** The volumes created so far, which are freed if the clone fails. */
  readonly created: Volume[];
}

async function cloneDrive(call: StorageCall, clone: DriveClone): Promise<Volume> {
  const source = requireVolume(call, clone.drive);
  const volume =
    clone.method === 'linked' ? await linkDrive(call, source, clone) : await copyDrive(call, source, clone);
  if (clone.isLast) clone.mirrors?.finish({ again: clone.method === 'cloudinit' });
  return volume;
}

async function linkDrive(call: StorageCall, source: Volume, clone: DriveClone): Promise<Volume> {
  call.worker.log(`create linked clone of drive ${clone.drive.key} (${clone.drive.volume})`);
  const volume = await linkVolume(call, source, clone.request.newid);
  clone.created.push(volume);
  return volume;
}

/** Copies a drive to a new volume, for a full clone or a move. */
export async function copyDrive(call: StorageCall, source: Volume, clone: DriveClone): Promise<Volume> {
  const { drive, method, request, mirrors } = clone;
  const { cluster, worker } = call;
  worker.log(`create full clone of drive ${drive.key} (${drive.volume})`);
  const format = chooseFormat(call, source, request);
  const target = await allocateVolume(call, {
    storage: request.storage ?? source.storage,
    vmid: request.newid,
    size: findFixedSize(drive) ?? source.size,
    format: isTpmState(drive) ? 'raw' : format,
    ...(method === 'cloudinit' ? { suffix: 'cloudinit' } : {}),
  });
  clone.created.push(target);
  if (cluster.behaviourOn(call.node).logsCloneIds)
    worker.log(`allocated target volume '${describeVolume(target)}'`);
  if (method === 'cloudinit') return target;
  const images: ImageCopy = { source, target, limit: findLimit(call, request), snapshot: request.snapname };
  if (mirrors) await mirrors.copy({ ...images, drive: drive.key });
  else if (isEfiDisk(drive)) copyFirmware(call, images);
  else await copyImage(call, images);
  return target;
}

function requireVolume({ cluster, node }: StorageCall, drive: Drive): Volume {
  const volume = cluster.volumes.findById(drive.volume, node);
  if (!volume) throw serverError(`volume '${drive.volume}' does not exist`);
  return volume;
}

/** Chooses a cloned disk's format. An unsupported format is replaced by the storage's default. */
function chooseFormat({ cluster, worker, node }: StorageCall, source: Volume, request: CopyRequest): string {
  const storage = request.storage ?? source.storage;
  const { formats } = findKind(cluster.requireStorage(storage).type);
  const requested = request.format ?? source.format;
  if (formats.includes(requested)) return requested;
  const fallback = formats[0] ?? 'raw';
  if (request.format !== undefined && cluster.behaviourOn(node).logsCloneIds) {
    const prefix = `format '${requested}' is not supported by the target storage '${storage}'`;
    worker.log(`${prefix} - using '${fallback}' instead`);
  }
  return fallback;
}

/** Returns the bandwidth limit in bytes per second, or undefined if unlimited. */
function findLimit({ cluster }: StorageCall, { bwlimit }: CopyRequest): number | undefined {
  const general = cluster.options.get('bwlimit') ?? '';
  const configured = Number(
    /(?:^|,)clone=(\d+)/.exec(general)?.[1] ?? /(?:^|,)default=(\d+)/.exec(general)?.[1] ?? 0,
  );
  const limit = bwlimit ?? configured;
  return limit > 0 ? limit * 1024 : undefined;
}
