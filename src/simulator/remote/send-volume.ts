import { describeError } from '../../lib/hub-error.ts';
import { describeVolume, type Volume } from '../engine/volumes.ts';
import { ApiError, refuse, TunnelClosed } from '../errors.ts';
import type { MigrationLog } from '../guests/migration-log.ts';
import { allocateVolume, freeVolume } from '../storage/allocate.ts';
import { measureData } from '../storage/copy-image.ts';
import { findKind } from '../storage/kinds.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import { describeTotals } from './dd.ts';
import { requireIncomingStorage } from './incoming-storage.ts';
import type { Line } from './line.ts';
import { describeImport, type Parcel } from './parcel.ts';
import { sendStream } from './send-stream.ts';
import { checkImport, renameVolume } from './transfer-format.ts';

/** Milliseconds between two questions about an import. */
const askPause = 1_000;

/** Sends one volume through the tunnel, waits until it is there, and gives what it is called then. */
export async function sendVolume(
  call: StorageCall,
  parcel: Parcel,
  { line, log }: { readonly line: Line; readonly log: MigrationLog },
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
    await call.worker.sleep(askPause);
  }
  const { copy } = imported;
  await line.send('query-disk-import', {}, ({ worker }) => {
    if (copy) acknowledge(line, copy, worker);
  });
  if (copy) return copy;
  log.fail('unknown query-disk-import result: error');
  throw refuse('disk import failed - see log above');
}

interface Imported {
  /** Undefined when it did not come in whole. */
  readonly copy: Volume | undefined;
  /** What the import tells, line by line. */
  readonly lines: readonly string[];
}

/** The stream, and what the other end makes of it. A volume that came in half is removed, unless its worker is dead. */
async function receive(call: StorageCall, parcel: Parcel, line: Line): Promise<Imported> {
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

function acknowledge(line: Line, copy: Volume, worker: StorageCall['worker']): void {
  const { behaviour, storages } = line.cluster;
  line.tunnel.volumes.push(copy);
  worker.log(`disk-import: successfully imported '${describeVolume(copy)}'\n`);
  const type = storages.get(copy.storage)?.type ?? 'dir';
  if (behaviour.major >= 9 && findKind(type).layout === 'file')
    worker.log('file_size_info: detected call with legacy parameter order: $untrusted before $file_format');
}
