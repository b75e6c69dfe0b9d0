import type { Cluster, Storage } from '../engine/cluster.ts';
import type { Worker } from '../engine/tasks.ts';
import type { Channel } from '../engine/transfers.ts';
import { inheritContents, type Volume } from '../engine/volumes.ts';
import { serverError, WorkerStopped } from '../errors.ts';
import { describePath, measureSpace, requireActive } from './access.ts';
import { describeMkfs, describeRsync } from './container-logs.ts';
import type { StorageCall } from './storage-lock.ts';
import { writeToThinPool } from './thin-pool.ts';

/** The parameters for copying an image into an existing volume. */
export interface ImageCopy {
  readonly source: Volume;
  readonly target: Volume;
  /** The bandwidth limit in bytes per second, or undefined if unlimited. */
  readonly limit: number | undefined;
  readonly snapshot?: string | undefined;
}

/** The chunk size of qemu-img in bytes. The first `headStart` chunks bypass the bandwidth limit. */
const chunkSize = 2 * 1024 ** 2;
const headStart = 8;

/**
 * Simulates `qemu-img convert` and logs its progress. The duration depends on the written data and the
 * storage bandwidth, which concurrent copies share equally. A bandwidth limit also counts zeroes: it applies
 * to at least half of the virtual size, as measured on Proxmox VE 8.4.
 */
export async function copyImage(call: StorageCall, copy: ImageCopy): Promise<void> {
  const { cluster, worker, node } = call;
  const [from, to] = [copy.source, copy.target].map((volume) => requireActive(cluster, volume.storage, node));
  if (!from || !to) return;
  const command = describeCommand({ copy, from, to });
  const data = measureData(cluster, copy.source);
  const failing = findCopyFault(call);
  if (failing) throw failCopy(worker, command, { at: 0, reason: failing.message });
  const free = measureSpace(cluster, to, node).available;
  const channels = describeChannels(node, from, to);
  const done = cluster.transfers.begin(channels);
  try {
    await copyChunks(call, { copy, data, free, channels });
  } catch (error) {
    const interruption = copy.source.content === 'import' ? 'received interrupt' : 'interrupted by signal';
    if (error instanceof WorkerStopped)
      throw serverError(`copy failed: command '${command}' failed: ${interruption}`);
    if (error instanceof DiskFull)
      throw failCopy(worker, command, { at: error.at, reason: 'No space left on device' });
    throw error;
  } finally {
    done();
  }
  cluster.transfers.count(node, { read: data, written: measureWrite(to, data) });
  inheritContents(copy.target, copy.source, data);
}

/** Copies an EFI disk instantly, without logging progress. */
export function copyFirmware(call: StorageCall, { source, target }: ImageCopy): void {
  const { cluster, worker, node } = call;
  const [from, to] = [source, target].map((volume) => requireActive(cluster, volume.storage, node));
  if (!from || !to) return;
  const failing = findCopyFault(call);
  if (failing) {
    const paths = `if=${describePath(from, source.name)} of=${describePath(to, target.name)}`;
    const formats = `-f ${source.format} -O ${target.format}`;
    const command = `qemu-img dd -n ${formats} bs=1048576 osize=${target.size} ${paths}`;
    worker.log(`qemu-img: error while writing output image: ${failing.message}`);
    throw serverError(`command '${command}' failed: exit code 1`);
  }
  inheritContents(target, source, measureData(cluster, source));
}

/** Returns the injected `copy-fails` fault for the node that runs the operation, if such a fault exists. */
export function findCopyFault({ cluster, node }: StorageCall) {
  return cluster.faults.find('copy-fails', (fault) => fault.node === undefined || fault.node === node);
}

/** Returns the bytes of data in a volume, including its base volumes. */
export function measureData(cluster: Cluster, volume: Volume): number {
  const parent = cluster.volumes.findParent(volume);
  return Math.min(
    volume.size,
    volume.data + (parent ? measureData(cluster, parent) : (volume.sharedData ?? 0)),
  );
}

/** Returns the bytes written to store `data` bytes. A thin pool zeroes each new block first. */
export function measureWrite({ type }: Storage, data: number): number {
  return type === 'lvmthin' ? 2 * data : data;
}

class DiskFull extends Error {
  readonly at: number;

  constructor(at: number) {
    super('No space left on device');
    this.at = at;
  }
}

interface ChunkCopy {
  readonly copy: ImageCopy;
  readonly data: number;
  readonly free: number;
  readonly channels: readonly Channel[];
}

