import type { StorageType, WorldStorage } from '../world/schema.ts';

export type Feature = 'snapshot' | 'clone' | 'copy' | 'template';
type State = 'base' | 'current' | 'snap';
type Features = Readonly<Partial<Record<Feature, Readonly<Partial<Record<State, readonly string[]>>>>>>;

/** The capabilities and naming scheme of a storage type. */
export interface StorageKind {
  readonly alwaysShared: boolean;
  /** Whether volumes are files in per-guest directories or block devices in a flat namespace. */
  readonly layout: 'file' | 'block';
  readonly formats: readonly string[];
  /**
   * How linked clones are stored: as qcow2 files (`overlay`), under the base volume's name (`nested`), or
   * with no reference to the base (`plain`). `none` means unsupported.
   */
  readonly links: 'overlay' | 'nested' | 'plain' | 'none';
  /** Whether the storage can detect that a base volume has linked clones. */
  readonly reportsClones: boolean;
  /** The allocation unit in bytes. Volume sizes are rounded up to a multiple of this unit. */
  readonly granularity: number;
  readonly features: Features;
}

const kibi = 1024;
const mebi = 1024 ** 2;
const files = ['raw', 'qcow2', 'vmdk', 'subvol'] as const;
const raw = ['raw', 'subvol'] as const;

const directory: StorageKind = {
  alwaysShared: false,
  layout: 'file',
  formats: ['raw', 'qcow2', 'vmdk', 'subvol'],
  links: 'overlay',
  reportsClones: true,
  granularity: kibi,
  features: {
    snapshot: { current: ['qcow2'], snap: ['qcow2'] },
    clone: { base: ['raw', 'qcow2', 'vmdk'] },
    template: { current: files },
    copy: { base: files, current: files, snap: ['qcow2'] },
  },
};

const block = {
  alwaysShared: false,
  layout: 'block',
  formats: ['raw'],
  reportsClones: true,
  granularity: mebi,
} as const;

/** The properties shared by the LVM storage types, which allocate space in 4 MiB extents. */
const logicalVolumes = { ...block, granularity: 4 * mebi } as const;

const kinds: Readonly<Record<StorageType, StorageKind>> = {
  dir: directory,
  nfs: { ...directory, alwaysShared: true },
  cifs: { ...directory, alwaysShared: true },
  btrfs: {
    ...directory,
    links: 'plain',
    reportsClones: false,
    features: {
      snapshot: { current: files, snap: files },
      clone: { base: files, current: raw, snap: raw },
      template: { current: files },
      copy: { base: files, current: files, snap: files },
    },
  },
  lvmthin: {
    ...logicalVolumes,
    links: 'plain',
    reportsClones: false,
    features: {
      snapshot: { current: raw, snap: raw },
      clone: { base: raw, snap: raw },
      template: { current: raw },
      copy: { base: raw, current: raw, snap: raw },
    },
  },
  lvm: { ...logicalVolumes, links: 'none', features: { copy: { base: raw, current: raw } } },
  zfspool: {
    ...block,
    formats: ['raw', 'subvol'],
    links: 'nested',
    features: {
      snapshot: { current: raw, snap: raw },
      clone: { base: raw },
      template: { current: raw },
      copy: { base: raw, current: raw },
    },
  },
  rbd: {
    ...block,
    alwaysShared: true,
    links: 'nested',
    features: {
      snapshot: { current: raw, snap: raw },
      clone: { base: raw, snap: raw },
      template: { current: raw },
      copy: { base: raw, current: raw, snap: raw },
    },
  },
};

export function findKind(type: StorageType): StorageKind {
  return kinds[type];
}

/** Rounds a size in bytes up to the storage's allocation unit. */
export function roundSize(type: StorageType, bytes: number): number {
  const { granularity } = findKind(type);
  return Math.ceil(bytes / granularity) * granularity;
}

/** Checks whether a storage type supports a feature for a volume with the given format and state. */
export function hasFeature(
  kind: StorageKind,
  feature: Feature,
  volume: { format: string; state: State },
): boolean {
  return kind.features[feature]?.[volume.state]?.includes(volume.format) ?? false;
}

/** Returns the Proxmox error message if an offline migration cannot move the volume, otherwise undefined. */
export function explainNoTransfer(
  source: { readonly type: StorageType; readonly format: string },
  target: StorageType,
): string | undefined {
  const fromZfs = source.type === 'zfspool';
  if (fromZfs !== (target === 'zfspool'))
    return `cannot migrate from storage type '${source.type}' to '${target}'`;
  if (fromZfs || findKind(target).formats.includes(source.format)) return undefined;
  const isBlock = findKind(target).layout === 'block';
  if (isBlock) return `cannot migrate from storage type '${source.type}' to '${target}'`;
  return `unsupported format '${source.format}' for storage type ${target}`;
}

/** Returns whether all nodes see the same volumes, whatever the storage's definition claims. */
export function hasSharedContent({ type, shared, mislabelled }: WorldStorage): boolean {
  return findKind(type).alwaysShared || (shared && !mislabelled);
}
