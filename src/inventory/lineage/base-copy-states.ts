/**
 * Decides the state of each copy of a class base. Scans store it, and plans and the evaluation act on it.
 *
 * | Case      | Condition                                                                  | State    |
 * | --------- | -------------------------------------------------------------------------- | -------- |
 * | Current   | `findMatchingBase` finds its base. Its settings are a matter of integrity  | PRESENT  |
 * | Unowned   | It was imported or reopened, or its base is gone or has no standing order  | ORPHANED |
 * | Unrelated | Another guest was registered under its base's VMID, with another name      | ORPHANED |
 * | Rebuilt   | A new build was registered under its base's VMID and name                  | OUTDATED |
 * | Kept      | It has a successor, but preserves its base's earlier disks                 | ORPHANED |
 * | Earlier   | Any other copy of its base's earlier disks                                 | OUTDATED |
 *
 * Replication replaces and removes the outdated copies, and never touches an orphan.
 */
import { getBaseImageKey, isIntactCopy } from '../images.ts';
import type { TemplateRow } from '../template-rows.ts';
import { findMatchingBase, isNewerThanCopy, isSourceBase, type BaseRow } from './base-copies.ts';
import { wasCopyReopened } from './generation.ts';
import type { Lineage, LineageIndex } from './lineage-index.ts';
import { isNewlyDiscovered, parseProfile, readProfile, type TemplateProfile } from './profile.ts';

/** An existing base or copy. A copy's `state` is the one that was last stored. */
export interface ClassTemplate
  extends
    BaseRow,
    Pick<TemplateRow, 'name' | 'node' | 'integrity' | 'replacedAt' | 'onSharedStorage' | 'history'> {
  /** For a copy, the last known name of the guest that it was copied from. */
  readonly sourceName?: string;
}

type CopyState = NonNullable<Lineage['baseCopy']>;

/** Applies the table above. `templates` has at least the bases and copies of the copy's class. */
export function classifyBaseCopy(copy: ClassTemplate, templates: readonly ClassTemplate[]): CopyState {
  const matching = findMatchingBase(copy, templates);
  if (matching) return { state: 'PRESENT', ...(matching.replicate && { baseVmid: matching.vmid }) }; // Current
  const base = templates.find((other) => other.replicate && isSourceBase(other, copy));
  if (!base || copy.sourceGeneration === null || wasCopyReopened(copy)) return { state: 'ORPHANED' }; // Unowned
  if (isNewerThanCopy(base, copy) && base.name !== copy.sourceName) return { state: 'ORPHANED' }; // Unrelated
  if (isRebuiltSince(base, copy)) return { state: 'OUTDATED', baseVmid: base.vmid }; // Rebuilt
  if (isKept(copy, base, templates)) return { state: 'ORPHANED' }; // Kept
  return { state: 'OUTDATED', baseVmid: base.vmid, hasEarlierDisks: true }; // Earlier
}

/**
 * Returns whether a base was built after a copy was made. Only the task history proves that, because a restored backup
 * is another guest too, and may be older than the copy.
 */
export function isRebuiltSince(base: ClassTemplate, copy: ClassTemplate): boolean {
  return isNewerThanCopy(base, copy) && base.history === 'CONVERTED';
}

/**
 * Returns whether a copy is kept to preserve an earlier version of its base's disks. Among the copies of that version,
 * the first intact copy to get a successor is kept, for as long as it stays intact. If all of them are damaged, all are
 * kept, because each may hold a different part of the content.
 */
function isKept(copy: ClassTemplate, base: ClassTemplate, templates: readonly ClassTemplate[]): boolean {
  const intact = templates
    .filter((other) => other.isBaseCopy && getBaseImageKey(other) === getBaseImageKey(copy))
    .filter((other) => isIntactCopy(other) && !wasCopyReopened(other) && !findMatchingBase(other, templates))
    .sort((a, b) => a.vmid - b.vmid);
  const candidates = intact.length > 0 ? intact : [copy];
  const kept =
    candidates.find(({ state }) => state === 'ORPHANED') ??
    candidates.find((other) => hasSuccessor(other, base, templates));
  return kept === copy;
}

