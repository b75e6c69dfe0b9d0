import { describeError } from '../../lib/hub-error.ts';
import type { Cluster, Storage } from '../engine/cluster.ts';
import { readOwnName, type Volume } from '../engine/volumes.ts';
import { ImageNotCreated, serverError } from '../errors.ts';
import { describePath, measureSpace, requireActive } from './access.ts';
import { findKind, hasSharedContent, roundSize } from './kinds.ts';
import { withStorageLock, type StorageCall } from './storage-lock.ts';
import { chooseSuffix, formatVolumeName } from './volume-names.ts';

/** Milliseconds needed to create a volume on an idle storage. */
const allocationTime = 100;
/** The bytes of metadata written to link or free a volume, as measured on LVM-thin. */
const metadataWrite = 350 * 1024;

export interface VolumeSpec {
  readonly storage: string;
  readonly vmid: number;
  readonly size: number;
  readonly format: string;
  /** The volume name suffix, which must not be in use. Defaults to the next free `disk-<n>`. */
  readonly suffix?: string;
  /** The preferred volume name. If this name is taken, a new name is generated. */
  readonly name?: string;
}

/** Creates an empty volume while holding the storage lock. */
export async function allocateVolume(call: StorageCall, spec: VolumeSpec): Promise<Volume> {
  const storage = requireActive(call.cluster, spec.storage, call.node);
  return withStorageLock(call, storage, async () => {
    await spendCreationTime(call, storage);
    const volume = createVolume(call.cluster, storage, { ...spec, node: call.node });
    if (spec.suffix !== undefined) requireFreeName(call, storage, volume.name);
    if (spec.name !== undefined && spec.name !== volume.name)
      call.worker.log(describeRenaming(storage, spec.name));
    requireSpace(call, storage, volume);
    call.cluster.volumes.add(volume);
    for (const line of describeCreation(call.cluster, storage, volume)) call.worker.log(line);
    return volume;
  });
}

/** Creates a linked clone of a base volume (or a regular volume on btrfs) under the storage lock. */
export async function linkVolume(call: StorageCall, base: Volume, vmid: number): Promise<Volume> {
  const { cluster, worker, node } = call;
  const storage = requireActive(cluster, base.storage, node);
  return withStorageLock(call, storage, async () => {
    await spendCreationTime(call, storage);
    const kind = findKind(storage.type);
    const format = kind.links === 'overlay' ? 'qcow2' : base.format;
    const parent = kind.links === 'plain' ? undefined : readOwnName(base);
    const { size, image } = base.snapshot ?? base;
    const spec = { storage: storage.id, vmid, size, format, parent, node };
    const volume = {
      ...createVolume(cluster, storage, spec),
      image,
      system: base.system,
      sharedData: parent === undefined ? base.data + (base.sharedData ?? 0) : 0,
    };
    cluster.transfers.count(node, { written: metadataWrite });
    cluster.volumes.add(volume);
    for (const line of describeLink(cluster, storage, { base, volume })) worker.log(line);
    return volume;
  });
}

/** Deletes a volume while holding the storage lock. */
export async function freeVolume(call: StorageCall, volume: Volume): Promise<void> {
  const storage = requireActive(call.cluster, volume.storage, call.node);
  await withStorageLock(call, storage, async () => {
    await call.worker.sleep(allocationTime);
    call.cluster.volumes.remove(volume);
    call.cluster.transfers.count(call.node, { written: metadataWrite });
    const file = volume.name.split('/').at(-1) ?? volume.name;
    if (isLvm(storage)) call.worker.log(`  Logical volume "${file}" successfully removed.`);
    if (storage.type === 'rbd') call.worker.log('Removing image: 100% complete...done.');
  });
}

async function spendCreationTime({ cluster, worker, node }: StorageCall, storage: Storage): Promise<void> {
  const slow = cluster.faults.find(
    'slow-volumes',
    (fault) =>
      (fault.storage === undefined || fault.storage === storage.id) &&
      (fault.node === undefined || fault.node === node),
  );
  await worker.sleep(allocationTime + (slow?.ms ?? 0));
}

function createVolume(
  cluster: Cluster,
  storage: Storage,
  spec: VolumeSpec & { readonly node: string; readonly parent?: string | undefined },
): Volume {
  const node = hasSharedContent(storage) ? undefined : spec.node;
  const names = cluster.volumes.listOn(storage.id, spec.node).map((volume) => volume.name);
  const keepName = spec.name !== undefined && !names.includes(spec.name);
  const suffix = spec.suffix ?? chooseSuffix(spec.vmid, names);
  const { vmid, format, parent } = spec;
  const name =
    keepName && spec.name ? spec.name : formatVolumeName(storage.type, { vmid, suffix, format, parent });
  return {
    storage: storage.id,
    node,
    name,
    vmid,
    format,
    content: format === 'subvol' ? 'rootdir' : 'images',
    size: roundSize(storage.type, spec.size),
    data: 0,
    parent,
    createdAt: cluster.nowSeconds(),
  };
}

