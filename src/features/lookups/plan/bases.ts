/** Which class bases have the same content, and which of them are current. */
import type { Candidates, ServableTemplate } from './types.ts';

/** An existing base template of a class. */
export interface ClassBase extends ServableTemplate {
  /** Null if the class is unknown, as after the loss of the database. */
  readonly classId: number | null;
  readonly isBaseCopy: boolean;
  /** For a copy, the ID of its base, or null if it no longer matches that base. For any other base, its own ID. */
  readonly baseId: number | null;
  /** Whether Template Hub made the base. Otherwise it was registered or imported. */
  readonly isManaged: boolean;
  /** 0 for a copy of the original, and 1 for the first publication. */
  readonly revision: number;
  /** The revision that is in force for the class. */
  readonly latestRevision: number;
  /** When the base was made, or else discovered, in epoch milliseconds. */
  readonly addedAt: number;
  readonly isServable: boolean;
}

/** Identifies the class of a base. Bases whose class is unknown are not assumed to belong together. */
export function getClassKey({ id, classId, clusterId, clusterIp }: ClassBase): string {
  return classId === null ? `template ${id}` : `class ${classId} in ${clusterId ?? clusterIp}`;
}

/**
 * A copy matches only its base and that base's other copies. Other bases match by their build. A registered base has
 * the build ID of its original, whatever was changed in it, so its name must match too.
 */
function hasSameContent(a: ClassBase, b: ClassBase): boolean {
  if (a.isBaseCopy || b.isBaseCopy) return (a.baseId ?? a.id) === (b.baseId ?? b.id);
  if (getClassKey(a) !== getClassKey(b) || a.isManaged !== b.isManaged || a.buildId !== b.buildId)
    return false;
  return a.isManaged ? a.revision === b.revision : a.name === b.name;
}

/**
 * A base that Template Hub made is current until the next publication, or until it is made again under its name from
 * a rebuilt original. Registered and imported bases are always current. A copy is current if it matches a current base.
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
 * Lists the requested bases and those with the same content, if they may be cloned. Recorded copies come before bases
 * whose content is only inferred from their name or revision. Otherwise the newest comes first.
 */
export function listBaseCandidates(requested: readonly ClassBase[], bases: readonly ClassBase[]): Candidates {
  // The content of a base that has lost a disk is still known, unlike that of one that is not verified.
  const known = requested.filter(({ isServable, integrity }) => isServable || integrity === 'DISK_MISSING');
  const isRecorded = ({ baseId }: ClassBase) => known.some((other) => other.baseId === baseId);
  return {
    instances: bases
      .filter((base) => base.isServable && known.some((other) => hasSameContent(base, other)))
      .sort((a, b) => Number(isRecorded(b)) - Number(isRecorded(a)) || b.addedAt - a.addedAt || b.id - a.id),
    preferredIds: known.map(({ id }) => id),
  };
}
