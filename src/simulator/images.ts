/** Creates and recognizes the disk images and cloud-init seeds that the simulator can boot. */
import { hash } from 'node:crypto';
import { bootBehaviorSchema, type WorldVolume } from './world/schema.ts';

export const checksumAlgorithms = ['md5', 'sha1', 'sha224', 'sha256', 'sha384', 'sha512'] as const;

/** The qcow2 header and its field offsets. See docs/interop/qcow2.rst in the QEMU sources. */
const qcow2 = { magic: 'QFI\xfb', version: 4, backingFile: 8, size: 24, features: 72, length: 104 } as const;
const externalDataFile = 4n;
const defaultVirtualBytes = 2 * 1024 ** 3;

export interface SimulatedImageOptions {
  /** The content label, which the simulator's state shows as `image` on each disk that holds the image. */
  readonly name: string;
  /** The size of the imported disk. Defaults to 2 GiB. */
  readonly virtualBytes?: number;
  /** What the guest does when it starts with a seed. Only `boots`, the default, powers off. */
  readonly behavior?: NonNullable<WorldVolume['system']>['behavior'];
}

/** Creates a small file that the simulator treats as a qcow2 image. Equal options produce equal bytes. */
export function createSimulatedImage(options: SimulatedImageOptions): Buffer {
  const { name, virtualBytes = defaultVirtualBytes, behavior = 'boots' } = options;
  const header = Buffer.alloc(qcow2.length);
  header.write(qcow2.magic, 'latin1');
  header.writeUInt32BE(3, qcow2.version);
  header.writeBigUInt64BE(BigInt(virtualBytes), qcow2.size);
  return Buffer.concat([header, Buffer.from(`simulated-image ${behavior} ${name}\n`)]);
}

/** Returns the error of Proxmox's check for untrusted images, or undefined if the file is acceptable. */
export function explainInvalidImage(bytes: Buffer, format: string, path: string): string | undefined {
  if (format === 'qcow2' && !isQcow2(bytes))
    return `qemu-img: Could not open '${path}': Image is not in qcow2 format`;
  if (format === 'ova' && bytes.toString('latin1', 257, 262) !== 'ustar')
    return `command 'tar -t -f ${path}' failed: exit code 2`;
  if (format !== 'qcow2' && format !== 'iso') return undefined;
  if (readField(bytes, qcow2.backingFile)) return `backing file not allowed for untrusted image '${path}'!`;
  const hasDataFile = (readField(bytes, qcow2.features) ?? 0n) & externalDataFile;
  return hasDataFile ? `${path}: 'data-file' references are not allowed!` : undefined;
}

/** Derives what the simulator remembers about a stored file. As in Proxmox, the extension sets `format`. */
export function inspectFile(bytes: Buffer, format: string): Pick<WorldVolume, 'image' | 'system' | 'file'> {
  const checksums = Object.fromEntries(checksumAlgorithms.map((name) => [name, hash(name, bytes)]));
  const [, behavior, name] =
    /^simulated-image (\S+) (.*)\n/.exec(bytes.toString('utf8', qcow2.length, 4096)) ?? [];
  const image = name ?? `sha256:${checksums['sha256']}`;
  if (format === 'iso') return { image, file: { checksums, seed: readSeed(bytes) } };
  const system = { behavior: bootBehaviorSchema.catch('boots').parse(behavior) };
  if (format === 'raw') {
    const hasBootSector = bytes[510] === 0x55 && bytes[511] === 0xaa;
    return { image, file: { checksums }, ...(hasBootSector ? { system } : {}) };
  }
  const virtualSize = Number(readField(bytes, qcow2.size) ?? 0) || defaultVirtualBytes;
  return { image, system, file: { checksums, virtualSize } };
}

function readSeed(bytes: Buffer): NonNullable<WorldVolume['file']>['seed'] {
  if (!bytes.includes('cidata') && !bytes.includes('CIDATA')) return undefined;
  if (!bytes.includes('power_state') || bytes.includes('no-such-package')) return 'keeps-running';
  const startsAgent = /(start|--now)[\s",-]+qemu-guest-agent|qemu-guest-agent\S*[\s",-]+--now/;
  return startsAgent.test(bytes.toString('latin1')) ? 'needs-agent' : 'powers-off';
}

function isQcow2(bytes: Buffer): boolean {
  return bytes.toString('latin1', 0, 4) === qcow2.magic;
}

/** Reads a 64-bit field. Returns undefined if the file has no complete qcow2 header. */
function readField(bytes: Buffer, offset: number): bigint | undefined {
  const isComplete = isQcow2(bytes) && bytes.length >= qcow2.length && bytes.readUInt32BE(qcow2.version) <= 3;
  return isComplete ? bytes.readBigUInt64BE(offset) : undefined;
}
