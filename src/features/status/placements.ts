/** Decides which of the copies and removals that a cluster needs are problems. `copy-messages.ts` words the copies. */
import { isInUse } from '../../domain/in-use.ts';
import type { Problem } from '../../domain/problem.ts';
import { reloadHint } from '../../domain/reload.ts';
import { cliStep, createRemedy } from '../../domain/remedy.ts';
import { actsAsOriginal } from '../../domain/template-role.ts';
import {
  findFailure,
  findPlacementBlocker,
  isSourceDelay,
  listBaseGaps,
  needsRepair,
  type ClusterEvaluation,
  type EvaluatedBase,
  type EvaluatedOriginal,
  type FailedAttempt,
  type NodePlacement,
} from '../placements/index.ts';
import { describeBlocker } from './blockers.ts';
import { listNamesAwaitingLock } from './clones-by-name.ts';
import {
  addBlockedTemplate,
  addClusterAdvice,
  describeMissingCopy,
  type MissingCopy,
  type Source,
} from './copy-messages.ts';
import { findNodeGap } from './gaps.ts';
import { describeInUse } from './in-use.ts';
import type { Topic } from './problem.ts';
import { isRevokedWithoutVersion, readRevokedOriginals } from './revoked-originals.ts';

/**
 * Reports each online node where a required replica, or a copy of a class base, is missing or outdated. Unavailable
 * nodes are reported separately.
 */
export function listCopyProblems(cluster: ClusterEvaluation): Problem[] {
  return [
    ...listReplicaProblems(cluster),
    ...cluster.bases.flatMap((base) => listBaseProblems(base, cluster)),
  ];
}

function listBaseProblems(base: EvaluatedBase, cluster: ClusterEvaluation): Problem[] {
  const gaps = listBaseGaps(base);
  return base.placements.flatMap((placement) => {
    const copy = findMissingCopy(base, placement);
    if (!copy) return [];
    const problem = describeMissingCopy(cluster, copy);
    return gaps.includes(placement.node)
      ? addBlockedTemplate(problem, base, findNodeGap(cluster, base, placement))
      : { ...problem, severity: 'INFO' };
  });
}

function listReplicaProblems(cluster: ClusterEvaluation): Problem[] {
  const { originals } = cluster;
  return originals
    .filter((row) => actsAsOriginal(row) && row.integrity !== 'UNVERIFIED' && row.integrity !== 'UNTRUSTED')
    .flatMap((original) =>
      original.placements
        .flatMap((placement) => {
          const copy = findMissingCopy(original, placement);
          if (!copy) return [];
          const described = describeMissingCopy(cluster, copy);
          // A note is about a copy that is on its way.
          const gap = described.severity === 'INFO' ? undefined : findNodeGap(cluster, original, placement);
          const problem = addBlockedTemplate(described, original, gap);
          const isBlocked = ({ placements }: EvaluatedOriginal) =>
            placements.some(
              (item) => item.node === placement.node && !item.isUsable && findPlacementBlocker(item),
            );
          return isReplaced(original, originals, isBlocked) ? excuse(problem) : problem;
        })
        .map((problem) => addClusterAdvice(problem, original, cluster)),
    );
}

/**
 * Returns whether nobody needs a missing copy, because a newer version takes its place: the cluster
 * has that version, and nothing keeps it from the same target. Otherwise a rollback is a way out, and needs the copy.
 */
export function isReplaced(
  { supersededBy }: EvaluatedOriginal,
  originals: readonly EvaluatedOriginal[],
  isBlocked: (successor: EvaluatedOriginal) => boolean,
): boolean {
  if (supersededBy === undefined) return false;
  const successors = originals.filter(({ versionId }) => versionId === supersededBy);
  return successors.length > 0 && !successors.some(isBlocked);
}

/**
 * Turns the problem of a copy that nobody needs into a note, but only if the copy is blocked. One that was attempted
 * and failed may have left something behind, such as a locked guest, which only this problem reports.
 */
