/**
 * An image is one disk content, which several templates can hold. These pure rules say which templates hold an image,
 * and whether a deletion would lose it. Requested removals, their steps and the remedies all use them.
 */
import { lastCopiesCaution } from '../domain/last-copies.ts';
import { actsAsOriginal, getTemplateRole } from '../domain/template-role.ts';
import { splitNames } from '../proxmox/lenient-schemas.ts';
import type { Availability } from './cloneable.ts';
import { wasCopyReopened } from './lineage/generation.ts';
import type { TemplateRow } from './template-rows.ts';

/** A deletion in one cluster, and what the last scan found there. */
export interface ImageFacts {
  /** The cluster's existing templates. */
  readonly templates: readonly TemplateRow[];
  readonly availability: Availability;
  /** The VMIDs of the templates that are about to be deleted. */
  readonly selected: ReadonlySet<number>;
}

/**
 * Identifies an image. The build is not enough, because a reopened original or a restored container can keep its build
 * ID. Copies that await approval have no `replacedAt`, so `mayBeNewer` distinguishes them.
 */
export function getImageKey({ buildId, replacedAt, mayBeNewer }: TemplateRow): string {
  return `${buildId} ${replacedAt?.getTime() ?? mayBeNewer}`;
}

/**
 * Identifies the image of a class base's copy. The build says nothing here, because a base has its original's build ID.
 * A base can get a new disk without a new generation, so `replacedAt` is needed too.
 */
export function getBaseImageKey({
  classId,
  sourceVmid,
  sourceGeneration,
  replacedAt,
}: Pick<TemplateRow, 'classId' | 'sourceVmid' | 'sourceGeneration' | 'replacedAt'>): string {
  return `${classId} ${sourceVmid} ${sourceGeneration} ${replacedAt?.getTime()}`;
}

/** Returns whether a copy holds its image unchanged. OUTDATED only means that the original's settings changed later. */
export function isIntactCopy({ integrity }: Pick<TemplateRow, 'integrity'>): boolean {
  return integrity === 'VERIFIED' || integrity === 'OUTDATED';
}

/** Returns whether the scans have found a copy unchanged, and with its marker. */
export function isUnchangedCopy(copy: TemplateRow): boolean {
  return isIntactCopy(copy) && !copy.hasLostMarker && !wasCopyReopened(copy);
}

/**
 * Lists the other templates that hold the image of `row`, including those that are damaged or out of reach.
 *
 * @param templates - The existing templates of its cluster.
 */
export function listHolders(row: TemplateRow, templates: readonly TemplateRow[]): TemplateRow[] {
  return templates.filter((other) => other.vmid !== row.vmid && holdsImageOf(other, row));
}

function holdsImageOf(holder: TemplateRow, row: TemplateRow): boolean {
  // Nothing proves what an unverified template holds. Its notes and its creation time can come from another guest.
  if (holder.integrity === 'UNVERIFIED' || row.integrity === 'UNVERIFIED') return false;
  if (isSourceOf(holder, row)) return true;
  // A class base has its original's build ID, but other content.
  if (row.isClassTemplate)
    return [holder, row].every(isProvenBaseCopy) && getBaseImageKey(holder) === getBaseImageKey(row);
  // Among the originals, a replica relies only on its own.
  const isCandidate = actsAsOriginal(holder) ? actsAsOriginal(row) : isReplicaWithLineage(holder);
  return isCandidate && hasSameImage(holder, row);
}

/** The source of a copy that is not PRESENT has changed, or is another guest under the same VMID. */
function isSourceOf(source: TemplateRow, copy: TemplateRow): boolean {
  const hasSourceRole = copy.isClassTemplate ? source.isClassTemplate : actsAsOriginal(source);
  return hasSourceRole && copy.isReplica && copy.state === 'PRESENT' && copy.sourceVmid === source.vmid;
}

/** Nothing proves the content of a legacy replica. */
function isReplicaWithLineage(row: TemplateRow): boolean {
  return getTemplateRole(row) === 'replica' && row.sourceGeneration !== null;
}

/** An imported copy has no source generation, and a reopened one may have other content. */
function isProvenBaseCopy(row: TemplateRow): boolean {
  return row.isBaseCopy && row.sourceGeneration !== null && !wasCopyReopened(row);
}

