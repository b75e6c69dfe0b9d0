/** Says which copies an evaluation does not want. `removals.ts` adds what only a scan can confirm. It is pure. */
import { getTemplateRole } from '../../../domain/template-role.ts';
import { isExposed } from '../../../inventory/exposure.ts';
import type { TemplateRow } from '../../../inventory/template-rows.ts';
import {
  findCreator,
  isUpToDate,
  type ClusterEvaluation,
  type EvaluatedOriginal,
  type ReplicationPolicy,
} from '../../placements/index.ts';
import type { PlannedRemoval } from './types.ts';

/**
 * Returns whether the copies of an original must be removed. If a removed family built the original, the
 * administrator's choice to delete or keep its templates decides. Otherwise they are removed if the original's
 * version is retired.
 */
export function mustRemoveCopies(
  { vmid, withdrawal }: EvaluatedOriginal,
  evaluation: ClusterEvaluation,
): boolean {
  return evaluation.abandoned.get(vmid)?.isDiscarded ?? withdrawal === 'RETIRED';
}

/** Returns why an orphan is removed, if it is. */
export function findOrphanCause(vmid: number, { retiredOrphans, policy }: ClusterEvaluation) {
  if (retiredOrphans.has(vmid)) return 'RETIRED';
  return policy.orphans === 'remove' ? 'ORPHANED' : undefined;
}

/** Returns whether the policy keeps a copy although its node has a newer one. */
export function isKeptOutdated(copy: TemplateRow, { outdated }: ReplicationPolicy): boolean {
  return !isUpToDate(copy) && outdated !== 'replace' && !isExposed(copy);
}

/** Lists the IDs of the copies that are surplus or have been replaced. */
export function listUnneededCopies({ surplus, replaced, bases }: ClusterEvaluation): Set<number> {
  return new Set([...surplus, ...replaced, ...bases.flatMap((base) => base.unneeded)].map(({ id }) => id));
}

/** Returns a function that says why plans will select a copy for removal, once its node is online and its days are over. */
export function createCauseFinder(evaluation: ClusterEvaluation) {
  const originals = new Map<number | null, EvaluatedOriginal>(
    evaluation.originals.map((row) => [row.vmid, row]),
  );
  const unneeded = listUnneededCopies(evaluation);
  const isRetired = (vmid: number | null) => {
    const original = originals.get(vmid);
    return original !== undefined && mustRemoveCopies(original, evaluation);
  };
  return (copy: TemplateRow): PlannedRemoval['cause'] | undefined => {
    const role = getTemplateRole(copy);
    if (role === 'link-copy') return isRetired(copy.vmid) ? 'RETIRED' : undefined;
    if (copy.isBaseCopy) return unneeded.has(copy.id) ? 'REPLACED' : undefined;
    if (role !== 'replica') return undefined;
    if (copy.state === 'PREVIOUS') return 'EXPIRED';
    if (findCreator(copy, new Set()) !== 'hub') return undefined;
    if (evaluation.abandoned.get(copy.vmid)?.isDiscarded) return 'RETIRED';
    if (copy.state === 'ORPHANED') return findOrphanCause(copy.vmid, evaluation);
    if (isRetired(copy.sourceVmid)) return 'RETIRED';
    return unneeded.has(copy.id) && !isKeptOutdated(copy, evaluation.policy) ? 'REPLACED' : undefined;
  };
}