async function copyChunks(call: StorageCall, { copy, data, free, channels }: ChunkCopy): Promise<void> {
  const { cluster, worker } = call;
  const started = cluster.clock.now();
  const { size } = copy.target;
  let lastPercent = 0;
  worker.log(describeProgress(size, 0));
  const step = Math.max(chunkSize, data / 100);
  for (let moved = 0; moved < data; moved += step) {
    const bytes = Math.min(step, data - moved);
    const isThin = await writeToThinPool(call, copy.target, moved + bytes);
    if (!isThin && moved + bytes > free) throw new DiskFull(moved);
    const isFree = copy.limit !== undefined && moved < headStart * chunkSize;
    const rate = Math.min(cluster.transfers.rate(channels), copy.limit ?? Number.POSITIVE_INFINITY);
    if (!isFree) await worker.sleep((bytes / rate) * 1000);
    const percent = ((moved + bytes) / data) * 100;
    if (percent >= 100 || percent - lastPercent < 1) continue;
    lastPercent = percent;
    worker.log(describeProgress(size, percent));
  }
  worker.log(describeProgress(size, 100));
  if (copy.limit === undefined) return;
  const due = started + (Math.max(data, size / 2) / copy.limit) * 1000;
  await worker.sleep(Math.max(0, due - cluster.clock.now()));
}

/** Lists the resources whose bandwidth is used by a copy between two storages on a node. */
export function describeChannels(node: string, from: Storage, to: Storage): Channel[] {
  const describe = (storage: Storage): Channel => ({
    name: `storage:${storage.shared ? '' : node}:${storage.id}`,
    bandwidth: storage.bandwidth,
  });
  return from.id === to.id ? [describe(from)] : [describe(from), describe(to)];
}

/** Formats a progress line: `transferred 1.2 GiB of 10.0 GiB (12.00%)`. */
export function describeProgress(size: number, percent: number): string {
  const moved = Math.trunc((size * percent) / 100);
  return `transferred ${renderBytes(moved)} of ${renderBytes(size)} (${percent.toFixed(2)}%)`;
}

/** Writes progress lines to the task log for a copy of `size` bytes that takes no simulated time. */
export function logCopied(worker: Worker, size: number): void {
  for (const percent of [0, 100, 100]) worker.log(describeProgress(size, percent));
}

/** Formats a size such as `20.5 MiB`. */
function renderBytes(bytes: number): string {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
  let value = bytes;
  let unit = 0;
  while (value >= 1024 && unit < units.length - 1) {
    value /= 1024;
    unit += 1;
  }
  return `${value.toFixed(1)} ${units[unit]}`;
}

function describeCommand({ copy, from, to }: { copy: ImageCopy; from: Storage; to: Storage }): string {
  const limit = copy.limit === undefined ? '' : ` -r ${Math.round(copy.limit / 1024)}K`;
  const snapshot = copy.snapshot === undefined ? '' : ` -l snapshot.name=${copy.snapshot}`;
  const zeroed = to.type === 'lvm' || copy.source.content === 'import' ? '' : 'zeroinit:';
  const paths = `${describePath(from, copy.source.name)} ${zeroed}${describePath(to, copy.target.name)}`;
  return `/usr/bin/qemu-img convert -p -n${limit}${snapshot} -f ${copy.source.format} -O ${copy.target.format} ${paths}`;
}

function failCopy(worker: Worker, command: string, { at, reason }: { at: number; reason: string }): Error {
  worker.log(`qemu-img: error while writing at byte ${Math.floor(at)}: ${reason}`);
  return serverError(`copy failed: command '${command}' failed: exit code 1`);
}

const treeCopySteps = 50;

/** Simulates copying a container volume with rsync. Concurrent copies share the storage bandwidth. */
export async function copyTree(call: StorageCall, { source, target, limit }: ImageCopy): Promise<void> {
  const { cluster, worker, node } = call;
  const from = requireActive(cluster, source.storage, node);
  const to = requireActive(cluster, target.storage, node);
  if (target.format === 'raw') for (const line of describeMkfs(target)) worker.log(line);
  const data = measureData(cluster, source);
  const failing = findCopyFault(call);
  if (failing || (to.type !== 'lvmthin' && measureSpace(cluster, to, node).available < data)) {
    throw serverError(`rsync failed: ${failing?.message ?? 'No space left on device'}`);
  }
  const channels = describeChannels(node, from, to);
  const done = cluster.transfers.begin(channels);
  try {
    for (let step = 0; step < (data > 0 ? treeCopySteps : 0); step += 1) {
      const rate = Math.min(cluster.transfers.rate(channels), limit ?? Number.POSITIVE_INFINITY);
      await worker.sleep((data / treeCopySteps / rate) * 1000);
      await writeToThinPool(call, target, (data * (step + 1)) / treeCopySteps);
    }
  } finally {
    done();
  }
  cluster.transfers.count(node, { read: data, written: measureWrite(to, data) });
  inheritContents(target, source, data);
  for (const line of describeRsync(data)) worker.log(line);
}
