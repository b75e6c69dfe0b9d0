import { createSpaceLedger, getStorageKey } from '../../../guests/index.ts';
import type { GuestKind } from '../../../proxmox/guests/address.ts';
import { ClassError } from '../errors.ts';
import type { ClassFacts, ClassSpec, NodeFacts, SourceFacts } from './facts.ts';
import type { PlannedGuest, PlannedStorage } from './types.ts';

/** The clone methods supported by the storages used for a class's base templates. */
export interface StorageCapabilities {
  /** The storages that hold the drives of a base template. */
  storages: PlannedStorage[];
  /** The first storage that does not support linked clones, if any. */
  unlinkable?: { storage: string; type: string };
  /** Whether a full clone of the original can be created directly on another node. */
  copyToTarget: boolean;
  /** Whether a linked clone can be created on a different node from its base template. */
  linkToTarget: boolean;
  /** CD drives whose ISO image is on local storage. The image is ejected from clones. */
  detach: string[];
}

/**
 * Storage types that are known to support linked clones. Proxmox's feature check is used for unknown types.
 */
const linkable: Readonly<Record<GuestKind, ReadonlySet<string>>> = {
  qemu: new Set(['dir', 'nfs', 'cifs', 'glusterfs', 'btrfs', 'lvmthin', 'zfspool', 'zfs', 'rbd']),
  lxc: new Set(['btrfs', 'lvmthin', 'zfspool', 'zfs', 'rbd']),
};
const notLinkable: Readonly<Record<GuestKind, ReadonlySet<string>>> = {
  qemu: new Set(['lvm', 'iscsi', 'iscsidirect']),
  lxc: new Set(['lvm', 'iscsi', 'iscsidirect', 'dir', 'nfs', 'cifs', 'glusterfs']),
};

/**
 * Determines the available clone methods. Linked clone support is taken from Proxmox's feature check if the
 * bases use the original's storages and its disks are base volumes. Otherwise it is inferred from the storage
 * type.
 */
export function computeStorageCapabilities(
  spec: Pick<ClassSpec, 'storage'>,
  source: SourceFacts,
  nodes: readonly NodeFacts[],
): StorageCapabilities {
  const sourceStorages = listStorages(source, ['DISK', 'CLOUDINIT', 'CD']);
  const diskStorages = listStorages(source, ['DISK', 'CLOUDINIT']);
  const names = spec.storage === undefined ? diskStorages : [spec.storage];
  const types = new Map(nodes.flatMap(({ storages }) => storages).map((storage) => [storage.name, storage]));
  const isShared = (name: string) => types.get(name)?.shared ?? false;
  const disks = spec.storage === undefined ? listStorages(source, ['DISK']) : [spec.storage];
  const useFeatureCheck = spec.storage === undefined && source.baseVolumes;
  const unsupported = disks.find(
    (name) => !(useFeatureCheck ? source.canLink : canLink(source, types.get(name)?.type)),
  );
  return {
    storages: names.map((name) => ({ name, shared: isShared(name) })),
    unlinkable:
      unsupported === undefined
        ? undefined
        : { storage: unsupported, type: types.get(unsupported)?.type ?? 'unknown' },
    copyToTarget: [...sourceStorages, ...names].every(isShared),
    linkToTarget: names.every(isShared),
    detach: source.drives
      .filter(({ use, storage }) => use === 'CD' && !isShared(storage))
      .map(({ drive }) => drive),
  };
}

/** Returns the reason why a node cannot host the class's guests, or undefined if it can. */
export function findNodeBlocker(node: NodeFacts, capabilities: StorageCapabilities): string | undefined {
  if (!node.online) return `node ${node.name} is not online`;
  const names = capabilities.storages.map(({ name }) => name);
  const missing = names.find((name) => !node.storages.some((storage) => storage.name === name));
  if (missing !== undefined) return `storage ${missing} does not exist on node ${node.name}`;
  const unusable = node.storages.find(({ name, usable }) => names.includes(name) && !usable);
  if (unusable === undefined) return undefined;
  return `storage ${unusable.name} on node ${node.name} is unavailable or does not accept disk images`;
}

/**
 * Checks that a plan's full clones fit, and returns the overcommit warnings. Linked clones need no space.
 *
 * @throws {ClassError} `NO_SPACE`
 */
export function checkSpace(facts: ClassFacts, create: readonly PlannedGuest[]): string[] {
  const result = reserveSpace(facts, create, (facts.source.substitute ?? facts.source).node);
  if ('reason' in result) throw new ClassError('NO_SPACE', `${result.reason.message}.`);
  return result.warnings.map(({ message }) => `${message}.`);
}

/** Tests whether a plan's full clones fit if the migrated clones are created on `sourceNode`. */
export function reserveSpace(
  { spec, source, nodes, policy }: ClassFacts,
  create: readonly PlannedGuest[],
  sourceNode: string,
) {
  const storages = nodes.flatMap((node) => node.storages.map((storage) => ({ ...storage, node: node.name })));
  const getKey = (node: string, name: string) =>
    getStorageKey({
      node,
      name,
      shared: storages.some((storage) => storage.name === name && storage.shared),
    });
  const disks = source.drives.filter(({ use }) => use === 'DISK');
  const listUses = (guests: readonly PlannedGuest[]) =>
    guests.flatMap(({ key, node }) =>
      disks.map(({ storage, size = 0 }) => ({
        key: getKey(node, spec.storage ?? storage),
        bytes: size,
        from: getKey((source.substitute ?? source).node, storage),
        target: key,
      })),
    );
  const clones = create.filter(({ full }) => full);
  const migrated = clones.find(({ transfer }) => transfer === 'MIGRATE');
  const ledger = createSpaceLedger(storages, policy);
  const permanent = ledger.reserve({ permanent: listUses(clones), temporary: [] });
  if ('reason' in permanent || !migrated) return permanent;
  const temporary = ledger.reserve({
    permanent: [],
    temporary: listUses([{ ...migrated, key: 'temporary', node: sourceNode }]),
  });
  return 'reason' in temporary ? temporary : { warnings: [...permanent.warnings, ...temporary.warnings] };
}

function listStorages(source: SourceFacts, uses: readonly string[]): string[] {
  return [
    ...new Set(source.drives.filter(({ use }) => uses.includes(use)).map(({ storage }) => storage)),
  ].toSorted();
}

function canLink({ kind, canLink: reported }: SourceFacts, type = 'unknown'): boolean {
  if (linkable[kind].has(type)) return true;
  return notLinkable[kind].has(type) ? false : reported;
}
