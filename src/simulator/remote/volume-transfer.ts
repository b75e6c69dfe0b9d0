import { describeError } from '../../lib/hub-error.ts';
import type { Cluster, Storage } from '../engine/cluster.ts';
import type { Channel } from '../engine/transfers.ts';
import { describeVolume, type Volume } from '../engine/volumes.ts';
import { ApiError, serverError, TunnelClosed, WorkerStopped } from '../errors.ts';
import { measureStream } from '../guests/image-transfer.ts';
import type { MigrationLog } from '../guests/migration-log.ts';
import { describePath, measureSpace } from '../storage/access.ts';
import { allocateVolume, freeVolume } from '../storage/allocation.ts';
import { describeChannels, measureData } from '../storage/copy.ts';
import { findKind } from '../storage/kinds.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import type { StorageType } from '../world/schema.ts';
import { requireIncomingStorage } from './import.ts';
import { describeCopied, describeTotals, Progress } from './progress.ts';
import { breakTransfer, type TunnelClient } from './tunnel-client.ts';

/** Milliseconds between two questions about an import. */
const pollIntervalMs = 1_000;

/** Sends one volume through the tunnel, waits until it is there, and gives what it is called then. */
export async function sendVolume(
  call: StorageCall,
  parcel: VolumeTransfer,
  { line, log }: { readonly line: TunnelClient; readonly log: MigrationLog },
): Promise<Volume> {
  const { volume, from, limit } = parcel;
  const { vmid } = line.tunnel.guest;
  const image = { type: from.type, format: volume.format };
  await line.send('disk-import', describeImport(parcel, vmid), (target) => {
    checkImport(image, requireIncomingStorage(target, line.tunnel.guest, parcel.to));
    target.worker.log('ready\n');
  });
  await line.send('ticket', { path: `/run/qemu-server/${vmid}.storage` }, () => undefined);
  if (limit !== undefined)
    log.write(
      `using a bandwidth limit of ${limit} bytes per second for transferring '${describeVolume(volume)}'`,
    );
  line.expect('query-disk-import');
  const imported = await receive(call, parcel, line);
  for (const text of imported.lines) {
    await line.send('query-disk-import', {}, ({ worker }) => worker.log(`disk-import: ${text}\n`));
    log.write(`disk-import: ${text}`);
    await call.worker.sleep(pollIntervalMs);
  }
  const { copy } = imported;
  await line.send('query-disk-import', {}, ({ worker }) => {
    if (copy) acknowledge(line, copy, worker);
  });
  if (copy) return copy;
  log.fail('unknown query-disk-import result: error');
  throw serverError('disk import failed - see log above');
}

interface Imported {
  /** Undefined when it did not come in whole. */
  readonly copy: Volume | undefined;
  /** What the import tells, line by line. */
  readonly lines: readonly string[];
}

/** The stream, and what the other end makes of it. A volume that came in half is removed, unless its worker is dead. */
async function receive(call: StorageCall, parcel: VolumeTransfer, line: TunnelClient): Promise<Imported> {
  const target = line.tunnel.requireOpen();
  const lines: string[] = [];
  const importing = { ...target, worker: { ...target.worker, log: (text: string) => void lines.push(text) } };
  const { volume, to } = parcel;
  const { vmid } = line.tunnel.guest;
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
    const { bytes, seconds } = await sendStream(call, parcel, { line, copy });
    copy.data = measureData(call.cluster, volume);
    lines.push(...describeTotals(bytes, { seconds, block: 65_536, isPiecewise: true }));
    return { copy, lines };
  } catch (error) {
    if (error === target.worker.signal?.reason) throw new TunnelClosed();
    if (!(error instanceof ApiError)) throw error;
    if (copy) await freeVolume(importing, copy);
    return { copy: undefined, lines: [...lines, ...describeError(error).split('\n')] };
  }
}

function acknowledge(line: TunnelClient, copy: Volume, worker: StorageCall['worker']): void {
  const { behaviour, storages } = line.cluster;
  line.tunnel.volumes.push(copy);
  worker.log(`disk-import: successfully imported '${describeVolume(copy)}'\n`);
  const type = storages.get(copy.storage)?.type ?? 'dir';
  if (behaviour.major >= 9 && findKind(type).layout === 'file')
    worker.log('file_size_info: detected call with legacy parameter order: $untrusted before $file_format');
}

/** What passed, and how long it took. */
export interface StreamResult {
  readonly bytes: number;
  readonly seconds: number;
}

/** Milliseconds that a connection survives without a byte getting through. */
const silenceLimit = 900_000;
/** Milliseconds that move at once. */
const stepTime = 500;

