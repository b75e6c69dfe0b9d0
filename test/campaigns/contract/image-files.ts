/** Stand-ins for the files and the web server of the image recordings, which do not contain file contents. */
import { hash } from 'node:crypto';
import { HubError } from '../../../src/lib/hub-error.ts';
import { checksumAlgorithms, createSimulatedImage } from '../../../src/simulator/images.ts';
import type { Download } from '../../../src/simulator/web.ts';
import { encodeUpload } from '../../simulator/support.ts';
import type { RecordedRequest } from './line-formats.ts';

const MEBI = 1024 ** 2;
const small = createSimulatedImage({ name: 'small', virtualBytes: 64 * MEBI, behavior: 'hangs' });
const other = createSimulatedImage({ name: 'other', virtualBytes: 32 * MEBI, behavior: 'hangs' });

/** The recorded size of each file. A file without a stand-in contains its own name. */
const FILES: Readonly<Record<string, readonly [size: number, standIn?: Buffer]>> = {
  'small.qcow2': [1_376_256, small],
  'ubuntu-cloudimg.img': [1_376_256, small],
  'small.qcow2.gz': [1_049_702],
  'small.qcow2.zst': [1_048_893],
  'small.qcow2.bz2': [1_053_840],
  'small.qcow2.xz': [1_049_840],
  'small.raw': [64 * MEBI],
  'small.vmdk': [1_122_304],
  'truncated.qcow2': [700_000, small.subarray(0, -1)],
  'other.qcow2': [196_616, other],
  // These bytes are in the qcow2 header's backing file offset and incompatible features.
  'backing.qcow2': [196_616, Buffer.from(other).fill(1, 15, 16)],
  'datafile.qcow2': [196_616, Buffer.from(other).fill(4, 79, 80)],
  'appliance.ova': [1_126_400, Buffer.from('ustar'.padStart(262))],
  'debian-12.qcow2': [452_788_224, createSimulatedImage({ name: 'debian-12', virtualBytes: 1024 * MEBI })],
  'seed.iso': [376_832, Buffer.from('cidata power_state')],
  'seed-failing.iso': [376_832, Buffer.from('cidata power_state no-such-package')],
  'seed-unconditional.iso': [376_832, Buffer.from('cidata power_state unconditional')],
  'rootfs.tar': [788_480],
  'rootfs.tar.xz': [405_780],
  'rootfs.tar.zst': [482_993],
  'page.html': [21],
  'user-data.yaml': [158],
};

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  gz: 'application/gzip',
  zst: 'application/zstd',
  bz2: 'application/x-bzip2',
  xz: 'application/x-xz',
  tar: 'application/x-tar',
  html: 'text/html',
};

/** The starts of the recorded SHA-256 checksums that are also sent with other files, to provoke a mismatch. */
const CHECKSUM_OWNERS: Readonly<Record<string, string>> = {
  '769ae4d4': 'small.qcow2',
  e1fdb1fb: 'other.qcow2',
};

/** Answers like the recorded web server `images.test`, without using the network. */
export const serveRecordedFiles: Download = async (url, { method, verifyCertificates }) => {
  const { hostname, port, protocol, pathname, password } = new URL(url);
  if (hostname !== 'images.test') throw new HubError('ENOTFOUND', `${hostname} is unknown.`);
  if (port === '19081') throw new HubError('ECONNREFUSED', `Port ${port} is closed.`);
  if (protocol === 'https:' && verifyCertificates)
    throw new HubError('DEPTH_ZERO_SELF_SIGNED_CERT', 'The certificate is self-signed.');
  const body = new Uint8Array();
  if (pathname === '/latest') return { status: 302, location: '/small.qcow2', body };
  if (pathname.startsWith('/private/') && password === '') return { status: 401, body };
  if (pathname.startsWith('/nohead/') && method === 'HEAD') return { status: 405, body };
  const name = readFileName(url);
  const size = FILES[name]?.[0];
  if (size === undefined) return { status: 404, reason: 'File not found', body };
  const type = CONTENT_TYPES[name.split('.').at(-1) ?? ''] ?? 'application/octet-stream';
  return {
    status: 200,
    size,
    body: readStandIn(name),
    contentType: pathname.startsWith('/slow/') ? undefined : type,
  };
};

/** Returns the headers and body to send, with the stand-ins and their checksums in place of the recorded files. */
export function useStandIns({ headers, body, multipart, chunked }: RecordedRequest): {
  readonly headers: RecordedRequest['headers'];
  readonly body: string | Uint8Array | undefined;
} {
  if (multipart === undefined) {
    const name = readFileName(new URLSearchParams(body ?? '').get('url') ?? '');
    return { headers, body: body?.replace(/(?<=(?:^|&)checksum=)\w+/, (sum) => replaceChecksum(sum, name)) };
  }
  const file = multipart.find((part) => 'fixture' in part)?.fixture ?? '';
  const upload = encodeUpload(
    multipart.map((part) => {
      if ('fixture' in part) return { ...part, value: readStandIn(part.fixture) };
      return part.name === 'checksum' ? { ...part, value: replaceChecksum(part.value, file) } : part;
    }),
  );
  const encoding: RecordedRequest['headers'] = chunked ? { 'Transfer-Encoding': 'chunked' } : {};
  return { headers: { ...headers, ...encoding, 'Content-Type': upload.contentType }, body: upload.body };
}

/** Maps a checksum to that of a stand-in. It belongs to `file`, unless it has another owner or is a dummy such as 000…. */
function replaceChecksum(recorded: string, file: string): string {
  if (/^(.)\1*$/.test(recorded)) return recorded;
  const bytes = readStandIn(CHECKSUM_OWNERS[recorded.slice(0, 8).toLowerCase()] ?? file);
  const checksums = checksumAlgorithms.map((algorithm) => hash(algorithm, bytes));
  const checksum = checksums.find(({ length }) => length === recorded.length) ?? recorded;
  return /[A-F]/.test(recorded) ? checksum.toUpperCase() : checksum;
}

function readFileName(url: string): string {
  return url.endsWith('/latest') ? 'small.qcow2' : (url.split('/').at(-1) ?? '');
}

function readStandIn(name: string): Buffer {
  return FILES[name]?.[1] ?? Buffer.from(name);
}
