/** Reports the originals that `sameName: merge` treats as one template with an image that may be newer. */
import { createProblem, type Problem } from '../../domain/problem.ts';
import { getTemplateRole } from '../../domain/template-role.ts';
import { isAdoptedOriginal } from '../../inventory/lineage/adoption.ts';
import type { ClusterEvaluation, EvaluatedOriginal } from '../placements/index.ts';
import { formatGuest } from './problem.ts';
import { createDeleteRemedy, createRemovalRequest } from './template-remedies.ts';

type Conflict = Pick<Problem, 'message' | 'remedy'>;

/** Lists each original that is passed over for a replica on its node, and each backup that an adoption has overruled. */
export function listOlderNamesakes({ originals }: ClusterEvaluation): Problem[] {
  const merged = originals.filter(({ mergedWith, withdrawal }) => mergedWith.length > 0 && !withdrawal);
  const byName = Map.groupBy(merged, ({ name }) => name);
  return merged.flatMap((original) => {
    const others =
      byName.get(original.name)?.filter(({ mergedWith }) => mergedWith.includes(original.vmid)) ?? [];
    const conflict = describePreferredReplica(original, others) ?? describeOverruledBackup(original, others);
    if (!conflict) return [];
    return createProblem(original, {
      kind: 'CONFLICT',
      code: 'SAME_NAME_NOT_NEWER',
      subject: 'templates',
      title: 'Conflicting templates',
      ...conflict,
    });
  });
}

function describePreferredReplica(
  original: EvaluatedOriginal,
  others: readonly EvaluatedOriginal[],
): Conflict | undefined {
  const servedBy = original.placements.find((placement) => placement.original)?.servedBy;
  const source = others.find(({ vmid }) => vmid === servedBy);
  const replica = source?.placements.find(({ node }) => node === original.node);
  if (!source || !replica?.isUsable || replica.original || replica.vmid === null) return undefined;
  const effect = `lookups on that node still return replica ${replica.vmid} of ${formatGuest(source)}`;
  if (isBackup(original))
    return {
      message: `${formatGuest(original)} was restored from a backup, so ${effect}. Delete the restored template, or rename it to keep it`,
      remedy: createDeleteRemedy(original),
    };
  return {
    message: `${formatGuest(original)} is not known to be a newer build, so ${effect}. Remove the replica if the node should use ${original.vmid}. Otherwise, rename ${original.vmid}`,
    remedy: createRemovalRequest(original.clusterId, [replica.vmid]),
  };
}

function describeOverruledBackup(
  original: EvaluatedOriginal,
  others: readonly EvaluatedOriginal[],
): Conflict | undefined {
  const adopted = others.find(
    (other) => isAdoptedOriginal(other) && other.profile.discoveredAt > original.profile.discoveredAt,
  );
  if (!adopted || !isBackup(original)) return undefined;
  return {
    message: `${formatGuest(original)} was restored from a backup, and its node uses it instead of the adopted ${formatGuest(adopted)}. Delete the restored template, or rename it to keep it`,
    remedy: createDeleteRemedy(original),
  };
}

/** Link copies and adopted originals have the history of another guest, so no backup of them is known to exist. */
function isBackup(original: EvaluatedOriginal): boolean {
  const hasOwnHistory = getTemplateRole(original) === 'original' && !isAdoptedOriginal(original);
  return hasOwnHistory && original.profile.history === 'RESTORED';
}