/** Sends an image, which `copy` becomes over there, and tells every second how far it is, as `dd` does. */
async function sendStream(
  call: StorageCall,
  parcel: VolumeTransfer,
  { line, copy }: { readonly line: TunnelClient; readonly copy: Volume },
): Promise<StreamResult> {
  const { cluster, worker, node } = call;
  const target = line.tunnel.requireOpen();
  const bytes = measureStream(cluster, parcel);
  const data = measureData(cluster, parcel.volume);
  const storage = target.cluster.requireStorage(copy.storage);
  const lanes = [
    listChannels(cluster, node, parcel.from),
    listChannels(target.cluster, target.node, storage),
  ] as const;
  const done = [cluster.transfers.begin(lanes[0]), target.cluster.transfers.begin(lanes[1])];
  const started = cluster.clock.now();
  const countSeconds = (): number => (cluster.clock.now() - started) / 1000;
  const progress = new Progress(worker, cluster.behaviour.logsProgressInLines);
  let told = 0;
  try {
    for (let sent = 0; sent < bytes;) {
      await waitForConnection(call, line);
      const rates = [cluster.transfers.rate(lanes[0]), target.cluster.transfers.rate(lanes[1])];
      const rate = Math.min(...rates, parcel.limit ?? Number.POSITIVE_INFINITY);
      const step = Math.min(bytes - sent, (rate * stepTime) / 1000);
      await worker.sleep((step / rate) * 1000);
      sent += step;
      target.cluster.counts.receivedBytes += step;
      if (sent >= bytes / 2 && sent - step < bytes / 2) breakTransfer(call, line, 'sending');
      if ((data * sent) / bytes > measureSpace(target.cluster, storage, target.node).available)
        throw serverError(describeFull(storage, copy, { bytes: sent, seconds: countSeconds() }));
      const seconds = Math.floor(countSeconds());
      if (seconds <= told || sent >= bytes) continue;
      progress.report(describeCopied(sent, seconds));
      told = seconds;
    }
  } catch (error) {
    if (error instanceof WorkerStopped)
      progress.end(`${describeExport(parcel)} failed: interrupted by signal\n`);
    throw error;
  } finally {
    for (const end of done) end();
  }
  const total = { bytes, seconds: countSeconds() };
  for (const text of describeTotals(bytes, { ...total, block: 4096, isPiecewise: false })) worker.log(text);
  return total;
}

/** Waits while nothing gets through: a connection does not survive that for ever. */
async function waitForConnection({ worker }: StorageCall, line: TunnelClient): Promise<void> {
  for (let silence = 0; line.isCut; silence += stepTime) {
    if (silence > silenceLimit) throw new TunnelClosed();
    await worker.sleep(stepTime);
  }
  line.tunnel.requireOpen();
}

/** What a stream shares with other copies on one of its ends. */
function listChannels(cluster: Cluster, node: string, storage: Storage): Channel[] {
  const { bandwidth } = cluster.requireNode(node);
  return [{ name: `network:${node}`, bandwidth }, ...describeChannels(node, storage, storage)];
}

/** What the other end's `dd` says when nothing fits any more, and its command's end. */
function describeFull(storage: Storage, copy: Volume, { bytes, seconds }: StreamResult): string {
  const path = describePath(storage, copy.name);
  return [
    `dd: error writing '${path}': No space left on device`,
    ...describeTotals(bytes, { seconds, block: 65_536, isPiecewise: true }),
    `command 'dd 'of=${path}' 'conv=sparse' 'bs=64k'' failed: exit code 1`,
  ].join('\n');
}

/** A volume on its way to another cluster. */
export interface VolumeTransfer {
  readonly volume: Volume;
  readonly from: Storage;
  /** The storage over there. */
  readonly to: string;
  /** Bytes per second; undefined = as fast as it goes. */
  readonly limit: number | undefined;
}

/** What the other end is asked for when a volume is announced to it. */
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

/** The command that reads a volume for the way, as errors show it. */
function describeExport({ volume, from, limit }: VolumeTransfer): string {
  const format = findExportFormat({ type: from.type, format: volume.format });
  const command = `pvesm export ${describeVolume(volume)} ${format} - -with-snapshots ${withSnapshots(format)}`;
  return limit === undefined
    ? `command '${command}'`
    : `command 'set -o pipefail && ${command} | /usr/bin/cstream -t ${limit}'`;
}

/** A format that can hold snapshots is sent as one that has some. */
function withSnapshots(format: string): 0 | 1 {
  return /^(?:zfs|qcow2|vmdk)/.test(format) ? 1 : 0;
}

/** An image as it lies on its storage. */
interface Image {
  readonly type: StorageType;
  readonly format: string;
}

/** How an image is sent to another cluster: `qcow2+size`, `raw+size`, `tar+size`, `zfs`. */
function findExportFormat({ type, format }: Image): string {
  if (type === 'zfspool') return 'zfs';
  return `${format === 'subvol' ? 'tar' : format}+size`;
}

/** Refuses an image that a storage over there cannot take in: nothing is converted on the way. */
function checkImport(image: Image, to: { readonly id: string; readonly type: StorageType }): void {
  const { formats } = findKind(to.type);
  if (!formats.includes(image.format))
    throw serverError(`unsupported format '${image.format}' for storage type ${to.type}`);
  if ((image.type === 'zfspool') !== (to.type === 'zfspool'))
    throw serverError(`no matching import/export format found for storage '${to.id}'`);
}

/** The name that a volume keeps under its guest's new number, as the storage over there writes it. */
function renameVolume(
  {
    name,
    format,
    vmid: owner,
  }: { readonly name: string; readonly format: string; readonly vmid: number | undefined },
  to: StorageType,
  vmid: number,
): string {
  const file = (name.split('/').at(-1) ?? name).replaceAll(`-${owner}-`, `-${vmid}-`);
  const stem = file.endsWith(`.${format}`) ? file.slice(0, -format.length - 1) : file;
  return findKind(to).layout === 'file' ? `${vmid}/${stem}.${format}` : stem;
}
