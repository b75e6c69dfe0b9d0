import { digest } from '../../lib/digest.ts';
import type { GuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import type { GuestKind } from '../../proxmox/guests/address.ts';
import type { Disk } from '../../proxmox/guests/disks.ts';

type HashedConfig = Pick<GuestConfig, 'options' | 'disks'>;

/**
 * The fixed sizes, in bytes, with which the EFI and TPM disks are hashed. Their configured size is not stable. A
 * migration writes the size of their content to the configuration (`config_update_local_disksizes` in qemu-server),
 * whereas creation, cloning and `qm rescan` write the size of the volume, which depends on the storage.
 */
const firmwareSizes: Record<string, number> = { efidisk0: 528 * 1024, tpmstate0: 4 * 2 ** 20 };

/**
 * The other sizes of an EFI disk: with `efitype=2m`, on ZFS, on LVM, and in a configuration without a size. The sizes
 * on ZFS and LVM-thin were observed on Proxmox VE 9.2.
 */
const otherEfiSizes = [128 * 1024, 2 ** 20, 4 * 2 ** 20, undefined];

/**
 * Computes a template's generation: a 16-digit hexadecimal hash of its identity (UUID, vmgenid and creation time, or a
 * container's first MAC address) and its disks and their sizes. Rebuilding the template changes the hash; migrating,
 * renaming and retagging do not.
 *
 * @param recorded - A stored generation. Some templates have several equivalent generations (see
 *   `listEquivalentGenerations`), and if `recorded` is one of them, it is returned. When you compare the result with a
 *   stored generation, always pass that generation here. For a copy, whose disks may have been moved, use
 *   `hasGeneration` instead.
 */
export function fingerprintGeneration(
  kind: GuestKind,
  config: HashedConfig,
  recorded?: string | null,
): string {
  if (recorded && listEquivalentGenerations(kind, config)?.includes(recorded)) return recorded;
  return hashContent(kind, config);
}

/**
 * Lists the generations that a template may be recorded under, the most likely first. Earlier releases hashed the
 * configured size of firmware disks, and all MAC addresses that a container had at the time. Returns undefined for a
 * template that has neither such disks nor several addresses.
 */
export function listEquivalentGenerations(kind: GuestKind, config: HashedConfig): string[] | undefined {
  const addresses = listMacAddresses(config.options);
  if (addresses.length > 1)
    return addresses.map((_, index) => hashContent(kind, config, { addressCount: index + 1 }));
  if (!config.disks.some(({ drive }) => drive in firmwareSizes)) return undefined;
  const variants = [{}, firmwareSizes, ...otherEfiSizes.map((efidisk0) => ({ ...firmwareSizes, efidisk0 }))];
  return [...new Set(variants.map((sizes) => hashContent(kind, config, { sizes })))];
}

interface HashVariant {
  sizes?: Record<string, number | undefined>;
  addressCount?: number;
}

function hashContent(
  kind: GuestKind,
  config: HashedConfig,
  { sizes = firmwareSizes, addressCount = 1 }: HashVariant = {},
): string {
  const [uuid, vmgenid, ctime, ...addresses] = listIdentityParts(config.options);
  const content = {
    kind,
    identity: [uuid, vmgenid, ctime, ...addresses.slice(0, addressCount)],
    disks: config.disks
      .filter(isCopiedDisk)
      .map((disk) => describeDisk(disk.drive in sizes ? { ...disk, size: sizes[disk.drive] } : disk)),
  };
  return digest(content);
}

/**
 * Hashes the identifiers that survive a restore from backup or a disk change, but not cloning
 * (`restore_update_config_line` and `clone_vm` in qemu-server): a VM's UUID and creation time, or a container's MAC
 * addresses. Returns undefined if the guest has neither. A guest's owner can copy these values, so a match is a
 * reason to distrust a guest but never to trust it.
 */
export function fingerprintMachine(options: Readonly<Record<string, string>>): string | undefined {
  const [uuid, _vmgenid, ctime, ...addresses] = listIdentityParts(options);
  if (!uuid && addresses.length === 0) return undefined;
  return digest([uuid, ctime, addresses]);
}

/**
 * Hashes the values that distinguish a guest from a later guest with the same VMID: a VM's UUID, vmgenid and
 * creation time, or a container's first MAC address. Disk changes and additional network devices do not count.
 */
export function fingerprintIdentity(options: Readonly<Record<string, string>>): string {
  const [uuid, vmgenid, ctime, address] = listIdentityParts(options);
  return digest([uuid, vmgenid, ctime, address]);
}

/**
 * Checks whether a full clone copies this drive. CD, cloud-init and unused drives are not copied (`clone_vm` and
 * `clone_disk` in qemu-server).
 */
export function isCopiedDisk(disk: Disk): boolean {
  return disk.volume !== undefined && !disk.cdrom && !disk.cloudinit && !disk.unused;
}

/** Returns whether a drive holds the guest's data, unlike its EFI and TPM disks. */
export function isDataDisk(disk: Disk): boolean {
  return isCopiedDisk(disk) && !(disk.drive in firmwareSizes);
}

/** Lists the storages of the disks that a full clone copies, in sorted order. */
export function listStorageNames(disks: readonly Disk[]): string[] {
  return [...new Set(disks.filter(isCopiedDisk).flatMap(({ storage }) => storage ?? []))].sort();
}

function listIdentityParts(options: Readonly<Record<string, string>>): string[] {
  const parts = [
    matchGroup(options['smbios1'], /(?:^|,)uuid=([^,]+)/),
    options['vmgenid'],
    matchGroup(options['meta'], /(?:^|,)ctime=(\d+)/),
    ...listMacAddresses(options),
  ];
  return parts.map((part) => part?.toLowerCase() ?? '');
}

/** Returns the guest's creation time in epoch milliseconds, if its configuration records one. */
export function readBuildTime(options: Readonly<Record<string, string>>): number | undefined {
  const seconds = matchGroup(options['meta'], /(?:^|,)ctime=(\d{1,11})(?:,|$)/);
  return seconds === undefined ? undefined : Number(seconds) * 1000;
}

/** Returns the guest's `uid`, if its configuration has one. */
export function readUid(options: Readonly<Record<string, string>>): string | undefined {
  return matchGroup(options['meta'], /(?:^|,)uid=([^,]+)/);
}

/** Returns the part of a volume ID that conversion to a template does not change, such as `100-disk-0.qcow2`. */
export function toVolumeName(volume = ''): string {
  return volume.replace(/^.*[:/](?:(?:base|basevol|vm|subvol)-)?/, '');
}

/**
 * Lists a container's MAC addresses. Containers have no UUID, and their clones inherit the creation time that
 * newer ones have, so they are identified by their MAC addresses, which do not change during migration.
 */
function listMacAddresses(options: Readonly<Record<string, string>>): string[] {
  return Object.keys(options)
    .filter((key) => /^net\d+$/.test(key))
    .sort()
    .flatMap((key) => matchGroup(options[key], /(?:^|,)hwaddr=([^,]+)/) ?? []);
}

function matchGroup(text: string | undefined, pattern: RegExp): string | undefined {
  return text === undefined ? undefined : pattern.exec(text)?.[1];
}

type HashedDisk = Pick<Disk, 'drive' | 'volume' | 'size'>;

/** Returns a disk's size in bytes, in a form that does not depend on its storage (see `firmwareSizes`). */
export function getStableSize({ drive, size }: HashedDisk): number | undefined {
  return firmwareSizes[drive] ?? size;
}

/** Returns whether two disks count as the same in a generation: they have the same key, volume number and size. */
export function isHashedAlike(a: HashedDisk, b: HashedDisk): boolean {
  return describeDisk({ ...a, size: getStableSize(a) }) === describeDisk({ ...b, size: getStableSize(b) });
}

/**
 * Describes a disk in a form that migration does not change. Omits the volume's storage, directory, prefix
 * and file extension.
 */
function describeDisk({ drive, volume = '', size }: HashedDisk): string {
  const name = volume.replace(/^.*[:/]/, '');
  const own = name.replace(/\.(?:raw|qcow2|vmdk|subvol)$/, '').replace(/^(?:base|basevol|vm|subvol)-/, '');
  return `${drive} ${own} ${size ?? '?'}`;
}

export interface CopyTimes {
  /** When copying started; null if unknown. */
  copiedAt: Date | null;
  createdAt: Date;
}

/**
 * Returns whether the original went missing, became a regular guest or got a new disk after the copy was
 * created. Its content may then differ although its generation does not, so the copy counts as outdated.
 */
export function mayHaveChangedSinceCopy(
  source: { reopenedAt: Date | null } | undefined,
  copy: CopyTimes | undefined,
): boolean {
  if (!source?.reopenedAt || copy === undefined) return false;
  return (copy.copiedAt ?? copy.createdAt) < source.reopenedAt;
}

/** Returns whether a copy has itself been a regular guest, or got a new disk, since it was created. */
export function wasCopyReopened(copy: (CopyTimes & { reopenedAt: Date | null }) | undefined): boolean {
  return mayHaveChangedSinceCopy(copy, copy);
}
