import { createStorageMap, isLinkedCloneIndependent, resolveCopySource } from '../../../guests/index.ts';
import type { ClassFacts } from './facts.ts';
import { findRefusal } from './old-nodes.ts';
import { checkClassNode, describeDisks } from './placement.ts';
import { listNodeStorages, reserveSpace, type StorageCapabilities } from './storage.ts';
import type { AlternativeSource, PlannedGuest } from './types.ts';

/**
 * Decides how each guest is cloned, and adds the other templates that it can be cloned from. A clone of a local replica falls back to the
 * original or its substitute. A base template that must be migrated can also come from a replica or from
 * another new base.
 */
export function addAlternatives(
  facts: ClassFacts,
  capabilities: StorageCapabilities,
  planned: readonly PlannedGuest[],
): PlannedGuest[] {
  if (facts.source.publication === 'NEW') return copyFromFirstBase(facts, planned);
  const create = planned.map((guest) => {
    if (guest.role === 'STUDENT' || !canLinkFrom(facts, guest.copy ?? facts.source)) return guest;
    return { ...guest, viaLink: true, bytes: guest.transfer === 'MIGRATE' ? guest.bytes : 0 };
  });
  const { vmid, node } = facts.source.substitute ?? facts.source;
  const original: AlternativeSource = {
    vmid,
    node,
    transfer: capabilities.copyToTarget ? 'TARGET' : 'MIGRATE',
    viaLink: canLinkFrom(facts, { vmid, node }),
  };
  const disks = describeDisks(facts, capabilities);
  const holders = listHolders(facts, create)
    .map((holder) => ({ ...holder, viaLink: canLinkFrom(facts, holder) }))
    .filter(
      (holder) =>
        checkClassNode(facts, holder.node, { disks }).blockers.length === 0 &&
        !('reason' in reserveSpace(facts, create, holder)),
    );
  return create.map((guest) => {
    const canSend = (from: AlternativeSource) => !findRefusal(facts, from.node, guest.node);
    if (guest.role === 'BASE' && guest.transfer === 'MIGRATE') {
      const others = holders.filter((holder) => holder.node !== guest.node && holder.vmid !== vmid);
      return { ...guest, alternatives: others.filter(canSend) };
    }
    if (!guest.copy) return guest;
    return { ...guest, alternatives: guest.copy.vmid === vmid ? [] : [original].filter(canSend) };
  });
}

/** Copies the teacher VM only once, so that it is soon available again and all nodes get the same content. */
function copyFromFirstBase(facts: ClassFacts, [first, ...others]: readonly PlannedGuest[]): PlannedGuest[] {
  if (first === undefined) return [];
  const viaLink = canLinkFrom(facts, { node: first.node });
  const redirect = (guest: PlannedGuest) =>
    guest.role === 'BASE' ? { ...guest, copy: undefined, baseKey: first.key, viaLink } : guest;
  return [{ ...first, capture: true }, ...others.map(redirect)];
}

/** Returns whether a linked clone of the original, a replica or a planned base is as good as a full clone. */
function canLinkFrom(
  { spec, source, nodes }: ClassFacts,
  { vmid, node }: Pick<AlternativeSource, 'vmid' | 'node'>,
): boolean {
  const replica = source.replicas.find((candidate) => candidate.vmid === vmid);
  const movedTo = vmid === undefined ? spec.storage : replica?.storageNames;
  const disks = source.guest.disks.map((disk) => ({
    ...disk,
    // A planned base will have base volumes, even if it is copied from the teacher VM.
    base: disk.base || vmid === undefined,
    storage: disk.storage && (movedTo ?? disk.storage),
  }));
  const result = resolveCopySource(
    { kind: source.kind, node, disks },
    createStorageMap(listNodeStorages(nodes)),
  );
  if ('reason' in result) return false;
  const staysInPlace = result.source.disks.every(
    ({ storage }) => storage.name === (spec.storage ?? storage.name),
  );
  return staysInPlace && isLinkedCloneIndependent(result.source, nodes);
}

/**
 * Lists the replicas and planned base templates whose clones would use the same storages as a clone of the
 * original.
 */
function listHolders(
  { spec, source, policy }: ClassFacts,
  create: readonly PlannedGuest[],
): AlternativeSource[] {
  if (policy.copyFrom === 'originals') return [];
  const disks = source.drives.filter(({ use }) => use === 'DISK');
  const replicas = source.replicas.filter(
    ({ storageNames }) =>
      spec.storage !== undefined || disks.every(({ storage }) => storage === storageNames),
  );
  const bases = create.filter(({ role, transfer }) => role === 'BASE' && transfer === 'MIGRATE');
  return [
    ...replicas.map(({ vmid, node }) => ({ vmid, node, transfer: 'MIGRATE' as const })),
    ...bases.map(({ node, transfer }) => ({ node, transfer })),
  ];
}
