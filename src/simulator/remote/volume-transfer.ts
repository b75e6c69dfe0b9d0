import { describeError } from '../../lib/hub-error.ts';
import type { Cluster, Storage } from '../engine/cluster.ts';
import type { Channel } from '../engine/transfers.ts';
import { describeVolume, inheritContents, type Volume } from '../engine/volumes.ts';
import { ApiError, ImageNotCreated, serverError, TunnelClosed, WorkerStopped } from '../errors.ts';
import { measureStream } from '../guests/image-transfer.ts';
import type { MigrationLog } from '../guests/migration-log.ts';
import { describePath, measureSpace } from '../storage/access.ts';
import { allocateVolume, freeVolume } from '../storage/allocation.ts';
import { describeChannels, measureData } from '../storage/copy.ts';
import { findKind } from '../storage/kinds.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import { writeToThinPool } from '../storage/thin-pool.ts';
import type { StorageType } from '../world/schema.ts';
import { requireIncomingStorage } from './import.ts';
import { describeCopied, describeTotals, Progress } from './progress.ts';
import { breakTransfer, type TunnelClient } from './tunnel-client.ts';

const pollIntervalMs = 1_000;

/** Sends a volume through the tunnel, waits for the import and returns the target volume. */
export async function sendVolume(
  call: StorageCall,
  transfer: VolumeTransfer,
  { connection, log }: { readonly connection: TunnelClient; readonly log: MigrationLog },
): Promise<Volume> {
  const { volume, from, limit } = transfer;
  const { vmid } = connection.tunnel.guest;
  const image = { type: from.type, format: volume.format };
  await connection.send('disk-import', describeImport(transfer, vmid), (target) => {
    checkImport(image, requireIncomingStorage(target, connection.tunnel.guest, transfer.to));
    target.worker.log('ready\n');
  });
  await connection.send('ticket', { path: `/run/qemu-server/${vmid}.storage` }, () => undefined);
  if (limit !== undefined)
    log.write(
      `using a bandwidth limit of ${limit} bytes per second for transferring '${describeVolume(volume)}'`,
    );
  connection.expect('query-disk-import');
  const imported = await receive(call, transfer, connection);
  for (const text of imported.lines) {
    await connection.send('query-disk-import', {}, ({ worker }) => worker.log(`disk-import: ${text}\n`));
    log.write(`disk-import: ${text}`);
    await call.worker.sleep(pollIntervalMs);
  }
  const { copy } = imported;
  await connection.send('query-disk-import', {}, ({ worker }) => {
    if (copy) acknowledge(connection, copy, worker);
  });
  if (copy) return copy;
  log.fail('unknown query-disk-import result: error');
  throw serverError('disk import failed - see log above');
}

interface Imported {
  /** The volume created on the target, or undefined if the import failed. */
  readonly copy: Volume | undefined;
  /** The output of the import process. */
  readonly lines: readonly string[];
}

/** Imports a volume on the target. On a storage error, the incomplete volume is deleted. */
async function receive(
  call: StorageCall,
  transfer: VolumeTransfer,
  connection: TunnelClient,
): Promise<Imported> {
  const target = connection.tunnel.requireOpen();
  const lines: string[] = [];
  const importing = { ...target, worker: { ...target.worker, log: (text: string) => void lines.push(text) } };
  const { volume, to } = transfer;
  const { vmid } = connection.tunnel.guest;
  const storage = target.cluster.requireStorage(to);
  const name = renameVolume(volume, storage.type, vmid);
  let copy: Volume | undefined;
  try {
    copy = await allocateVolume(importing, {
      storage: to,
      vmid,
      size: volume.size,
      format: volume.format,
      name,
    });
    const { bytes, seconds } = await sendStream(call, transfer, { connection, copy });
    inheritContents(copy, volume, measureData(call.cluster, volume));
    lines.push(...describeTotals(bytes, { seconds, block: 65_536, isPiecewise: true }));
    return { copy, lines };
  } catch (error) {
    if (error === target.worker.signal?.reason) throw new TunnelClosed();
    if (!(error instanceof ApiError)) throw error;
    if (error instanceof ImageNotCreated) lines.push(error.cleanupLine);
    if (copy) await freeVolume(importing, copy);
    return { copy: undefined, lines: [...lines, ...describeError(error).split('\n')] };
  }
}