/** Returns whether the base, or another verified copy of it, is on a copy's node or on shared storage. */
export function hasSuccessor(
  copy: ClassTemplate,
  base: ClassTemplate,
  templates: readonly ClassTemplate[],
): boolean {
  return templates
    .filter((other) => other !== copy && other.integrity === 'VERIFIED')
    .filter((other) => other.node === copy.node || other.onSharedStorage)
    .some((other) => findMatchingBase(other, templates) === base);
}

/** Returns the lineages of a cluster's base copies with their states, by VMID. */
export function resolveBaseCopies(index: LineageIndex): Map<number, Lineage> {
  const templates = [...index.lineages]
    .filter(([vmid, { role }]) => role === 'class-base' && !index.gone.has(vmid))
    .map(([vmid, lineage]) => ({ ...describeClassTemplate(vmid, lineage, index), lineage }));
  const resolved = new Map<number, Lineage>();
  for (const members of Map.groupBy(templates, ({ classId }) => classId).values())
    for (const copy of members.filter(({ isBaseCopy }) => isBaseCopy)) {
      const baseCopy = classifyBaseCopy(copy, members);
      const sourceReused = baseCopy.state !== 'PRESENT';
      const sourceProfile = sourceReused ? recallBase(copy, index) : undefined;
      resolved.set(copy.vmid, { ...copy.lineage, baseCopy, sourceReused, sourceProfile });
    }
  return resolved;
}

/** Describes a base or copy as it will be recorded after the scan. */
function describeClassTemplate(vmid: number, lineage: Lineage, index: LineageIndex): ClassTemplate {
  const scannedAt = new Date(index.at);
  const template = index.templates.get(vmid);
  const stored = index.rows.get(vmid);
  const isNew = template !== undefined && isNewlyDiscovered(template, stored);
  const row = stored?.isClassTemplate ? stored : undefined;
  const isBaseCopy = lineage.isBaseCopy === true;
  // A scan can find a copy before its step has recorded it. A base always needs its row, because a class ID in a
  // marker may date from a lost database.
  const markedClassId = isBaseCopy ? lineage.classId : undefined;
  const described = {
    vmid,
    clusterId: null,
    clusterIp: null,
    classId: row ? row.classId : (markedClassId ?? null),
    name: template?.name ?? row?.name ?? '',
    node: template?.node ?? row?.node ?? null,
    state: row?.state === 'ORPHANED' ? row.state : ('PRESENT' as const),
    integrity: row?.integrity ?? 'VERIFIED',
    onSharedStorage: row?.onSharedStorage ?? null,
    history: row?.history ?? null,
    isClassTemplate: true,
    isBaseCopy,
    replicate: !isNew && row?.replicate === true,
    generation: template?.details?.generation ?? row?.generation ?? null,
    sourceVmid: lineage.sourceVmid ?? null,
    sourceGeneration: lineage.sourceGeneration ?? null,
    createdAt: row?.createdAt ?? scannedAt,
    discoveredAt: isNew ? scannedAt : (row?.discoveredAt ?? null),
    copiedAt: row?.copiedAt ?? null,
    reopenedAt: row?.reopenedAt ?? null,
    replacedAt: row?.replacedAt ?? scannedAt,
  };
  return { ...described, sourceName: isBaseCopy ? recallBase(described, index)?.name : undefined };
}

/** Describes the base that a copy was made from. The copy's row remembers it once another guest has taken its row. */
function recallBase(copy: BaseRow, { rows }: LineageIndex): TemplateProfile | undefined {
  const source = rows.get(copy.sourceVmid ?? 0);
  if (source && !isNewerThanCopy(source, copy)) return readProfile(source);
  return parseProfile(rows.get(copy.vmid)?.sourceProfile);
}
