/** Which class bases have the same content, and which of them are current. */
import type { ReplicationStep, Template } from '../../../../prisma/types.ts';
import { findMatchingBase, isBaseCopyToken, type BaseRow } from '../../../inventory/lineage/base-copies.ts';
import { parsePublishedRevision } from '../../../inventory/lineage/publication.ts';
import { getOriginalVmid } from './namesakes.ts';
import type { Candidates, CheckedTemplate, ServableTemplate } from './types.ts';

/** An existing base template of a class. */
export interface ClassBase extends ServableTemplate {
  /** Null if the class is unknown, as after the loss of the database. */
  readonly classId: number | null;
  readonly isBaseCopy: boolean;
  /** Whether the base has a standing order. */
  readonly replicate: boolean;
  /** For a copy, the ID of its base, or null if it no longer matches that base. For any other base, its own ID. */
  readonly baseId: number | null;
  /** Whether Template Hub made the base. Otherwise it was registered or imported. */
  readonly isManaged: boolean;
  /** 0 for a copy of the original, and 1 for the first publication. */
  readonly revision: number;
  /** The class's current revision. */
  readonly latestRevision: number;
  /** When the base was made, or else discovered, in epoch milliseconds. */
  readonly addedAt: number;
  readonly isServable: boolean;
}

/** Returns the revision number of a base, or 0 if it was not published from a teacher VM. */
export function getBaseRevision({ sourceGeneration }: { sourceGeneration: string | null }): number {
  return parsePublishedRevision(sourceGeneration) ?? 0;
}

/**
 * Derives the origin, revision and age of each base.
 *
 * @param rows - All existing bases of some classes.
 * @param steps - The successful `CLASS_BASE` steps of those classes.
 */
export function describeBases(
  rows: readonly (CheckedTemplate & BaseRow)[],
  steps: readonly Pick<ReplicationStep, 'classId' | 'vmid' | 'sourceGeneration' | 'token'>[],
): ClassBase[] {
  const baseSteps = steps.filter(({ token }) => !isBaseCopyToken(token));
  return rows.map((row) => {
    const isOfClass = ({ classId }: { classId: number | null }) =>
      classId !== null && classId === row.classId;
    const revision = getBaseRevision(row);
    const isManaged = revision > 0 || baseSteps.some((step) => isOfClass(step) && step.vmid === row.vmid);
    // A revision takes effect when its first base is finished. The steps count too, because that base may be deleted.
    const latestRevision = Math.max(revision, ...[...rows, ...steps].filter(isOfClass).map(getBaseRevision));
    const addedAt = ((isManaged ? row.copiedAt : row.discoveredAt) ?? row.createdAt).getTime();
    const baseId = findMatchingBase(row, rows)?.id ?? null;
    return { ...row, baseId, isManaged, revision, latestRevision, addedAt, isServable: !row.unusableReason };
  });
}

/** Identifies the class of a base. Bases whose class is unknown are not assumed to belong together. */
export function getClassKey({ id, classId, clusterId, clusterIp }: ClassBase): string {
  return classId === null ? `template ${id}` : `class ${classId} in ${clusterId ?? clusterIp}`;
}

/**
 * Returns whether two bases have the same content. A copy matches only its base and that base's other copies, and a
 * base with a standing order only its copies.
 *
 * Other bases are compared by build ID. Registered bases must also have the same name, because they keep their original's
 * build ID even if their disks were changed.
 */
function hasSameContent(a: ClassBase, b: ClassBase): boolean {
  if ([a, b].some(({ isBaseCopy, replicate }) => isBaseCopy || replicate))
    return (a.baseId ?? a.id) === (b.baseId ?? b.id);
  if (getClassKey(a) !== getClassKey(b) || a.isManaged !== b.isManaged || a.buildId !== b.buildId)
    return false;
  return a.isManaged ? a.revision === b.revision : a.name === b.name;
}

/**
 * Returns whether a base is current. A managed base is current until the next publication, or until a base with the
 * same name is made from a rebuilt original. Registered and imported bases are always current. A copy is current if it
 * matches a current base.
 */
export function isCurrent(base: ClassBase, bases: readonly ClassBase[]): boolean {
  if (base.isBaseCopy) return bases.some((other) => other.id === base.baseId && isCurrent(other, bases));
  if (!base.isManaged) return true;
  const isReplaced = bases
    .filter(
      (other) => other.isManaged && other.name === base.name && getClassKey(other) === getClassKey(base),
    )
    .some(
      (other) =>
        other.revision === base.revision && other.buildId !== base.buildId && other.addedAt > base.addedAt,
    );
  return base.revision === base.latestRevision && !isReplaced;
}

/**
 * Narrows the current bases and copies with one name to those that the name means. If the newest base has a standing
 * order, the name gives its content on every node. Otherwise it means all of them, as where each node has its own.
 */
export function narrowNamesakes(
  named: readonly ClassBase[],
  bases: readonly ClassBase[],
): readonly ClassBase[] {
  const [newest] = bases
    .filter(({ id }) => named.some(({ baseId }) => baseId === id))
    .sort((a, b) => b.addedAt - a.addedAt || b.id - a.id);
  return newest?.replicate ? named.filter(({ baseId }) => baseId === newest.id) : named;
}

/**
 * Lists the requested bases and those with the same content, if they may be cloned. Recorded copies come before bases
 * whose content is only inferred from their name or revision. Otherwise the newest comes first.
 */
export function listBaseCandidates(requested: readonly ClassBase[], bases: readonly ClassBase[]): Candidates {
  // A base with a missing disk still identifies its content, so equivalent bases can be found. An unverified base does
  // not.
  const known = requested.filter(({ isServable, integrity }) => isServable || integrity === 'DISK_MISSING');
  const isRecorded = ({ baseId }: ClassBase) => known.some((other) => other.baseId === baseId);
  return {
    instances: bases
      .filter((base) => base.isServable && known.some((other) => hasSameContent(base, other)))
      .sort((a, b) => Number(isRecorded(b)) - Number(isRecorded(a)) || b.addedAt - a.addedAt || b.id - a.id),
    preferredIds: known.map(({ id }) => id),
  };
}

/** Returns whether a name that an original or a replica shares with some bases means that template, and not the bases. */
export function keepsNameFromBases(
  row: ServableTemplate & Pick<Template, 'state'>,
  bases: readonly ServableTemplate[],
): boolean {
  if (bases.some(({ sourceVmid }) => sourceVmid === row.vmid)) return true;
  // A base may have been replicated before it was registered.
  const isCopyOfBase = bases.some(({ vmid }) => vmid === getOriginalVmid(row));
  return row.state !== 'MISSING' && row.state !== 'PREVIOUS' && !isCopyOfBase;
}
