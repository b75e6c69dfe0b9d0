import { createHash } from 'node:crypto';
import type { GuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import type { GuestKind } from '../../proxmox/guests/address.ts';
import type { Disk } from '../../proxmox/guests/disks.ts';

/**
 * A fingerprint (16 hexadecimal digits) of what a template is made of: its identity (uuid, generation id, time of
 * creation; a container's network addresses) and its disks with their sizes. It changes when the template is rebuilt;
 * moving it to another node or storage, renaming and retagging leave it as it is.
 */
export function fingerprintGeneration(
  kind: GuestKind,
  config: Pick<GuestConfig, 'options' | 'disks'>,
): string {
  const content = {
    kind,
    identity: listIdentityParts(config.options),
    disks: config.disks.filter(isCopiedDisk).map(describeDisk),
  };
  return createHash('sha256').update(JSON.stringify(content)).digest('hex').slice(0, 16);
}

/** Whether a full clone copies the bytes of this drive: no CD, no cloud-init data, nothing detached. */
export function isCopiedDisk(disk: Disk): boolean {
  return disk.volume !== undefined && !disk.cdrom && !disk.cloudinit && !disk.unused;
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

/** When a guest was made, epoch milliseconds, as its configuration says; undefined where it does not. */
export function readBuildTime(options: Readonly<Record<string, string>>): number | undefined {
  const seconds = matchGroup(options['meta'], /(?:^|,)ctime=(\d{1,11})(?:,|$)/);
  return seconds === undefined ? undefined : Number(seconds) * 1000;
}

/** A container has neither uuid nor time of creation; the addresses it was made with stay through a migration. */
function listMacAddresses(options: Readonly<Record<string, string>>): string[] {
  return Object.keys(options)
    .filter((key) => /^net\d+$/.test(key))
    .sort()
    .flatMap((key) => matchGroup(options[key], /(?:^|,)hwaddr=([^,]+)/) ?? []);
}

function matchGroup(text: string | undefined, pattern: RegExp): string | undefined {
  return text === undefined ? undefined : pattern.exec(text)?.[1];
}

/** Storage, folder, file extension and the word for a base depend on where the volume lies, the rest on what it is. */
function describeDisk({ drive, volume = '', size }: Disk): string {
  const name = volume.replace(/^.*[:/]/, '');
  const own = name.replace(/\.(?:raw|qcow2|vmdk|subvol)$/, '').replace(/^(?:base|basevol|vm|subvol)-/, '');
  return `${drive} ${own} ${size ?? '?'}`;
}

/** When a copy was made; a row of the `Template` model fits. */
export interface CopyTimes {
  /** When its copying began; null where nobody knows. */
  copiedAt: Date | null;
  createdAt: Date;
}

/**
 * Whether the original was found to be no template, or gone, after the copy was made. Whatever was done to its disks
 * meanwhile, or what it was restored from, shows nowhere: the copy counts as outdated.
 */
export function isReopenedSince(
  source: { reopenedAt: Date | null } | undefined,
  copy: CopyTimes | undefined,
): boolean {
  if (!source?.reopenedAt || copy === undefined) return false;
  return (copy.copiedAt ?? copy.createdAt) < source.reopenedAt;
}
