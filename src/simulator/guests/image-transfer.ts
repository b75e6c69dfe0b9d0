import type { Cluster } from '../engine/cluster.ts';
import type { Volume } from '../engine/volumes.ts';
import { describeCopied } from '../remote/progress.ts';
import { measureData, measureWrite } from '../storage/copy.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import { writeToThinPool } from '../storage/thin-pool.ts';
import type { ImageTransfer, LocalVolume } from './migration-volumes.ts';
import { openZfsStream } from './zfs-stream.ts';

/** Returns the milliseconds between progress messages. Longer transfers report less often. */
function getProgressInterval(elapsed: number): number {
  if (elapsed < 60_000) return 3_000;
  return elapsed < 600_000 ? 10_000 : 30_000;
}

/** Sends an image to another node, sharing bandwidth with other transfers and logging progress. */
export async function sendImage(
  { cluster, worker, node }: StorageCall,
  { local, copy, target, log }: ImageTransfer,
): Promise<void> {
  const { from, to } = local;
  const bytes = measureStream(cluster, local);
  const data = measureData(cluster, local.volume);
  const network = Math.min(cluster.requireNode(node).bandwidth, cluster.requireNode(target).bandwidth);
  const channels = [
    { name: `network:${node}`, bandwidth: network },
    { name: `network:${target}`, bandwidth: network },
    { name: `storage:${node}:${from.id}`, bandwidth: from.bandwidth },
    { name: `storage:${target}:${to.id}`, bandwidth: to.bandwidth },
  ];
  const stream =
    from.type === 'zfspool'
      ? openZfsStream({ cluster, worker, node }, { local, copy, target, log }, bytes)
      : undefined;
  const done = cluster.transfers.begin(channels);
  const started = cluster.clock.now();
  try {
    for (let sent = 0, lastReported = started; sent < bytes;) {
      const rate = cluster.transfers.rate(channels);
      const step = Math.min(bytes - sent, rate * 0.5);
      await worker.sleep((step / rate) * 1000);
      sent += step;
      await writeToThinPool({ cluster, worker, node: target }, copy, data * (sent / bytes));
      const now = cluster.clock.now();
      stream?.receive(sent, now - started);
      if (stream || sent >= bytes || now - lastReported < getProgressInterval(now - started)) continue;
      lastReported = now;
      log.write(describeCopied(sent, (lastReported - started) / 1000));
    }
  } finally {
    done();
  }
  cluster.transfers.count(node, { read: data, sent: bytes });
  cluster.transfers.count(target, { written: measureWrite(to, data) });
  if (stream) stream.end();
  else log.writeTotals(bytes, cluster.clock.now() - started);
}

/** Returns the number of bytes to transfer: only the written data for ZFS, otherwise the whole image. */
export function measureStream(
  cluster: Cluster,
  { volume, from }: Pick<LocalVolume, 'volume' | 'from'>,
): number {
  if (from.type === 'zfspool') return measureData(cluster, volume);
  return volume.format === 'qcow2' ? measureQcow2(volume) : volume.size;
}

const clusterSize = 64 * 1024;
/** The number of 8-byte table entries that fit in one qcow2 cluster. */
const entriesOfTable = clusterSize / 8;
const countsOfBlock = clusterSize / 2;

/** Computes the size of a qcow2 file created with `preallocation=metadata`. */
function measureQcow2({ size }: Volume): number {
  const data = Math.ceil(size / clusterSize);
  const tables = Math.ceil(data / entriesOfTable);
  const topTable = Math.ceil(tables / entriesOfTable);
  const counts = Math.ceil((data + tables + topTable) / countsOfBlock);
  // Add one cluster each for the header and the refcount table.
  return (data + tables + topTable + counts + 2) * clusterSize;
}
