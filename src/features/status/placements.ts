/** Problems with the copies, removals and transfers that a cluster needs. */
import { isInUse } from '../../domain/in-use.ts';
import type { ProblemCode } from '../../domain/problem-codes.ts';
import { createProblem, type Gap, type Problem } from '../../domain/problem.ts';
import { reloadHint } from '../../domain/reload.ts';
import { cliStep, createRemedy, mutationStep, shellStep, type Remedy } from '../../domain/remedy.ts';
import { stateNames } from '../../domain/state-names.ts';
import { actsAsOriginal } from '../../domain/template-role.ts';
import { stagingContent, stagingStorage } from '../../guests/index.ts';
import { formatTemplate } from '../../inventory/assigned-name.ts';
import { readCloneStorages } from '../../inventory/shared-storage.ts';
import { buildContentCommand } from '../../proxmox/storage-types.ts';
import {
  describeFailure,
  findFailure,
  findPlacementBlocker,
  isDerivable,
  isSourceDelay,
  listBaseGaps,
  listLinkGaps,
  needsRepair,
  waitsForTask,
  type Blocker,
  type ClusterEvaluation,
  type EvaluatedBase,
  type EvaluatedOriginal,
  type Evaluation,
  type FailedAttempt,
  type NodePlacement,
  type PlacementStatus,
} from '../placements/index.ts';
import { describeBlocker, type LinkBlocker } from './blockers.ts';
import { appendRetry, identifyCause, isCauseOf, markDestructive } from './causes.ts';
import { addCause, requireFix } from './explanations.ts';
import { planNextAttempt } from './failures.ts';
import { findLinkGap, findNodeGap } from './gaps.ts';
import { describeInUse } from './in-use.ts';
import { addSentence, advise, updatePending, type Topic } from './problem.ts';
import { locateFailure } from './proxmox-errors.ts';
import { isRevokedWithoutVersion, readRevokedOriginals } from './revoked-originals.ts';

/** A template that replication copies to other nodes. */
type Source = EvaluatedOriginal | EvaluatedBase;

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
    const problem = describeCopy(cluster, base, placement);
    if (!problem) return [];
    return gaps.includes(placement.node)
      ? addBlockedTemplate(problem, base, findNodeGap(cluster, base, placement))
      : { ...problem, severity: 'INFO' };
  });
}

function listReplicaProblems(cluster: ClusterEvaluation): Problem[] {
  const { originals, orphans } = cluster;
  return originals
    .filter((row) => actsAsOriginal(row) && row.integrity !== 'UNVERIFIED' && row.integrity !== 'UNTRUSTED')
    .flatMap((original) =>
      original.placements
        .flatMap((placement) => {
          const described = describeCopy(cluster, original, placement);
          if (!described) return [];
          // A note is about a copy that is on its way.
          const gap = described.severity === 'INFO' ? undefined : findNodeGap(cluster, original, placement);
          const problem = addBlockedTemplate(described, original, gap);
          const isBlocked = ({ placements }: EvaluatedOriginal) =>
            placements.some(
              (item) => item.node === placement.node && !item.isUsable && findPlacementBlocker(item),
            );
          return isReplaced(original, originals, isBlocked) ? excuse(problem) : problem;
        })
        .map((problem) =>
          problem.cause?.type === 'needs-zfs'
            ? {
                ...problem,
                remedies: [...suggestRebuild(original, cluster.stagingContent), ...problem.remedies],
              }
            : mentionOrphans(problem, orphans),
        ),
    );
}

/** Records whose copy or transfer is held up, so that the name survives when problems are merged by their cause. */
function addBlockedTemplate(problem: Problem, original: Source | undefined, gap: Gap | undefined): Problem {
  // Planned work and warnings hold nothing up.
  if (!original || problem.kind === 'PENDING' || problem.kind === 'DEGRADED') return problem;
  const template = formatTemplate(original);
  return { ...problem, blockedTemplate: template, namedTemplate: template, gap };
}

/** Adds to a lack of space that the storage holds replicas of deleted originals, which stay by default. */
function mentionOrphans(problem: Problem, orphans: ClusterEvaluation['orphans']): Problem {
  const { code, cause, message } = problem;
  if (code !== 'NO_SPACE' || cause?.type !== 'storage') return problem;
  const count = orphans.filter(
    (row) => row.node === (cause.node ?? row.node) && readCloneStorages(row).includes(cause.storage),
  ).length;
  if (count === 0) return problem;
  const held =
    count === 1 ? '1 replica whose original was deleted' : `${count} replicas whose originals were deleted`;
  const advice =
    'Remove such replicas, define a family with a keep rule, or set orphans: remove in the policy';
  const hint = `The storage holds ${held}. ${advice}`;
  return {
    ...problem,
    message: addSentence(message, hint),
    remedies: [...problem.remedies, createRemedy(hint)],
  };
}

