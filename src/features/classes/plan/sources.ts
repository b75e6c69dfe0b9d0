import type { ClassFacts } from './facts.ts';
import { checkClassNode, describeDisks } from './placement.ts';
import { reserveSpace, type StorageCapabilities } from './storage.ts';
import type { AlternativeSource, PlannedGuest } from './types.ts';

/**
 * Adds the other templates that each guest can be cloned from. A clone of a local replica falls back to the
 * original or its substitute. A base template that must be migrated can also come from a replica or from
 * another new base.
 */
export function addAlternatives(
  facts: ClassFacts,
  capabilities: StorageCapabilities,
  create: readonly PlannedGuest[],
): PlannedGuest[] {
  const { vmid, node } = facts.source.substitute ?? facts.source;
  const original: AlternativeSource = {
    vmid,
    node,
    transfer: capabilities.copyToTarget ? 'TARGET' : 'MIGRATE',
  };
  const disks = describeDisks(facts, capabilities);
  const holders = listHolders(facts, create).filter(
    (holder) =>
      checkClassNode(facts, holder.node, { disks }).blockers.length === 0 &&
      !('reason' in reserveSpace(facts, create, holder.node)),
  );
  return create.map((guest) => {
    if (guest.role === 'BASE' && guest.transfer === 'MIGRATE') {
      const others = holders.filter((holder) => holder.node !== guest.node && holder.vmid !== vmid);
      return { ...guest, alternatives: others };
    }
    if (!guest.copy) return guest;
    return { ...guest, alternatives: guest.copy.vmid === vmid ? [] : [original] };
  });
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
