/** The output of the tools that copy a container's volume. Only the sizes are simulated. */
import type { Volume } from '../engine/volumes.ts';

/** Returns the lines that `mkfs.ext4` logs for a new volume. */
export function describeMkfs({ size, createdAt }: Volume): string[] {
  return [
    `Creating filesystem with ${Math.floor(size / 4096)} 4k blocks and ${Math.floor(size / 16_384)} inodes`,
    `Filesystem UUID: 00000000-0000-4000-8000-${String(createdAt).padStart(12, '0')}`,
    'Superblock backups stored on blocks: ',
    '\t32768, 98304',
  ];
}

/** Returns the lines that the extraction of an archive logs. */
export function describeTar(path: string, bytes: number): string[] {
  return [
    `extracting archive '${path}'`,
    `Total bytes read: ${bytes} (${Math.ceil(bytes / 1024)}KiB, 10MiB/s)`,
  ];
}

/** Returns the statistics that `rsync` logs after copying this many bytes. */
export function describeRsync(bytes: number): string[] {
  const files = bytes === 0 ? 0 : 800;
  const regular = files === 0 ? '' : `reg: ${files}, `;
  return [
    '',
    `Number of files: ${files + 100} (${regular}dir: 100)`,
    `Number of created files: ${files + 98} (${regular}dir: 98)`,
    'Number of deleted files: 0',
    `Number of regular files transferred: ${files}`,
    `Total file size: ${bytes} bytes`,
    `Total transferred file size: ${bytes} bytes`,
    `Literal data: ${bytes} bytes`,
    'Matched data: 0 bytes',
    'File list size: 0',
    'File list generation time: 0.001 seconds',
    'File list transfer time: 0.000 seconds',
    `Total bytes sent: ${bytes}`,
    'Total bytes received: 50',
    '',
    `sent ${bytes} bytes  received 50 bytes  ${bytes}.00 bytes/sec`,
    `total size is ${bytes}  speedup is 1.00`,
  ];
}
