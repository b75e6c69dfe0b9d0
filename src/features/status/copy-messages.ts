/** Words the copies that `placements.ts` reports, and chooses their remedies. */
import type { ProblemCode } from '../../domain/problem-codes.ts';
import { createProblem, type Gap, type Problem } from '../../domain/problem.ts';
import { cliStep, createRemedy, mutationStep, shellStep, type Remedy } from '../../domain/remedy.ts';
import { stateNames } from '../../domain/state-names.ts';
import { stagingContent, stagingStorage } from '../../guests/index.ts';
import { formatTemplate } from '../../inventory/assigned-name.ts';
import { readCloneStorages } from '../../inventory/shared-storage.ts';
import { buildContentCommand } from '../../proxmox/storage-types.ts';
import {
  describeFailure,
  isDerivable,
  type ClusterEvaluation,
  type EvaluatedBase,
  type EvaluatedOriginal,
  type FailedAttempt,
  type NodePlacement,
  type PlacementStatus,
} from '../placements/index.ts';
import { identifyCause, markDestructive } from './causes.ts';
import { addCause, requireFix } from './explanations.ts';
import { planNextAttempt } from './failures.ts';
import { addSentence, updatePending } from './problem.ts';
import { locateFailure } from './proxmox-errors.ts';

/** A template that replication copies to other nodes. */
export type Source = EvaluatedOriginal | EvaluatedBase;

type MissingReplica = NonNullable<NodePlacement['missingReplica']>;

/** A copy that a node lacks, and that status reports. */
export interface MissingCopy {
  readonly original: Source;
  readonly placement: NodePlacement;
  readonly missingReplica: MissingReplica;
  readonly status: keyof typeof statusProblems;
  /** The failure that keeps the node from having the copy. */
  readonly failure: FailedAttempt | undefined;
  /** Whether something is in the way, even if it clears by itself. */
  readonly isHeldUp: boolean;
}

type CopyProblem = Pick<Problem, 'kind' | 'code' | 'title' | 'message'>;

const statusProblems = {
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
} satisfies Partial<Record<PlacementStatus, CopyProblem>>;

export function describeMissingCopy(
  { id: clusterId, policy, updating }: Pick<ClusterEvaluation, 'id' | 'policy' | 'updating'>,
  copy: MissingCopy,
): Problem {
  const { original, placement, missingReplica, status, failure } = copy;
  const { vmid, node: sourceNode } = original;
  const { node, exclusion } = placement;
  const problem: CopyProblem = statusProblems[status];
  const { reasonCode, reason, cause } =
    problem.kind === 'PENDING' ? noReason : explainMissingReplica(missingReplica, failure);
  const code = reasonCode ?? problem.code;
  const message = `${formatTemplate(original)}: ${reason ?? (isPlanned(copy) ? placement.reason : problem.message)}`;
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
      remedies: suggestRun(copy, code, { clusterId, policy }).map((remedy) =>
        requireFix(remedy, why, clusterId),
      ),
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

/** Returns whether the server will start the copy by itself, and no run has a step for it yet. */
function isPlanned({ status, missingReplica }: MissingCopy): boolean {
  return status === 'WAITING' && missingReplica.status === 'MISSING';
}

/** A run neither speeds up a copy that is in progress, nor makes one that the policy or its version rules out. */
function suggestRun(
  copy: MissingCopy,
  code: ProblemCode,
  { clusterId, policy }: { clusterId: string; policy: ClusterEvaluation['policy'] },
): Remedy[] {
  const { original, placement, missingReplica, status, failure, isHeldUp } = copy;
  // A request ends the wait for a schedule or after a cancellation, but not the wait for the end of quiet hours.
  const canHasten = isPlanned(copy) && !placement.isImminent && !policy?.quietHours.length;
  const isUnderWay = (status === 'WAITING' || status === 'IN_PROGRESS') && !canHasten;
  const isRuledOut = code !== 'ON_DEMAND' && isDerivable({ code });
  if (isUnderWay || isRuledOut) return [];
  const retry = status === 'FAILED' || failure !== undefined;
  // Under ON_DEMAND, a run that names no template would copy all of them.
  const run = mutationStep('replicate', { clusterId, vmids: [original.vmid], ...(retry && { retry }) });
  const remedy = createRemedy(isHeldUp || retry ? 'Retry' : 'Replicate now', run);
  const replaces = failure?.kind === 'REPLICA' && missingReplica.unusable?.state === 'PRESENT';
  return [replaces ? markDestructive(remedy, 'This deletes the replica that the new copy replaces') : remedy];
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
export function waitForSource(code: ProblemCode, node: string | null | undefined): Pick<Problem, 'waitsFor'> {
  return code === 'SOURCE_UNAVAILABLE' && node ? { waitsFor: [{ node, code: 'NODE_OFFLINE' }] } : {};
}

const noReason = { reasonCode: null, reason: null, cause: undefined };

/** Records whose copy or transfer is held up, so that the name survives when problems are merged by their cause. */
export function addBlockedTemplate(
  problem: Problem,
  original: Source | undefined,
  gap: Gap | undefined,
): Problem {
  // Planned work and warnings hold nothing up.
  if (!original || problem.kind === 'PENDING' || problem.kind === 'DEGRADED') return problem;
  const template = formatTemplate(original);
  return { ...problem, blockedTemplate: template, namedTemplate: template, gap };
}

/** Adds the advice that depends on the rest of the cluster. */
export function addClusterAdvice(
  problem: Problem,
  original: EvaluatedOriginal,
  cluster: ClusterEvaluation,
): Problem {
  if (problem.cause?.type !== 'needs-zfs') return mentionOrphans(problem, cluster.orphans);
  return { ...problem, remedies: [...suggestRebuild(original, cluster.stagingContent), ...problem.remedies] };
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
