import { createSpaceLedger, createStorageMap, listSpaceUses, planBootIsos } from '../../../guests/index.ts';
import type { ObservedStorage } from '../../../inventory/observation.ts';
import { getLinkedCloneSupport } from '../../../proxmox/storage-types.ts';
import { ClassError } from '../errors.ts';
import type { ClassFacts, ClassSpec, NodeFacts, SourceFacts } from './facts.ts';
import type { AlternativeSource, PlannedGuest, PlannedStorage } from './types.ts';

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
  /** CD drives whose ISO image is not shared with every node of the class. The image is ejected from clones. */
  detach: string[];
}

/**
 * Determines the available clone methods. Linked clone support is taken from Proxmox's feature check if the
 * bases use the original's storages and its disks are base volumes. Otherwise it is inferred from the storage
 * type, if that is known.
 */
export function computeStorageCapabilities(
  spec: Pick<ClassSpec, 'storage' | 'nodes'>,
  source: SourceFacts,
  nodes: readonly NodeFacts[],
): StorageCapabilities {
  const sourceStorages = listStorages(source, ['DISK', 'CLOUDINIT', 'CD']);
  const diskStorages = listStorages(source, ['DISK', 'CLOUDINIT']);
  const names = spec.storage === undefined ? diskStorages : [spec.storage];
  const types = new Map(nodes.flatMap(({ storages }) => storages).map((storage) => [storage.name, storage]));
  const isShared = (name: string) => types.get(name)?.shared ?? false;
  const isOnEveryNode = (storage: string) =>
    nodes
      .filter(
        ({ name, state }) => state === 'ONLINE' && (spec.nodes.length === 0 || spec.nodes.includes(name)),
      )
      .every(({ storages }) => storages.some(({ name, active }) => name === storage && active));
  const disks = spec.storage === undefined ? listStorages(source, ['DISK']) : [spec.storage];
  const useFeatureCheck = spec.storage === undefined && source.baseVolumes;
  const infer = (name: string) => getLinkedCloneSupport(types.get(name)?.type ?? 'unknown', source.kind);
  const unsupported = disks.find(
    (name) => !(useFeatureCheck ? source.canLink : (infer(name) ?? source.canLink)),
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
      .filter(({ use, storage }) => use === 'CD' && !(isShared(storage) && isOnEveryNode(storage)))
      .map(({ drive }) => drive),
  };
}

/** Decides which ejected ISO images the guests on a node get back. */
export function planClassIsos(
  { source, nodes, cluster: facts }: ClassFacts,
  { detach }: StorageCapabilities,
  node: string,
): ReturnType<typeof planBootIsos> {
  return planBootIsos({
    template: `${source.name} (${source.vmid})`,
    guest: source.guest,
    origin: { node: (source.substitute ?? source).node, facts },
    detach,
    node,
    facts,
    storages: createStorageMap(listNodeStorages(nodes)),
  });
}

export function listNodeStorages(nodes: readonly NodeFacts[]): ObservedStorage[] {
  return nodes.flatMap(({ name, storages }) => storages.map((storage) => ({ ...storage, node: name })));
}

/**
 * Checks that a plan's full clones fit, and returns the overcommit warnings. Linked clones need no space.
 *
 * @throws {ClassError} `NO_SPACE`
 */
export function checkSpace(facts: ClassFacts, create: readonly PlannedGuest[]): string[] {
  const { node } = facts.source.substitute ?? facts.source;
  const viaLink = create.some((guest) => guest.transfer === 'MIGRATE' && guest.viaLink);
  const result = reserveSpace(facts, create, { node, viaLink });
  if ('reason' in result) throw new ClassError('NO_SPACE', `${result.reason.message}.`);
  return result.warnings.map(({ message }) => `${message}.`);
}

/** Tests whether a plan's full clones fit if the migrated clones are created on the node of `from`. */
export function reserveSpace(
  { spec, source, nodes, policy }: ClassFacts,
  create: readonly PlannedGuest[],
  from: Pick<AlternativeSource, 'node' | 'viaLink'>,
) {
  const storages = listNodeStorages(nodes);
  const locate = (node: string, name: string) => {
    const named = storages.filter((storage) => storage.name === name);
    const found = named.find((storage) => storage.node === node) ?? named[0];
    return { type: 'unknown', ...found, node, name, shared: named.some(({ shared }) => shared) };
  };
  const disks = source.drives
    .filter(({ use }) => use === 'DISK')
    .map(({ drive, storage: name, size = 0 }) => {
      const storage = locate((source.substitute ?? source).node, name);
      const volume = source.guest.disks.find((disk) => disk.drive === drive)?.volume;
      return { storage, size, written: storage.written?.get(volume ?? '') };
    });
  const listUses = (guests: readonly PlannedGuest[]) =>
    guests.flatMap(({ key, node }) =>
      disks.flatMap((disk) =>
        listSpaceUses([disk], { target: key, storage: locate(node, spec.storage ?? disk.storage.name) }),
      ),
    );
  const clones = create.filter(({ full, viaLink, transfer }) => full && (!viaLink || transfer === 'MIGRATE'));
  const migrated = clones.find(({ transfer }) => transfer === 'MIGRATE');
  const ledger = createSpaceLedger(storages, policy);
  const permanent = ledger.reserve({ permanent: listUses(clones), temporary: [] });
  if ('reason' in permanent || !migrated || from.viaLink) return permanent;
  const temporary = ledger.reserve({
    permanent: [],
    temporary: listUses([{ ...migrated, key: 'temporary', node: from.node }]),
  });
  return 'reason' in temporary ? temporary : { warnings: [...permanent.warnings, ...temporary.warnings] };
}

function listStorages(source: SourceFacts, uses: readonly string[]): string[] {
  return [
    ...new Set(source.drives.filter(({ use }) => uses.includes(use)).map(({ storage }) => storage)),
  ].toSorted();
}