function requireSpace({ cluster, node }: StorageCall, storage: Storage, volume: Volume): void {
  const { available } = measureSpace(cluster, storage, node);
  const gibi = 1024 ** 3;
  if (storage.type === 'lvm' && available < volume.size) {
    throw serverError(
      `not enough free space (${(available / gibi).toFixed(2)}g < ${(volume.size / gibi).toFixed(2)}g)`,
    );
  }
  if (available > 0) return;
  if (storage.type === 'lvmthin') {
    const { vgname = storage.id, thinpool = 'data' } = storage.options;
    throw serverError(
      `lvcreate '${vgname}/${volume.name}' error:   Cannot create new thin volume, free space in thin pool ${vgname}/${thinpool} reached threshold.`,
    );
  }
  if (storage.type === 'zfspool')
    throw serverError(`zfs error: cannot create '${describeDataset(storage, volume.name)}': out of space`);
  const path = describePath(storage, volume.name);
  throw new ImageNotCreated(path, 'Could not resize file: No space left on device');
}

function describeCreation(cluster: Cluster, storage: Storage, volume: Volume): string[] {
  const file = volume.name.split('/').at(-1) ?? volume.name;
  const created = `  Logical volume "${file}" created.`;
  // Proxmox VE 9 disables the automatic activation of a new thin volume.
  if (storage.type === 'lvmthin' && cluster.behaviour.major >= 9)
    return [created, `  Logical volume ${storage.options['vgname'] ?? storage.id}/${file} changed.`];
  if (isLvm(storage)) return [created];
  if (findKind(storage.type).layout === 'block' || volume.format === 'subvol') return [];
  const path = describePath(storage, volume.name);
  if (volume.format !== 'qcow2')
    return [`Formatting '${path}', fmt=${volume.format} size=${volume.size} preallocation=off`];
  return [
    `Formatting '${path}', fmt=qcow2 cluster_size=65536 extended_l2=off preallocation=${storage.options['preallocation'] ?? 'metadata'} compression_type=zlib size=${volume.size} lazy_refcounts=off refcount_bits=16`,
  ];
}

function describeLink(
  cluster: Cluster,
  storage: Storage,
  { base, volume }: { readonly base: Volume; readonly volume: Volume },
): string[] {
  const file = volume.name.split('/').at(-1) ?? volume.name;
  if (isLvm(storage)) return describeCreation(cluster, storage, volume);
  if (storage.type === 'rbd') return [`clone ${base.name}: ${volume.parent} snapname __base__ to ${file}`];
  if (findKind(storage.type).links !== 'overlay') return [];
  const options = cluster.behaviour.extendedLinkedClones
    ? 'cluster_size=131072 extended_l2=on preallocation=metadata compression_type=zlib'
    : 'cluster_size=65536 extended_l2=off compression_type=zlib';
  const path = describePath(storage, volume.name);
  return [
    `clone ${base.name}: images, ${file}, ${volume.vmid} to ${file} (base=../${volume.parent})`,
    `Formatting '${path}', fmt=qcow2 ${options} size=${volume.size} backing_file=../${volume.parent} backing_fmt=${base.format} lazy_refcounts=off refcount_bits=16`,
  ];
}

function isLvm(storage: Storage): boolean {
  return storage.type === 'lvm' || storage.type === 'lvmthin';
}

/** Throws the storage-specific error if the volume name is already in use. */
function requireFreeName({ cluster, node, worker }: StorageCall, storage: Storage, name: string): void {
  if (!cluster.volumes.find(storage.id, name, node)) return;
  if (storage.type === 'rbd') worker.log('rbd: create error: (17) File exists');
  throw serverError(describeCollision(storage, name));
}

function describeCollision(storage: Storage, name: string): string {
  const group = storage.options['vgname'] ?? storage.id;
  switch (storage.type) {
    case 'lvm':
    case 'lvmthin':
      return `lvcreate '${group}/${name}' error:   Logical Volume "${name}" already exists in volume group "${group}"`;
    case 'zfspool':
      return `zfs error: cannot create '${describeDataset(storage, name)}': dataset already exists`;
    case 'rbd':
      return `rbd create '${name}' error: rbd: create error: (17) File exists`;
    default:
      return `disk image '${describePath(storage, name).replace(/\/disk\.raw$/, '')}' already exists`;
  }
}

/** Returns the log line for an import that renames a volume to avoid a name collision. */
function describeRenaming(storage: Storage, name: string): string {
  switch (storage.type) {
    case 'lvm':
    case 'lvmthin':
      return `volume ${storage.options['vgname'] ?? storage.id}/${name} already exists - importing with a different name`;
    case 'zfspool':
      return `volume '${describeDataset(storage, name)}' already exists - importing with a different name`;
    case 'rbd':
      return `volume ${name} already exists - importing with a different name`;
    default:
      return `file '${describePath(storage, name)}' already exists - importing with a different name`;
  }
}

/** Returns the name of a volume's ZFS dataset. */
export function describeDataset(storage: Storage, name: string): string {
  return `${storage.options['pool'] ?? storage.id}/${name}`;
}

/** Frees the volumes of a failed task, even if the task was stopped. Errors are logged, not thrown. */
export async function cleanUp(call: StorageCall, volumes: readonly Volume[]): Promise<void> {
  const { cluster, worker } = call;
  const cleaner = {
    ...call,
    worker: { ...worker, signal: undefined, sleep: (ms: number) => cluster.clock.sleep(ms) },
  };
  for (const volume of volumes) {
    try {
      await freeVolume(cleaner, volume);
    } catch (error) {
      worker.log(describeError(error));
    }
  }
}
