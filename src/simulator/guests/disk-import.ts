/** The `import-from` drive option, which fills a new disk from an image file or another disk. */
import { describeError } from '../../lib/hub-error.ts';
import { type Drive, parseVolumeId } from '../engine/drives.ts';
import { describeVolume, type Volume } from '../engine/volumes.ts';
import { parameterError, serverError, WorkerKilled } from '../errors.ts';
import { describePath, requireActive } from '../storage/access.ts';
import { allocateVolume, cleanUp } from '../storage/allocation.ts';
import { copyImage } from '../storage/copy.ts';
import { findKind } from '../storage/kinds.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import { parseVolumeName } from '../storage/volume-names.ts';
import { type GuestAccess, requireAnyPrivilege, requireGuestPrivilege } from './privileges.ts';

/** Rejects an invalid or inaccessible source. A missing source is reported later, by the task. */
export function checkImport({ cluster, identity }: GuestAccess, { key, volume, options }: Drive): void {
  const source = options.get('import-from');
  if (source === undefined) return;
  if (!volume.endsWith(':0')) {
    const syntax = 'use <storage ID>:0,import-from=<source>';
    throw parameterError({ [key]: `'import-from' requires special syntax - ${syntax}` });
  }
  const id = parseVolumeId(source);
  // The simulator has no host file system, so it also refuses paths from root.
  if (!id)
    throw serverError(
      'Only root can pass arbitrary filesystem paths. at /usr/share/perl5/PVE/Storage.pm line 651.',
    );
  const owner = parseVolumeName(cluster.requireStorage(id.storage).type, id.name)?.vmid;
  if (owner !== undefined) {
    requireGuestPrivilege({ cluster, identity, vmid: owner }, 'VM.Clone');
    return;
  }
  const [content] = id.name.split('/');
  if (content !== 'import')
    throw parameterError({
      [key]: `${source} has wrong type '${content}' - needs to be 'images' or 'import'`,
    });
  const path = `/storage/${id.storage}`;
  if (!cluster.permissions.has(identity, path, 'Datastore.Allocate'))
    requireAnyPrivilege(cluster, identity, path, ['Datastore.AllocateSpace', 'Datastore.Audit']);
  if (source.endsWith('.ova')) throw serverError(`volume '${source}' - not a QEMU image format 'ova'`);
}

interface DiskImport {
  readonly source: string;
  readonly storage: string;
  readonly vmid: number;
  /** Defaults to the format of the source, if the storage supports it. */
  readonly format: string | undefined;
}

/** Copies the source into a new volume. A partial volume remains only if the worker is killed. */
export async function importDisk(call: StorageCall, request: DiskImport): Promise<Volume> {
  const { cluster, worker } = call;
  const { storage, vmid } = request;
  const source = readSource(call, request.source);
  const requested = request.format ?? source.format;
  const format = findKind(cluster.requireStorage(storage).type).formats.includes(requested)
    ? requested
    : 'raw';
  const created: Volume[] = [];
  worker.log(`create full clone of drive (${request.source})`);
  try {
    const target = await allocateVolume(call, { storage, vmid, size: source.size, format });
    created.push(target);
    if (cluster.behaviourOn(call.node).logsCloneIds)
      worker.log(`allocated target volume '${describeVolume(target)}'`);
    await copyImage(call, { source, target, limit: undefined });
    return target;
  } catch (error) {
    if (error instanceof WorkerKilled) throw error;
    await cleanUp(call, created);
    throw serverError(`cannot import from '${request.source}' - ${describeError(error)}`);
  }
}

/** Returns the source as a disk, with the virtual size of an image file. */
function readSource({ cluster, node }: StorageCall, volid: string): Volume {
  const { storage: id = '', name = '' } = parseVolumeId(volid) ?? {};
  const storage = requireActive(cluster, id, node);
  const volume = cluster.volumes.find(id, name, node);
  if (!volume) throw serverError(`failed to stat '${describePath(storage, name)}'`);
  const size = volume.file?.virtualSize;
  // A simulated image is tiny, but stands for a disk whose copies take time.
  return size === undefined ? volume : { ...volume, size, data: Math.max(volume.data, Math.ceil(size / 8)) };
}
