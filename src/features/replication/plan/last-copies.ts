/** The rule that only a VMID that the user gave removes an image's last copy. Previews and removal steps both apply it. */
import { actsAsOriginal, getTemplateRole } from '../../../domain/template-role.ts';
import { listInactiveStorages, type Availability } from '../../../inventory/cloneable.ts';
import { isUnchangedCopy } from '../../../inventory/kept-images.ts';
import { getImageKey, isIntactCopy } from '../../../inventory/previous-images.ts';
import type { TemplateRow } from '../../../inventory/template-rows.ts';
import { splitNames } from '../../../proxmox/lenient-schemas.ts';

export interface ImageFacts {
  /** The cluster's existing templates. */
  readonly templates: readonly TemplateRow[];
  readonly availability: Availability;
  /** The VMIDs of the replicas that are about to be removed. */
  readonly selected: ReadonlySet<number>;
}

/** Returns the VMIDs of the selected replicas that must stay. */
export function findLastCopies(facts: ImageFacts): Set<number> {
  const selected = facts.templates.filter(({ vmid }) => facts.selected.has(vmid));
  return new Set(selected.flatMap((row) => (findImageHolder(row, facts) === row ? row.vmid : [])));
}

/**
 * Returns the template that preserves the image of a selected replica: its original if that is intact and online, and
 * otherwise the image's best copy. If that is the replica itself, it is the last copy and must stay.
 */
export function findImageHolder(replica: TemplateRow, facts: ImageFacts): TemplateRow {
  const { templates, availability, selected } = facts;
  const original = templates.find((row) => row.vmid === replica.sourceVmid && actsAsOriginal(row));
  if (original && replica.state === 'PRESENT' && isIntactCopy(original) && isOnline(original, availability))
    return original;
  // A copy that is offline may never return, so it cannot stand in for this one.
  const others = templates.filter(
    (row) => isProvenCopy(row) && hasSameImage(row, replica) && isOnline(row, availability),
  );
  // Each criterion only breaks the ties of the previous ones.
  const criteria: ((copy: TemplateRow) => boolean)[] = [
    isUnchangedCopy,
    isIntactCopy,
    ({ integrity }) => integrity !== 'DISK_MISSING',
    (copy) => isOnline(copy, availability),
    ({ vmid }) => !selected.has(vmid),
  ];
  const [best = replica] = [replica, ...others].sort(
    (a, b) => criteria.map((meets) => Number(meets(b)) - Number(meets(a))).find(Boolean) ?? a.vmid - b.vmid,
  );
  return best;
}

/** Nothing proves the content of a legacy or unverified replica. */
export function isProvenCopy(row: TemplateRow): boolean {
  return (
    getTemplateRole(row) === 'replica' && row.sourceGeneration !== null && row.integrity !== 'UNVERIFIED'
  );
}

/** A reopened original keeps its build ID, so only the state tells its new replicas from the earlier ones. */
export function hasSameImage(a: TemplateRow, b: TemplateRow): boolean {
  return (
    a.buildId !== null &&
    getImageKey(a) === getImageKey(b) &&
    (a.state === 'PRESENT') === (b.state === 'PRESENT')
  );
}

function isOnline(copy: TemplateRow, availability: Availability): boolean {
  return (
    availability.nodes.some(({ name, state }) => name === copy.node && state === 'ONLINE') &&
    !isOnInactiveStorage(copy, availability)
  );
}

/** Returns whether a template has a disk on a storage that its node reports as inactive. */
export function isOnInactiveStorage(
  { node, storageNames }: TemplateRow,
  availability: Availability,
): boolean {
  const storages = splitNames(storageNames ?? '');
  return listInactiveStorages(availability).some(
    (item) => item.node === node && storages.includes(item.name),
  );
}