function hasSameImage(holder: TemplateRow, row: TemplateRow): boolean {
  // A reopened original keeps its build ID, so only the state distinguishes its new replicas from the earlier ones.
  return (
    row.buildId !== null &&
    getImageKey(holder) === getImageKey(row) &&
    (holder.state === 'PRESENT') === (row.state === 'PRESENT')
  );
}

/** Returns whether a template's node and storages are known to work. Any other template may never return. */
export function isAvailable({ node, storageNames }: TemplateRow, { nodes, storages }: Availability): boolean {
  const isActive = (name: string) =>
    storages.some((storage) => storage.node === node && storage.name === name && storage.active);
  return (
    nodes.some(({ name, state }) => name === node && state === 'ONLINE') &&
    splitNames(storageNames ?? '').every(isActive)
  );
}

/** Returns the VMIDs of the selected replicas that must stay, so that each image keeps its best copy. */
export function findLastCopies(facts: ImageFacts): Set<number> {
  const selected = facts.templates.filter(({ vmid }) => facts.selected.has(vmid));
  return new Set(selected.flatMap((row) => (findImageHolder(row, facts) === row ? row.vmid : [])));
}

/**
 * Returns the template that preserves the image of a selected one: its source if that is intact and available, and
 * otherwise the image's best copy. If that is `row` itself, it is the last copy, even if it is out of reach.
 */
export function findImageHolder(row: TemplateRow, facts: ImageFacts): TemplateRow {
  const { templates, availability, selected } = facts;
  const holders = listHolders(row, templates).filter((holder) => isAvailable(holder, availability));
  const source = holders.find((holder) => isSourceOf(holder, row));
  if (source && isIntactCopy(source)) return source;
  // Each criterion only breaks the ties of the previous ones.
  const criteria: ((copy: TemplateRow) => boolean)[] = [
    isUnchangedCopy,
    isIntactCopy,
    ({ integrity }) => integrity !== 'DISK_MISSING',
    (copy) => isAvailable(copy, availability),
    ({ vmid }) => !selected.has(vmid),
  ];
  const [best = row] = [row, ...holders.filter((holder) => holder !== source)].sort(
    (a, b) => criteria.map((meets) => Number(meets(b)) - Number(meets(a))).find(Boolean) ?? a.vmid - b.vmid,
  );
  return best;
}

/** Returns the VMIDs of the selected replicas whose image an intact template outside the selection preserves. */
export function listDispensableReplicas(facts: ImageFacts): number[] {
  const { templates, selected } = facts;
  return templates
    .filter((row) => selected.has(row.vmid) && getTemplateRole(row) === 'replica')
    .flatMap((row) => {
      const holder = findImageHolder(row, facts);
      return !selected.has(holder.vmid) && isIntactCopy(holder) ? row.vmid : [];
    });
}

/** A selected template whose image no remaining template preserves. */
export interface ImageLoss {
  readonly vmid: number;
  /** The intact holders that remain, but whose node or storage is not known to work. */
  readonly outOfReach: readonly TemplateRow[];
}

/** Lists what is lost if all selected templates are deleted. One that lacks a disk has no image to lose. */
export function listImageLosses(facts: ImageFacts): ImageLoss[] {
  const { templates, availability, selected } = facts;
  const remaining = templates.filter((row) => !selected.has(row.vmid) && isIntactCopy(row));
  return templates
    .filter(({ vmid, integrity }) => selected.has(vmid) && integrity !== 'DISK_MISSING')
    .filter((row) => findImageHolder(row, { ...facts, templates: remaining }) === row)
    .map((row) => ({
      vmid: row.vmid,
      outOfReach: listHolders(row, remaining).filter((holder) => !isAvailable(holder, availability)),
    }));
}

/** Returns the caution for a deletion with these losses, without its final period. Undefined if nothing is lost. */
export function describeImageLosses(losses: readonly ImageLoss[]): string | undefined {
  if (losses.length === 0) return undefined;
  const nodes = new Set(losses.flatMap(({ outOfReach }) => outOfReach).flatMap(({ node }) => node ?? []));
  if (nodes.size === 0) return lastCopiesCaution;
  return `${lastCopiesCaution}. Other copies on ${[...nodes].toSorted().join(', ')} do not count, because they are out of reach`;
}