/**
 * Returns whether nobody needs a missing copy, because a newer version takes its place: the cluster
 * has that version, and nothing keeps it from the same target. Otherwise a rollback is a way out, and needs the copy.
 */
function isReplaced(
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
function excuse(problem: Problem): Problem {
  return problem.kind === 'BLOCKED' ? { ...problem, severity: 'INFO' } : problem;
}

/** A build chooses a node with ZFS once the staging storage can convert its disk for the other nodes. */
function suggestRebuild(
  { builtBy, supersededBy }: EvaluatedOriginal,
  content: readonly string[] | undefined,
): Remedy[] {
  if (builtBy === undefined || supersededBy !== undefined) return [];
  const prepare = content
    ? shellStep(null, buildContentCommand(stagingStorage, content, stagingContent.split(',')))
    : cliStep('family', 'check', builtBy);
  const build = mutationStep('buildFamily', { family: builtBy, force: true });
  return [createRemedy('Prepare the staging storage, then build again', prepare, build)];
}

type CopyProblem = Pick<Problem, 'kind' | 'code' | 'title' | 'message'>;

const statusProblems: Partial<Record<PlacementStatus, CopyProblem>> = {
  FAILED: { kind: 'FAILED', code: 'REPLICA_FAILED', title: 'Copy failed', message: 'The copy failed' },
  BLOCKED: {
    kind: 'BLOCKED',
    code: 'REPLICA_BLOCKED',
    title: 'Copy blocked',
    message: 'The replica cannot be created',
  },
  OUTDATED: {
    kind: 'OUTDATED',
    code: 'REPLICA_OUTDATED',
    title: 'Copy outdated',
    message: 'The replica was copied before its original changed',
  },
  MISSING: {
    kind: 'PENDING',
    code: 'REPLICA_MISSING',
    title: 'Copy missing',
    message: 'The node has no replica',
  },
  WAITING: {
    kind: 'PENDING',
    code: 'REPLICA_WAITING',
    title: 'Copy planned',
    message: 'The copy is planned',
  },
  IN_PROGRESS: {
    kind: 'PENDING',
    code: 'REPLICA_IN_PROGRESS',
    title: stateNames.IN_PROGRESS,
    message: 'The copy is in progress',
  },
};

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

function describeCopy(
  { id: clusterId, policy, updating }: Pick<ClusterEvaluation, 'id' | 'policy' | 'updating'>,
  original: Source,
  placement: NodePlacement,
): Problem | undefined {
  const { vmid, node: sourceNode } = original;
  const { node, nodeState, missingReplica, isUsable, exclusion } = placement;
  const failure = findCopyFailure(original, placement);
  // A missing replica that the server will copy by itself is planned, although no run has a step for it yet.
  const isPlanned = missingReplica?.status === 'MISSING' && placement.status === 'WAITING';
  const status = isPlanned ? 'WAITING' : missingReplica?.status;
  const problem = status && statusProblems[status];
  if (!missingReplica || !problem || nodeState !== 'ONLINE') return undefined;
  // A replica that differs from its original has an integrity problem, which does not say what holds up its repair.
  const { unusable, isBlocked, reasonCode: obstacle } = missingReplica;
  const isHeldUp = isBlocked || (obstacle !== null && isSourceDelay(obstacle));
  // An unverified source has an integrity problem too.
  const hasOwnCause = isHeldUp && obstacle !== 'SOURCE_NOT_VERIFIED';
  if (unusable?.state === 'PRESENT' && !failure && !(hasOwnCause && needsRepair(unusable))) return undefined;
  // A further replica that is on its way is reported with the alias that waits for it.
  if (isUsable && problem.kind === 'PENDING') return undefined;
  const { reasonCode, reason, cause } =
    problem.kind === 'PENDING' ? noReason : explainMissingReplica(missingReplica, failure);
  const code = reasonCode ?? problem.code;
  // Nothing can be done about the copy, so the original is reported instead.
  if (code === 'VERSION_REVOKED' && isRevokedWithoutVersion(original)) return undefined;
  const retry = status === 'FAILED' || failure !== undefined;
  // Under ON_DEMAND, a run that names no template would copy all of them.
  const run = mutationStep('replicate', { clusterId, vmids: [vmid], ...(retry && { retry }) });
  const message = `${formatTemplate(original)}: ${reason ?? (isPlanned ? placement.reason : problem.message)}`;
  // A run neither speeds up a copy that is under way, nor makes one that the policy or its version rules out.
  const isRuledOut = code !== 'ON_DEMAND' && isDerivable({ code });
  // A request ends the wait for a schedule or after a cancellation, but not the wait for the end of quiet hours.
  const canHasten = isPlanned && !placement.isImminent && !policy?.quietHours.length;
  const helps = (canHasten || (status !== 'WAITING' && status !== 'IN_PROGRESS')) && !isRuledOut;
  const plain = createRemedy(isHeldUp || retry ? 'Retry' : 'Replicate now', run);
  const replaces = failure?.kind === 'REPLICA' && unusable?.state === 'PRESENT';
  const remedy = replaces
    ? markDestructive(plain, 'This deletes the replica that the new copy replaces')
    : plain;
  const why = { code: failure?.code ?? code, cause };
  const { where, failedNode, proxmoxError } = locateFailure(failure);
  const failedWork = failure?.kind === 'UPDATE' ? 'Update failed' : 'Copy failed';
  const described = createProblem(
    { clusterId, node, vmid },
    {
      ...identifyCause(code, { node: failedNode ?? node, vmid }, failure ? failedWork : problem.title),
      kind: problem.kind,
      code,
      cause,
      ...waitForSource(code, sourceNode),
      subject: 'replicas',
      message,
      summary: failure
        ? addCause(`${formatTemplate(original)}: The ${failedWork.toLowerCase()}${where}`, {
            ...why,
            proxmoxError,
          })
        : summarizeCopy(original, problem, why),
      proxmoxError,
      remedies: helps ? [requireFix(remedy, why, clusterId)] : [],
    },
  );
  // The replicas of a link copy are replaced just after it.
  const isUpdatePending = placement.isImminent || updating.has(original.id);
  if (!failure && status === 'OUTDATED' && isUpdatePending)
    return { ...described, ...updatePending, message: addSentence(message, placement.reason ?? undefined) };
  if (!failure) return described;
  if (exclusion && failure.kind === 'REPLICA')
    return { ...described, failedNode, message: addSentence(message, 'It is tried again only on request') };
  return { ...described, failedNode, retry: planNextAttempt(failure, policy) };
}

/** Names no target, because the problems of one template on several nodes are merged. */
function summarizeCopy(original: Source, problem: CopyProblem, why: Pick<Problem, 'code' | 'cause'>): string {
  const template = formatTemplate(original);
  if (why.code === problem.code) return `${template}: ${problem.message}`;
  // The code of an outdated replica says why it is still there, not why it is outdated.
  const statement = problem === statusProblems.OUTDATED ? 'The replica cannot be renewed' : problem.message;
  return addCause(`${template}: ${statement}`, why);
}

function explainMissingReplica(
  missingReplica: MissingReplica,
  failure: FailedAttempt | undefined,
): Pick<MissingReplica, 'reasonCode' | 'reason' | 'cause'> {
  if (failure?.kind !== 'UPDATE') return missingReplica;
  return { reasonCode: failure.code, reason: describeFailure(failure), cause: failure.cause };
}

/** A copy or transfer whose source cannot be read waits for the source's node. */
function waitForSource(code: ProblemCode, node: string | null | undefined): Pick<Problem, 'waitsFor'> {
  return code === 'SOURCE_UNAVAILABLE' && node ? { waitsFor: [{ node, code: 'NODE_OFFLINE' }] } : {};
}

type MissingReplica = NonNullable<NodePlacement['missingReplica']>;

const noReason = { reasonCode: null, reason: null, cause: undefined };

const policyAdvice = `Correct the name in the clusters file. ${reloadHint} If this command shows a saved policy, edit that in the dashboard instead`;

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

/**
 * Reports a cluster's paused links and blocked transfers, if the link exists and the caller may see its target.
 *
 * @param findings - What scans have found in all clusters. One that is the reason for a blocker takes its place.
 */
export function listLinkProblems(
  cluster: ClusterEvaluation,
  evaluation: Evaluation,
  findings: readonly Problem[],
): Problem[] {
  const { id, policy, originals } = cluster;
  const { links, clusters } = evaluation;
  const visible = links.filter(
    ({ fromId, toId }) => fromId === id && clusters.some((other) => other.id === toId),
  );
  const paused = visible.flatMap(({ toId: linkTo, paused: isPaused, canResume }) => {
    if (!isPaused) return [];
    const summary = `The link to cluster ${linkTo} is paused`;
    const resume = mutationStep('resumeLink', { fromClusterId: id, toClusterId: linkTo });
    return {
      ...describeBlocker(id, { kind: 'BLOCKED', code: 'PAUSED', message: summary, linkTo }),
      title: 'Link paused',
      ...(canResume
        ? { summary, remedies: [createRemedy('Resume', resume)] }
        : advise(summary, 'Check its rules in the clusters file')),
    };
  });
  const failed = visible.flatMap((link) => listLinkFailures(cluster, link, evaluation));
  const hasFailed = ({ templateId, linkTo, kind }: Blocker) =>
    kind === 'FAILED' && failed.some((other) => other.templateId === templateId && other.linkTo === linkTo);
  const blockers: LinkBlocker[] = [...cluster.blockers.filter((blocker) => !hasFailed(blocker)), ...failed];
  const blocked = blockers.flatMap((blocker) => {
    const link = visible.find(({ toId }) => toId === blocker.linkTo);
    if (!link) return [];
    const retry = blocker.failure && planNextAttempt(blocker.failure, policy, link);
    const source = originals.find((original) => original.id === blocker.templateId);
    const target = clusters.find((other) => other.id === link.toId);
    const gap = source && target && findLinkGap(target, source);
    const problem = {
      ...addBlockedTemplate(describeBlocker(id, blocker, source), source, gap),
      ...(retry && { retry }),
    };
    const found = findings.find((finding) => isCauseOf(finding, problem));
    const isBlocked = (successor: EvaluatedOriginal) =>
      listLinkGaps({ ...evaluation, links: [link] }, (original) => original.id === successor.id).some(
        ({ kind }) => kind === 'BLOCKED',
      );
    if (source && isReplaced(source, originals, isBlocked)) return excuse(problem);
    if (!found) return { ...problem, ...waitForSource(blocker.code, source?.node) };
    const { severity } = problem.severity === 'ERROR' ? problem : found;
    const { blockedTemplate } = problem;
    return {
      ...appendRetry(found, problem),
      severity,
      blockedTemplate,
      gap: problem.gap,
      blocksTransfer: true,
    };
  });
  return [...paused, ...blocked];
}

/** Lists the failed transfers and updates that a link still has to make, and that nothing else blocks. */
function listLinkFailures(
  { id, originals, blockers }: ClusterEvaluation,
  link: Evaluation['links'][number],
  evaluation: Evaluation,
): LinkBlocker[] {
  const linkTo = link.toId;
  const copies = evaluation.clusters.find((cluster) => cluster.id === linkTo)?.originals ?? [];
  return originals.flatMap((original) => {
    const { id: templateId, vmid } = original;
    const own = original.failures.filter((failure) => failure.linkTo === linkTo);
    if (own.length === 0 || link.paused || original.withdrawal) return [];
    const stored = blockers.filter((item) => item.linkTo === linkTo && item.templateId === templateId);
    if (stored.some((item) => item.kind === 'BLOCKED' && !waitsForTask(item))) return [];
    const copy = copies.find((row) => row.sourceClusterId === id && row.buildId === original.buildId);
    const gaps = listLinkGaps({ ...evaluation, links: [link] }, (row) => row === original);
    const isOutstanding = ({ kind }: FailedAttempt) =>
      copy?.integrity === 'OUTDATED' ||
      (kind === 'TRANSFER' && (gaps.length > 0 || copy?.integrity === 'DISK_MISSING'));
    const [failure] = own.filter(isOutstanding).sort((a, b) => b.failedAt - a.failedAt);
    if (!failure) return [];
    // Proxmox's error names only the source's node, even if the storage that failed is the target's.
    const target = failure.remoteNode ? `${linkTo} (node ${failure.remoteNode})` : linkTo;
    const message = `${formatTemplate(original)} to ${target}: ${describeFailure(failure)}`;
    const reason = { code: failure.code, message, cause: failure.cause };
    return { ...reason, subject: 'link', kind: 'FAILED', templateId, vmid, linkTo, failure };
  });
}

export const placementTopic: Topic = {
  rules: [listCopyProblems, listPlanProblems],
  sources: [readRevokedOriginals],
};