function acknowledge(connection: TunnelClient, copy: Volume, worker: StorageCall['worker']): void {
  const { behaviour, storages } = connection.cluster;
  connection.tunnel.volumes.push(copy);
  worker.log(`disk-import: successfully imported '${describeVolume(copy)}'\n`);
  const type = storages.get(copy.storage)?.type ?? 'dir';
  if (behaviour.major >= 9 && findKind(type).layout === 'file')
    worker.log('file_size_info: detected call with legacy parameter order: $untrusted before $file_format');
}

export interface StreamResult {
  readonly bytes: number;
  readonly seconds: number;
}

/** Milliseconds before a stalled connection is dropped. */
const silenceLimit = 900_000;
/** The simulated duration of each step of a volume transfer, in milliseconds. */
const stepTime = 500;

/** Streams an image into the target volume `copy`, logging `dd` progress every second. */
async function sendStream(
  call: StorageCall,
  transfer: VolumeTransfer,
  { connection, copy }: { readonly connection: TunnelClient; readonly copy: Volume },
): Promise<StreamResult> {
  const { cluster, worker, node } = call;
  const target = connection.tunnel.requireOpen();
  const bytes = measureStream(cluster, transfer);
  const data = measureData(cluster, transfer.volume);
  const storage = target.cluster.requireStorage(copy.storage);
  const channels = [
    listChannels(cluster, node, transfer.from),
    listChannels(target.cluster, target.node, storage),
  ] as const;
  const done = [cluster.transfers.begin(channels[0]), target.cluster.transfers.begin(channels[1])];
  const started = cluster.clock.now();
  const countSeconds = (): number => (cluster.clock.now() - started) / 1000;
  const progress = new Progress(worker, cluster.behaviourOn(call.node).logsProgressInLines);
  let lastReported = 0;
  try {
    for (let sent = 0; sent < bytes;) {
      await waitForConnection(call, connection);
      const rates = [cluster.transfers.rate(channels[0]), target.cluster.transfers.rate(channels[1])];
      const rate = Math.min(...rates, transfer.limit ?? Number.POSITIVE_INFINITY);
      const step = Math.min(bytes - sent, (rate * stepTime) / 1000);
      await worker.sleep((step / rate) * 1000);
      sent += step;
      target.cluster.counts.receivedBytes += step;
      if (sent >= bytes / 2 && sent - step < bytes / 2) breakTransfer(call, connection, 'sending');
      const written = data * (sent / bytes);
      const isThin = await writeToThinPool({ ...target, worker }, copy, written);
      if (!isThin && written > measureSpace(target.cluster, storage, target.node).available)
        throw serverError(describeFull(storage, copy, { bytes: sent, seconds: countSeconds() }));
      const seconds = Math.floor(countSeconds());
      if (seconds <= lastReported || sent >= bytes) continue;
      progress.report(describeCopied(sent, seconds));
      lastReported = seconds;
    }
  } catch (error) {
    if (error instanceof WorkerStopped)
      progress.end(`${describeExport(transfer)} failed: interrupted by signal\n`);
    throw error;
  } finally {
    for (const end of done) end();
  }
  const total = { bytes, seconds: countSeconds() };
  for (const text of describeTotals(bytes, { ...total, block: 4096, isPiecewise: false })) worker.log(text);
  return total;
}

