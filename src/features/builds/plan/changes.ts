/** Compares the configuration of a build's guest with what the build wrote. */
import type { GuestConfig } from '../../../proxmox/endpoints/guest-config.ts';
import type { Disk } from '../../../proxmox/guests/disks.ts';
import type { Recipe } from '../recipe.ts';

export const systemDrive = 'scsi0';
/** Holds the seed during a build, and the Proxmox cloud-init drive afterwards. A guest must not have both. */
export const cloudInitDrive = 'scsi1';
export const efiDrive = 'efidisk0';

/** Without enrolled keys, Secure Boot is off, so that images without a signed boot loader also start. */
export const efiOptions = 'efitype=4m,pre-enrolled-keys=0';

export interface ExpectedGuest {
  /** The options that the build has written. If omitted, only the drives are compared. */
  readonly options?: Recipe['options'];
  readonly diskStorage: string;
  /** The volume ID of the imported disk before the conversion, if it is known. */
  readonly volume?: string;
  /** The volume ID of the seed, while the guest may have one. */
  readonly seed?: string;
  /** The VMID that must own the EFI disk, if the guest may have one. */
  readonly efiOwner?: number;
}

/** Options that Proxmox maintains, that identify the guest, or that do not affect what a clone runs. */
const ignored = new Set([
  'digest',
  'lock',
  'template',
  'meta',
  'vmgenid',
  'description',
  'tags',
  'protection',
]);

/** Lists the options that the build did not write or that have another value, in sorted order. */
export function findChangedOptions(
  { options, disks }: Pick<GuestConfig, 'options' | 'disks'>,
  expected: ExpectedGuest,
): string[] {
  const isExpected = (key: string) => {
    const disk = disks.find(({ drive }) => drive === key);
    if (disk) return isExpectedDisk(disk, expected);
    if (expected.options === undefined || ignored.has(key)) return true;
    const [value = '', written] = [options[key], expected.options[key]];
    // Proxmox pins the machine version of a Windows guest.
    if (key === 'machine' && options['ostype']?.startsWith('w')) return true;
    // Proxmox appends a new CD drive to the boot order.
    if (key === 'boot')
      return [`order=${systemDrive}`, `order=${systemDrive};${cloudInitDrive}`].includes(value);
    // A serial number can point cloud-init to another data source.
    if (key === 'smbios1') return /^uuid=[^,]+$/.test(value);
    return written !== undefined && normalize(written) === normalize(value);
  };
  const keys = Object.keys({ ...options, ...expected.options });
  if (expected.options?.['bios'] === 'ovmf' && !(efiDrive in options)) keys.push(efiDrive);
  return keys.filter((key) => !isExpected(key)).sort();
}

function isExpectedDisk(disk: Disk, { diskStorage, volume, seed, efiOwner }: ExpectedGuest): boolean {
  if (disk.drive === efiDrive) {
    // Proxmox rewrites the size, and newer versions record the Microsoft certificates.
    const settings = Object.entries(disk.options).filter(
      ([key]) => !['size', 'format', 'ms-cert'].includes(key),
    );
    return (
      disk.storage === diskStorage &&
      new RegExp(`[:/](?:vm|base)-${efiOwner}-[^/]+$`).test(disk.volume ?? '') &&
      normalize(settings.map((setting) => setting.join('=')).join(',')) === efiOptions
    );
  }
  if (disk.drive === cloudInitDrive)
    return disk.cloudinit ? disk.storage === diskStorage : seed !== undefined && disk.volume === seed;
  return (
    disk.drive === systemDrive &&
    disk.storage === diskStorage &&
    (volume === undefined || disk.volume?.replace(/(?<=[:/])base-(?=[^/]+$)/, 'vm-') === volume) &&
    Object.keys(disk.options).every((key) => ['size', 'discard', 'format'].includes(key))
  );
}

/** Proxmox stores flags as digits, and rewrites a network device with sorted properties and a MAC address. */
function normalize(value: string | number | boolean): string {
  return String(value)
    .split(',')
    .map((property) =>
      property
        .trim()
        .replace(/^model=/, '')
        .replace(/(?:^macaddr)?=(?:[\da-f]{2}:){5}[\da-f]{2}$/i, '')
        .replace(/(?<=^|=)(?:true|yes|on)$/i, '1')
        .replace(/(?<=^|=)(?:false|no|off)$/i, '0'),
    )
    .filter((property) => property !== '')
    .sort()
    .join(',');
}
