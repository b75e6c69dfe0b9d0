import type { Cluster, Storage } from '../engine/cluster.ts';
import type { Volume } from '../engine/volumes.ts';
import { measureReportedSpace, measureSpace } from './access.ts';
import type { StorageCall } from './storage-lock.ts';

/** The kernel's `no_space_timeout`: how long writes to a full pool wait before they are discarded. */
const noSpaceTimeoutSeconds = 60;
/** The kernel's `dirty_expire_centisecs`: how long written data stays in the page cache. */
const flushIntervalMs = 30_000;

/**
 * Grows a volume on LVM-thin to `data` bytes. Writes are buffered, so the writer gets no error if the pool is
 * full: it stalls, and then the volume is damaged. The API shows the data only after the next flush, even if the
 * writer has been stopped by then. Returns false, without an effect, for other storage types.
 */
export async function writeToThinPool(
  { cluster, worker, node }: StorageCall,
  volume: Volume,
  data: number,
): Promise<boolean> {
  const storage = cluster.requireStorage(volume.storage);
  if (storage.type !== 'lvmthin') return false;
  const now = cluster.clock.now();
  if (now >= (volume.cache?.flushAt ?? 0))
    volume.cache = { flushed: volume.data, flushAt: now + flushIntervalMs };
  const wanted = Math.ceil(data);
  for (let waited = 0; ; waited += 1) {
    // A pool without metadata space is read-only, so nothing waits.
    const isReadOnly = cluster.faults.affectsStorage('metadata-full', storage.id, node);
    const available = isReadOnly ? 0 : measureSpace(cluster, storage, node).available;
    volume.data = Math.min(wanted, volume.data + available);
    if (volume.data === wanted) return true;
    volume.isDamaged ||= isReadOnly || waited >= noSpaceTimeoutSeconds;
    if (volume.isDamaged) return true;
    await worker.sleep(1000);
  }
}

/** Describes a storage's pool as an entry of `GET /nodes/{node}/disks/lvmthin`. */
export function describeThinPool(cluster: Cluster, storage: Storage, node: string): object {
  const { total, used } = measureReportedSpace(cluster, storage, node);
  const share = cluster.faults.affectsStorage('metadata-full', storage.id, node) ? 1 : 0.11;
  // lvmthin(7) allows 64 bytes for each chunk of 64 KiB, up to about 16 GiB.
  const minSize = (total < 1024 ** 3 ? 4 : 8) * 1024 ** 2;
  const metadataSize = Math.min(16 * 1024 ** 3, Math.max(minSize, Math.ceil(total / 1024)));
  return {
    vg: storage.options['vgname'] ?? storage.id,
    lv: storage.options['thinpool'] ?? 'data',
    lv_type: 't',
    lv_state: 'a',
    lv_size: total,
    used,
    metadata_size: metadataSize,
    metadata_used: Math.round(metadataSize * share),
    ctime: String(Math.floor(cluster.requireNode(node).bootedAt / 1000)),
  };
}