/** Waits for a network outage to end. Throws TunnelClosed if it lasts too long. */
async function waitForConnection({ worker }: StorageCall, connection: TunnelClient): Promise<void> {
  for (let silence = 0; connection.isCut; silence += stepTime) {
    if (silence > silenceLimit) throw new TunnelClosed();
    await worker.sleep(stepTime);
  }
  connection.tunnel.requireOpen();
}

/** Lists the network and storage resources whose bandwidth a volume transfer uses on a node. */
function listChannels(cluster: Cluster, node: string, storage: Storage): Channel[] {
  const { bandwidth } = cluster.requireNode(node);
  return [{ name: `network:${node}`, bandwidth }, ...describeChannels(node, storage, storage)];
}

/** Returns the output of `dd` on the target when the storage runs out of space. */
function describeFull(storage: Storage, copy: Volume, { bytes, seconds }: StreamResult): string {
  const path = describePath(storage, copy.name);
  return [
    `dd: error writing '${path}': No space left on device`,
    ...describeTotals(bytes, { seconds, block: 65_536, isPiecewise: true }),
    `command 'dd 'of=${path}' 'conv=sparse' 'bs=64k'' failed: exit code 1`,
  ].join('\n');
}

export interface VolumeTransfer {
  readonly volume: Volume;
  readonly from: Storage;
  /** The target storage ID. */
  readonly to: string;
  /** The bandwidth limit in bytes per second, or undefined if unlimited. */
  readonly limit: number | undefined;
}

/** Builds the parameters of the `disk-import` tunnel command. */
function describeImport({ volume, from, to }: VolumeTransfer, vmid: number): Record<string, unknown> {
  const format = findExportFormat({ type: from.type, format: volume.format });
  return {
    format: volume.format,
    storage: to,
    migration_snapshot: format === 'zfs' ? 1 : 0,
    with_snapshots: withSnapshots(format),
    allow_rename: 1,
    export_formats: format,
    volname: renameVolume(volume, 'lvm', vmid),
  };
}

/** Formats the export command as it appears in error messages. */
function describeExport({ volume, from, limit }: VolumeTransfer): string {
  const format = findExportFormat({ type: from.type, format: volume.format });
  const command = `pvesm export ${describeVolume(volume)} ${format} - -with-snapshots ${withSnapshots(format)}`;
  return limit === undefined
    ? `command '${command}'`
    : `command 'set -o pipefail && ${command} | /usr/bin/cstream -t ${limit}'`;
}

/** Returns the `with-snapshots` flag, which is set for every format that supports snapshots. */
function withSnapshots(format: string): 0 | 1 {
  return /^(?:zfs|qcow2|vmdk)/.test(format) ? 1 : 0;
}

interface Image {
  readonly type: StorageType;
  readonly format: string;
}

/** Returns the export stream format, such as `qcow2+size`, `raw+size`, `tar+size` or `zfs`. */
function findExportFormat({ type, format }: Image): string {
  if (type === 'zfspool') return 'zfs';
  return `${format === 'subvol' ? 'tar' : format}+size`;
}

/** Rejects an image that the target storage cannot import. Migration never converts formats. */
function checkImport(image: Image, to: { readonly id: string; readonly type: StorageType }): void {
  const { formats } = findKind(to.type);
  if (!formats.includes(image.format))
    throw serverError(`unsupported format '${image.format}' for storage type ${to.type}`);
  if ((image.type === 'zfspool') !== (to.type === 'zfspool'))
    throw serverError(`no matching import/export format found for storage '${to.id}'`);
}

/** Adapts a volume name to the new VMID and the target storage's naming scheme. */
function renameVolume({ name, format, vmid: owner }: Volume, to: StorageType, vmid: number): string {
  const file = (name.split('/').at(-1) ?? name).replaceAll(`-${owner}-`, `-${vmid}-`);
  const stem = file.endsWith(`.${format}`) ? file.slice(0, -format.length - 1) : file;
  return findKind(to).layout === 'file' ? `${vmid}/${stem}.${format}` : stem;
}
