/** The `download` and `imgcopy` tasks, which store ISO images, container archives and disk images. */
import { hash } from 'node:crypto';
import type { Storage } from '../engine/cluster.ts';
import { serverError, WorkerStopped } from '../errors.ts';
import { explainInvalidImage, inspectFile } from '../images.ts';
import { type Download, type Hop, readPort, visit } from '../web.ts';
import { describePath, measureSpace, requireActive } from './access.ts';
import { hasSharedContent } from './kinds.ts';
import type { StorageCall } from './storage-lock.ts';

/** The file that a task writes. */
export interface FileTarget {
  readonly storage: Storage;
  readonly content: string;
  /** The volume name, such as `import/debian.qcow2`. */
  readonly name: string;
  readonly format: string;
  readonly checksum: { readonly algorithm: string; readonly expected: string } | undefined;
}

export interface FileSource {
  readonly download: Download;
  readonly url: string;
  readonly verifyCertificates: boolean;
  readonly compression: string | undefined;
}

/** The minimum durations in milliseconds, so that even the transfer of a tiny file can be interrupted. */
const downloadTime = 2000;
const uploadTime = 300;

/** Runs the `download` task. The file is listed only when it is complete and verified. */
export async function downloadFile(call: StorageCall, target: FileTarget, source: FileSource): Promise<void> {
  const { cluster, worker, node } = call;
  const { url, compression } = source;
  const path = describePath(target.storage, target.name);
  if (compression !== undefined && target.content !== 'iso')
    throw serverError(`decompression not supported for ${target.content}`);
  if (compression !== undefined && !['gz', 'lzo', 'zst', 'bz2'].includes(compression))
    throw serverError('no decompression method found');
  worker.log(`downloading ${url} to ${path}`);
  const existing = cluster.volumes.find(target.storage.id, target.name, node);
  if (existing) {
    if (!target.checksum) throw serverError(`refusing to override existing file '${path}'`);
    worker.log('calculating checksum of existing file...');
    const { algorithm, expected } = target.checksum;
    requireChecksum(existing.file?.checksums[algorithm] ?? hash(algorithm, path), expected, ', aborting');
    worker.amend('OK, got correct file already, no need to download');
    return;
  }
  const pid = cluster.nextPid(node);
  const temporary = `${path}.tmp_dwnl.${pid}`;
  const { bytes, size } = await runWget(call, target.storage, { ...source, temporary }).catch(
    (error: unknown) => {
      throw error instanceof WorkerStopped ? serverError('download failed: received interrupt') : error;
    },
  );
  verifyChecksum(call, target, bytes);
  // Decompression is only logged, so the stored file keeps the downloaded bytes.
  if (compression !== undefined) worker.log(`decompressing ${temporary} to ${path}.tmp_dcom.${pid}`);
  const issue = explainInvalidImage(bytes, target.format, temporary);
  if (issue?.startsWith('qemu-img'))
    worker.log(`command '/usr/bin/qemu-img info '--output=json' ${temporary} -f qcow2' failed: exit code 1`);
  if (issue?.startsWith(`command 'tar`))
    worker.log(
      'tar: This does not look like a tar archive\ntar: Exiting with failure status due to previous errors',
    );
  if (issue !== undefined) throw serverError(`failed to verify file: ${issue}`);
  storeFile(call, target, { bytes, size });
  worker.log(`download of '${url}' to '${path}' finished`);
}

/** Runs the `imgcopy` task, which overwrites an existing file. `call.node` is the node that stores the file. */
export async function uploadFile(call: StorageCall, target: FileTarget, bytes: Buffer): Promise<void> {
  const { cluster, worker, node } = call;
  const temporary = `/var/tmp/pveupload-${cluster.randomHex(32)}`;
  const path = describePath(target.storage, target.name);
  worker.log(`starting file import from: ${temporary}`);
  verifyChecksum(call, target, bytes);
  const issue = explainInvalidImage(bytes, target.format, temporary);
  if (issue !== undefined) throw serverError(issue);
  worker.log(`target node: ${node}\ntarget file: ${path}\nfile size is: ${bytes.length}`);
  worker.log(`command: cp -- ${temporary} ${path}`);
  await worker.sleep(uploadTime + (bytes.length / target.storage.bandwidth) * 1000);
  if (measureSpace(cluster, target.storage, node).available < bytes.length)
    throw serverError(`import failed: cp: error writing '${path}': No space left on device`);
  storeFile(call, target, { bytes, size: bytes.length });
  worker.log('finished file import successfully');
}

interface Received {
  readonly bytes: Buffer;
  readonly size: number;
}

