import type { Cluster, Storage } from '../engine/cluster.ts';
import type { Volume } from '../engine/volumes.ts';
import { serverError } from '../errors.ts';
import { hasSharedContent } from './kinds.ts';

/** Returns whether the storage is enabled and configured for the node. */
export function isUsable(storage: Storage, node: string): boolean {
  return !storage.disabled && (storage.nodes === undefined || storage.nodes.includes(node));
}

/** Returns whether the storage is enabled, configured for the node and online. */
export function isActive(cluster: Cluster, storage: Storage, node: string): boolean {
  return (
    isUsable(storage, node) &&
    cluster.isUp(node) &&
    !cluster.faults.affectsStorage('storage-offline', storage.id, node)
  );
}

/** Returns the storage, or throws if it is unknown, disabled or not configured for the node. */
export function requireUsable(cluster: Cluster, id: string, node: string): Storage {
  const storage = cluster.requireStorage(id);
  if (storage.disabled) throw serverError(`storage '${id}' is disabled`);
  if (!isUsable(storage, node)) throw serverError(`storage '${id}' is not available on node '${node}'`);
  return storage;
}

/** Returns the storage, or throws if it is unusable or offline on the node. */
export function requireActive(cluster: Cluster, id: string, node: string): Storage {
  const storage = requireUsable(cluster, id, node);
  if (!isActive(cluster, storage, node)) throw serverError(`storage '${id}' is not online`);
  return storage;
}

/** Storage capacity and usage in bytes. */
export interface Space {
  readonly total: number;
  readonly used: number;
  readonly available: number;
}

/** Returns the bytes that a volume occupies on its storage, after compression. */
export function measureUsed({ type, compression = 1 }: Storage, volume: Volume): number {
  return type === 'lvm' ? volume.size : Math.ceil(volume.data / compression);
}

/** Computes a storage's usage on a node by adding its simulated volumes to its configured `used` value. */
export function measureSpace(cluster: Cluster, storage: Storage, node: string): Space {
  return addUpSpace(cluster, storage, node, (volume) => measureUsed(storage, volume));
}

/** Computes the usage that the API reports, which lacks the data that is still in the page cache. */
export function measureReportedSpace(cluster: Cluster, storage: Storage, node: string): Space {
  return addUpSpace(cluster, storage, node, (volume) =>
    volume.cache && cluster.clock.now() < volume.cache.flushAt
      ? volume.cache.flushed
      : measureUsed(storage, volume),
  );
}

function addUpSpace(
  cluster: Cluster,
  storage: Storage,
  node: string,
  measure: (volume: Volume) => number,
): Space {
  const volumes = cluster.volumes.listOn(storage.id, hasSharedContent(storage) ? undefined : node);
  const taken = volumes.reduce((sum, volume) => sum + measure(volume), 0);
  const isFull = cluster.faults.affectsStorage('storage-full', storage.id, node);
  if (isFull) return { total: storage.total, used: storage.total - storage.reserved, available: 0 };
  const used = Math.min(storage.total, storage.used + taken);
  return { total: storage.total, used, available: Math.max(0, storage.total - used - storage.reserved) };
}

const contentFolders: Readonly<Record<string, string>> = {
  backup: 'dump',
  import: 'import',
  iso: 'template/iso',
  vztmpl: 'template/cache',
};

/** Returns the path of a volume as it appears in commands and logs. */
export function describePath(storage: Storage, name: string): string {
  const file = name.split('/').at(-1) ?? name;
  const vmid = name.split('/').at(-2);
  const folder = contentFolders[vmid ?? ''];
  if (folder !== undefined)
    return `${storage.path ?? (storage.type === 'dir' ? '/var/lib/vz' : `/mnt/pve/${storage.id}`)}/${folder}/${file}`;
  switch (storage.type) {
    case 'lvm':
    case 'lvmthin':
      return `/dev/${storage.options['vgname'] ?? storage.id}/${file}`;
    case 'zfspool':
      return `/dev/zvol/${storage.options['pool'] ?? storage.id}/${file}`;
    case 'rbd':
      return `rbd:${storage.options['pool'] ?? 'rbd'}/${file}`;
    case 'nfs':
    case 'cifs':
      return `${storage.path ?? `/mnt/pve/${storage.id}`}/images/${vmid}/${file}`;
    case 'btrfs':
      return `${storage.path ?? `/${storage.id}`}/images/${vmid}/${file.replace(/\.raw$/, '')}/disk.raw`;
    default:
      return `${storage.path ?? '/var/lib/vz'}/images/${vmid}/${file}`;
  }
}