export function excuse(problem: Problem): Problem {
  return problem.kind === 'BLOCKED' ? { ...problem, severity: 'INFO' } : problem;
}

/** Returns the failure that keeps a node from having its replica, unless it is lifted or something else is in the way. */
function findCopyFailure(
  { vmid: sourceVmid, failures }: Source,
  { node, missingReplica }: NodePlacement,
): FailedAttempt | undefined {
  const copy = findFailure(failures, { kind: 'REPLICA', sourceVmid, node });
  const update = findFailure(failures, { kind: 'UPDATE', sourceVmid, node });
  if (missingReplica?.isFailure && copy) return copy;
  const isUpdatable =
    missingReplica?.status === 'OUTDATED' && missingReplica.unusable?.integrity === 'OUTDATED';
  return isUpdatable ? update : undefined;
}

/** Returns the copy that a node lacks, unless there is nothing to say or another problem says it. */
function findMissingCopy(original: Source, placement: NodePlacement): MissingCopy | undefined {
  const { nodeState, missingReplica, isUsable } = placement;
  if (!missingReplica || nodeState !== 'ONLINE') return undefined;
  // A missing replica that the server will copy by itself is planned, although no run has a step for it yet.
  const isPlanned = missingReplica.status === 'MISSING' && placement.status === 'WAITING';
  const reported = isPlanned ? 'WAITING' : missingReplica.status;
  const status = [...pendingStatuses, ...troubledStatuses].find((other) => other === reported);
  if (status === undefined) return undefined;
  const isPending = pendingStatuses.some((other) => other === status);
  // A further replica that is on its way is reported with the alias that waits for it.
  if (isUsable && isPending) return undefined;

  const failure = findCopyFailure(original, placement);
  const { unusable, isBlocked, reasonCode: obstacle } = missingReplica;
  const isHeldUp = isBlocked || (obstacle !== null && isSourceDelay(obstacle));
  // A replica that differs from its original has an integrity problem, which does not say what holds up its repair. An
  // unverified source has an integrity problem too.
  const hasOwnCause = isHeldUp && obstacle !== 'SOURCE_NOT_VERIFIED';
  if (unusable?.state === 'PRESENT' && !failure && !(hasOwnCause && needsRepair(unusable))) return undefined;
  // Nothing can be done about the copy, so the original is reported instead.
  const code = failure?.kind === 'UPDATE' ? failure.code : obstacle;
  if (!isPending && code === 'VERSION_REVOKED' && isRevokedWithoutVersion(original)) return undefined;
  return { original, placement, missingReplica, status, failure, isHeldUp };
}

const pendingStatuses = ['MISSING', 'WAITING', 'IN_PROGRESS'] as const;
const troubledStatuses = ['FAILED', 'BLOCKED', 'OUTDATED'] as const;

const policyAdvice = `Correct the name in the dashboard's policy editor, or in the clusters file if the policy comes from there. ${reloadHint} This command shows which policy applies`;

/** Reports the blocked removals of a cluster, and the warnings about its policy and its planned copies. */
function listPlanProblems({ id, blockers, policyWarnings }: ClusterEvaluation): Problem[] {
  return [
    ...policyWarnings.map((message) => ({
      ...describeBlocker(id, { kind: 'DEGRADED', code: 'POLICY_WARNING', message }),
      title: 'Policy needs review',
      summary: message,
      remedies: [createRemedy(policyAdvice, cliStep('replicate', 'policy', id))],
    })),
    ...blockers
      .filter(({ subject }) => subject === 'plan')
      .map((blocker) =>
        isInUse(blocker.code) ? describeInUse({ ...blocker, clusterId: id }) : describeBlocker(id, blocker),
      ),
  ];
}

export const placementTopic: Topic = {
  rules: [listCopyProblems, listNamesAwaitingLock, listPlanProblems],
  sources: [readRevokedOriginals],
};
