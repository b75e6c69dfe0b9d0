import { compareStrings } from '../../lib/compare.ts';

/** A drive or mount point of a guest's configuration. */
export interface Disk {
  /** The configuration key, such as `scsi0`, `efidisk0`, `unused1`, `rootfs` or `mp0`. */
  drive: string;
  /** Storage ID; undefined for an empty CD drive, a host CD drive or a host path. */
  storage?: string;
  /** Full volume ID, such as `local:100/base-100-disk-0.qcow2`. Set only if `storage` is set. */
  volume?: string;
  /** Size in bytes, if the configuration specifies it. */
  size?: number;
  /** Whether the disk is a CD drive other than the cloud-init drive. */
  cdrom: boolean;
  /** Whether this is the host's physical CD drive (`cdrom`, or a path such as `/dev/sr0`). */
  hostDrive: boolean;
  cloudinit: boolean;
  /** Whether the volume belongs to the guest but is not attached to it. */
  unused: boolean;
  /** Whether the disk is a template's base volume, from which linked clones can be created. */
  base: boolean;
  /** Raw drive options, including the size. */
  options: Readonly<Record<string, string>>;
}

const driveKey = /^(?:ide|sata|scsi|virtio|efidisk|tpmstate|unused|mp)\d+$|^rootfs$/;
const cloudinitVolume = /(?:^|[:/])vm-\d+-cloudinit(?:\.\w+)?$/;
const baseVolume = /(?:^|[:/])(?:base|basevol)-\d+-[^/]*$/;

/** Checks whether a configuration key refers to a drive or mount point. */
export function isDriveKey(key: string): boolean {
  return driveKey.test(key);
}

/** Parses all drives of a configuration, sorted lexicographically by key as in Proxmox. */
export function parseDisks(config: Readonly<Record<string, string>>): Disk[] {
  return Object.entries(config)
    .filter(([key]) => isDriveKey(key))
    .sort(([a], [b]) => compareStrings(a, b))
    .map(([drive, value]) => parseDisk(drive, value));
}

/** Returns whether any disk is a base volume owned by guest `vmid` rather than by its source template. */
export function hasOwnBase(disks: readonly Disk[], vmid: number): boolean {
  const own = new RegExp(`[:/](?:base|basevol)-${vmid}-[^/]*$`);
  return disks.some(({ volume = '' }) => own.test(volume));
}

/**
 * Returns the VMID under which file storage lists a disk, which is the name of the disk's directory. A guest can use a
 * disk of another VMID. Returns undefined for a volume on other storage.
 */
export function findFileOwner(volume: string): number | undefined {
  const [, vmid] = /[:/](\d+)\/[^/]+$/.exec(volume) ?? [];
  return vmid === undefined ? undefined : Number(vmid);
}

/** Detects a passed-through device or bind mount, which cannot be cloned. */
export function isHostDisk(disk: Disk): boolean {
  return disk.storage === undefined && !disk.cdrom && !disk.cloudinit && !disk.unused;
}

/** Parses a drive value such as `local:100/vm-100-disk-0.qcow2,size=10G,ssd=1`. */
export function parseDisk(drive: string, value: string): Disk {
  const [source, options] = splitValue(value);
  const located = /^([A-Za-z][\w.-]*):(.+)$/.exec(source);
  const cloudinit = located !== null && cloudinitVolume.test(source);
  const cdrom = options['media'] === 'cdrom' && !cloudinit;
  return {
    drive,
    storage: located?.[1],
    volume: located ? source : undefined,
    size: parseSize(options['size']),
    cdrom,
    hostDrive: cdrom && (source === 'cdrom' || source.startsWith('/')),
    cloudinit,
    unused: drive.startsWith('unused'),
    base: located !== null && baseVolume.test(source),
    options,
  };
}

/** Converts a size such as `528K`, `1.5T` or `4096` to bytes. Returns undefined if it is invalid. */
export function parseSize(size: string | undefined): number | undefined {
  if (size === undefined || !/^\d+(?:\.\d+)?[KMGT]?$/.test(size)) return undefined;
  return Math.round(Number.parseFloat(size) * 1024 ** ('KMGT'.indexOf(size.slice(-1)) + 1));
}

/**
 * Splits a drive value into its volume and its options. The volume appears either without a key or under the
 * key `file` (VMs) or `volume` (containers).
 */
function splitValue(value: string): [source: string, options: Record<string, string>] {
  const options: Record<string, string> = {};
  let source = '';
  for (const part of value.split(',')) {
    const at = part.indexOf('=');
    const key = at < 0 ? '' : part.slice(0, at);
    if (at < 0 || key === 'file' || key === 'volume') source = part.slice(at + 1);
    else options[key] = part.slice(at + 1);
  }
  return [source, options];
}
