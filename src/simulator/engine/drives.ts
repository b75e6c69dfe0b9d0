import { applyChanges } from './property-string.ts';

/** A parsed drive option, such as `local:9000/base-9000-disk-0.qcow2,size=1G`. */
export interface Drive {
  /** The configuration key, such as `scsi0` or `rootfs`. */
  readonly key: string;
  /** The drive's source: a volume ID (`<storage>:<name>`), a host path, `cdrom` or `none`. */
  readonly volume: string;
  readonly options: ReadonlyMap<string, string>;
}

export interface VolumeId {
  readonly storage: string;
  readonly name: string;
}

const driveKey = /^(?:(?:ide|sata|scsi|virtio)\d+|efidisk0|tpmstate0|rootfs|mp\d+)$/;
const unusedKey = /^unused\d+$/;

/**
 * Parses a volume ID such as `local:100/vm-100-disk-0.raw`. Returns undefined for `none`, `cdrom` and paths.
 */
export function parseVolumeId(text: string): VolumeId | undefined {
  const match = /^([A-Za-z][A-Za-z0-9._-]*[A-Za-z0-9]):(.+)$/.exec(text);
  return match?.[1] && match[2] ? { storage: match[1], name: match[2] } : undefined;
}

export function parseDrive(key: string, text: string): Drive {
  const [first = '', ...rest] = text.split(',').filter((part) => part !== '');
  const options = new Map(rest.map((part) => splitOption(part)));
  const volume = first.replace(/^(?:file|volume)=/, '');
  return { key, volume, options };
}

/** Formats a drive as Proxmox does: the volume, then the options sorted by name. */
export function formatDrive(drive: Drive): string {
  const options = [...drive.options].map(([key, value]) => `${key}=${value}`);
  return [drive.volume, ...options.toSorted()].join(',');
}

/** Copies a drive, changing its volume and options. Options set to undefined are removed. */
export function changeDrive(
  drive: Drive,
  volume: string,
  changes: Readonly<Record<string, string | undefined>> = {},
): Drive {
  return { key: drive.key, volume, options: applyChanges(new Map(drive.options), Object.entries(changes)) };
}

/** Lists drives in the lexicographic key order that Proxmox uses (scsi10 before scsi2). */
export function listDrives(config: ReadonlyMap<string, string>): Drive[] {
  return [...config]
    .filter(([key]) => isDriveKey(key))
    .map(([key, value]) => parseDrive(key, value))
    .toSorted((left, right) => (left.key < right.key ? -1 : 1));
}

/** The bootable bus types, in the order that Proxmox searches them for a boot device. */
const bootBusses = ['ide', 'scsi', 'virtio', 'sata'];

/** Lists bootable drives by bus, then numerically (scsi2 before scsi10). */
export function listBootDrives(config: ReadonlyMap<string, string>): Drive[] {
  return bootBusses.flatMap((bus) => {
    const pattern = new RegExp(`^${bus}(\\d+)$`);
    const number = (drive: Drive): number => Number(pattern.exec(drive.key)?.[1]);
    return listDrives(config)
      .filter((drive) => pattern.test(drive.key))
      .toSorted((left, right) => number(left) - number(right));
  });
}

/** Lists the devices of a `boot` option such as `order=scsi0;net0`. */
export function readBootOrder(boot: string): string[] {
  return /order=([^,]+)/.exec(boot)?.[1]?.split(';') ?? [];
}

/** Lists a guest's attached drives and its detached (`unusedN`) volumes. */
export function listConfigVolumes(config: ReadonlyMap<string, string>): Drive[] {
  const unused = [...config]
    .filter(([key]) => unusedKey.test(key))
    .map(([key, value]) => parseDrive(key, value));
  return [...listDrives(config), ...unused];
}

export function isDriveKey(key: string): boolean {
  return driveKey.test(key);
}

/** Returns whether the drive is a CD-ROM drive. Cloud-init drives count as CD-ROM drives. */
export function isCdrom(drive: Drive): boolean {
  return drive.options.get('media') === 'cdrom';
}

/** Returns whether the drive is a cloud-init drive. */
export function isCloudinit(drive: Drive): boolean {
  return isCdrom(drive) && /vm-\d+-cloudinit/.test(drive.volume);
}

function splitOption(part: string): [string, string] {
  const at = part.indexOf('=');
  return at < 0 ? [part, ''] : [part.slice(0, at), part.slice(at + 1)];
}

/** Size of the OVMF variable store in bytes, by `efitype`. */
const efiSizes = { '2m': 128 * 1024, '4m': 528 * 1024 } as const;
const tpmSize = 4 * 1024 ** 2;

/** Returns the size of an EFI or TPM state disk in bytes, or undefined for other drives. */
export function findFixedSize(drive: Drive): number | undefined {
  if (isTpmState(drive)) return tpmSize;
  if (!isEfiDisk(drive)) return undefined;
  return drive.options.get('efitype') === '4m' ? efiSizes['4m'] : efiSizes['2m'];
}

/** Resets the size of an EFI disk to that of its variable store, as every migration does. */
export function resetEfiSize(config: Map<string, string>): void {
  const line = config.get('efidisk0');
  if (line === undefined) return;
  const drive = parseDrive('efidisk0', line);
  const size = `${(findFixedSize(drive) ?? 0) / 1024}K`;
  config.set(drive.key, formatDrive(changeDrive(drive, drive.volume, { size })));
}

export function isEfiDisk(drive: Drive): boolean {
  return drive.key === 'efidisk0';
}

/** Returns whether the drive holds TPM state, which cannot be copied while the VM is running. */
export function isTpmState(drive: Drive): boolean {
  return drive.key === 'tpmstate0';
}