function storeFile({ cluster, node }: StorageCall, target: FileTarget, { bytes, size }: Received): void {
  const { name, format, content } = target;
  const storage = target.storage.id;
  const shared = hasSharedContent(requireActive(cluster, storage, node));
  const place = { storage, node: shared ? undefined : node, name, vmid: undefined, parent: undefined };
  const details = { format, content, size, data: size, createdAt: cluster.nowSeconds() };
  cluster.volumes.add({ ...place, ...details, ...inspectFile(bytes, format) });
}

function verifyChecksum({ worker }: StorageCall, { checksum }: FileTarget, bytes: Buffer): void {
  if (!checksum) return;
  worker.log('calculating checksum...');
  requireChecksum(hash(checksum.algorithm, bytes), checksum.expected);
  worker.amend('OK, checksum verified');
}

function requireChecksum(actual: string, expected: string, suffix = ''): void {
  if (actual !== expected.toLowerCase())
    throw serverError(`checksum mismatch: got '${actual}' != expect '${expected}'${suffix}`);
}

/** Simulates wget. If it fails, Proxmox reports its last line as the error instead of logging that line. */
async function runWget(
  call: StorageCall,
  storage: Storage,
  { download, url, verifyCertificates, temporary }: FileSource & { readonly temporary: string },
): Promise<Received> {
  const { cluster, worker, node } = call;
  const { signal } = worker;
  const { redirects, last } = await visit(download, url, { method: 'GET', verifyCertificates, signal });
  for (const [index, hop] of redirects.entries()) logRequest(call, hop, index === 0);
  const { status, reason, size, body, contentType } = logRequest(call, last, redirects.length === 0);
  if (status === 401) throw serverError('download failed: Username/Password Authentication Failed.');
  if (status !== 200) {
    worker.log(`${formatTime(call)} ERROR ${status}: ${reason}.`);
    throw serverError('download failed: exit code 8');
  }
  worker.log(`Length: ${size}${describeLength(size)}${contentType ? ` [${contentType}]` : ''}`);
  worker.log(`Saving to: '${temporary}'`);
  const seconds = downloadTime / 1000 + size / storage.bandwidth;
  await worker.sleep(seconds * 1000);
  const { available } = measureSpace(cluster, storage, node);
  const rate = (size / 1024 ** 2 / seconds).toFixed(2);
  const percent = available < size ? Math.floor((available / size) * 100) : 100;
  worker.log(`     0K ........ ${percent}% ${rate}M=${seconds.toFixed(1)}s`);
  if (available < size) {
    const cause =
      cluster.behaviourOn(call.node).major < 9 ? 'No such file or directory' : 'No space left on device';
    throw serverError(`download failed: Cannot write to '${temporary}' (${cause}).`);
  }
  worker.log(`${formatTime(call)} (${rate} MB/s) - '${temporary}' saved [${size}/${size}]`);
  return { bytes: Buffer.from(body.buffer, body.byteOffset, body.length), size };
}

/** Logs one request as wget does and returns the response. Throws if the connection failed. */
function logRequest(
  call: StorageCall,
  { url, result }: Hop,
  isFirst: boolean,
): Exclude<Hop['result'], string> {
  const { worker } = call;
  const host = url.hostname;
  const resolving = `Resolving ${host} (${host})...`;
  const connecting = `Connecting to ${host} (${host})|192.0.2.1|:${readPort(url)}...`;
  worker.log(`--${formatTime(call)}--  ${url.href.replace(`:${url.password}@`, ':*password*@')}`);
  if (result === 'unknown-host') {
    worker.log(`${resolving} failed: Temporary failure in name resolution.`);
    throw serverError(`download failed: wget: unable to resolve host address '${host}'`);
  }
  if (isFirst) worker.log(`${resolving} 192.0.2.1`);
  if (result === 'refused') throw serverError(`download failed: ${connecting} failed: Connection refused.`);
  worker.log(`${connecting} connected.`);
  if (result === 'untrusted') {
    worker.log(`ERROR: The certificate of '${host}' is not trusted.`);
    throw serverError(`download failed: ERROR: The certificate of '${host}' doesn't have a known issuer.`);
  }
  worker.log(`HTTP request sent, awaiting response... ${result.status} ${result.reason}`);
  if (result.location !== undefined) worker.log(`Location: ${result.location} [following]`);
  return result;
}

function describeLength(size: number): string {
  const power = Math.min(3, Math.floor(Math.log2(size) / 10));
  const value = size / 1024 ** power;
  return power < 1 ? '' : ` (${value.toFixed(value < 10 ? 1 : 0)}${' KMG'[power]})`;
}

function formatTime({ cluster }: StorageCall): string {
  return new Date(cluster.clock.now()).toISOString().slice(0, 19).replace('T', ' ');
}
