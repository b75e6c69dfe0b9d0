/**
 * Reads the latest step of each copy, update and transfer. Also updates the free space that is stored with failed
 * steps, which `retries.ts` uses to decide on an early retry.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Prisma, ReplicationStep } from '../../../prisma/types.ts';
import { parseProblemCode, type ProblemCode } from '../../domain/problem-codes.ts';
import { parseCause } from '../../domain/reason.ts';
import type { ClusterObservation } from '../../inventory/observation.ts';
import { rollbackStateSchema } from '../../jobs/index.ts';
import { parseJson } from '../../lib/json.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import {
  formatAttemptInputs,
  listFreeSpace,
  parseAttemptInputs,
  measureAfterRollback,
  usageDelayMs,
  type FailedAttempt,
} from './retries.ts';

const stepColumns = {
  id: true,
  kind: true,
  clusterId: true,
  sourceVmid: true,
  sourceGeneration: true,
  targetNode: true,
  remoteClusterId: true,
  vmid: true,
  phase: true,
  errorCode: true,
  errorMessage: true,
  errorCause: true,
} as const;

export type SnapshotStep = Omit<Pick<ReplicationStep, keyof typeof stepColumns>, 'kind'>;

/**
 * Matches the steps that have failed. If a later run reopens a failed step only to finish its rollback, the step
 * ends as CANCELLED, and `rejectedAt` holds the time of the failure.
 */
const hasFailed = {
  OR: [{ phase: 'FAILED' }, { phase: 'CANCELLED', rejectedAt: { not: null } }],
} satisfies Prisma.ReplicationStepWhereInput;

export interface OpenSteps {
  /** The latest step that copies each original to a node or to another cluster, if it is unfinished or has failed. */
  readonly steps: readonly SnapshotStep[];
  /** The latest copy, update and transfer of each original to each target, if it has failed. */
  readonly failures: readonly FailedAttempt[];
}

/** Selects the open steps of a template. It ignores the failures of an earlier one with its VMID, which had another generation. */
export function selectOwnSteps(
  { vmid, generation }: { readonly vmid: number; readonly generation: string | null },
  { steps = [], failures = [] }: Partial<OpenSteps>,
): OpenSteps {
  const isCurrent = ({ sourceGeneration }: Pick<FailedAttempt, 'sourceGeneration'>) =>
    (sourceGeneration ?? generation) === generation;
  return {
    steps: steps.filter((step) => step.sourceVmid === vmid && (step.phase !== 'FAILED' || isCurrent(step))),
    failures: failures.filter((failure) => failure.sourceVmid === vmid && isCurrent(failure)),
  };
}

/** Reads the open steps of some clusters, by cluster ID. */
export async function readOpenSteps(
  { replicationStep }: Database,
  clusterIds: readonly string[],
): Promise<Map<string, OpenSteps>> {
  const kinds: FailedAttempt['kind'][] = ['REPLICA', 'UPDATE', 'TRANSFER'];
  const where = { clusterId: { in: [...clusterIds] }, kind: { in: kinds } };
  const open = await replicationStep.findMany({
    where: { ...where, OR: [{ phase: { notIn: ['DONE', 'CANCELLED'] } }, hasFailed] },
    select: stepColumns,
  });
  if (open.length === 0) return new Map();
  const groups = await replicationStep.groupBy({
    by: ['clusterId', 'kind', 'phase', 'sourceVmid', 'targetNode', 'remoteClusterId'],
    where: { ...where, id: { gte: open.reduce((first, { id }) => Math.min(first, id), Infinity) } },
    _max: { id: true },
  });
  const byTarget = Map.groupBy(groups, formatTargetKey);
  const latest = open.filter(
    (step) =>
      !byTarget
        .get(formatTargetKey(step))
        ?.some((other) => (other._max.id ?? 0) > step.id && supersedes(other, step)),
  );
  const ended = latest.filter(({ phase }) => phase === 'FAILED' || phase === 'CANCELLED');
  const first = ended.reduce((lowest, { id }) => Math.min(lowest, id), Infinity);
  const failed =
    ended.length === 0
      ? []
      : await replicationStep.findMany({ where: { ...where, ...hasFailed, id: { gte: first } } });
  const forgottenIds = new Set(failed.filter(isForgotten).map(({ id }) => id));
  const current = latest.filter(({ id }) => !forgottenIds.has(id));
  const currentIds = new Set(current.map(({ id }) => id));
  return new Map(
    [...Map.groupBy(current, ({ clusterId }) => clusterId)].map(([clusterId, own]) => [
      clusterId,
      {
        steps: own.flatMap(({ kind, phase, ...step }) =>
          kind === 'UPDATE' ? [] : { ...step, phase: phase === 'CANCELLED' ? 'FAILED' : phase },
        ),
        failures: failed
          .filter((step) => step.clusterId === clusterId && currentIds.has(step.id))
          .map(toFailedAttempt),
      },
    ]),
  );
}

type StepTarget = Pick<ReplicationStep, 'clusterId' | 'sourceVmid' | 'targetNode' | 'remoteClusterId'>;

function formatTargetKey({ clusterId, sourceVmid, targetNode, remoteClusterId }: StepTarget): string {
  return JSON.stringify([clusterId, sourceVmid, remoteClusterId, remoteClusterId ?? targetNode]);
}

type Work = Pick<ReplicationStep, 'kind' | 'phase'>;

/**
 * Returns whether a later step for the same original and target makes an earlier step irrelevant. That is so if the
 * later step is another attempt of the same kind, or if the earlier step is an update and a new copy has finished
 * since.
 */
function supersedes(later: Work, earlier: Work): boolean {
  return later.kind === earlier.kind || (earlier.kind === 'UPDATE' && later.phase === 'DONE');
}

/** Returns when a failed step failed, in epoch milliseconds. */
function findFailureTime({ rejectedAt, finishedAt, createdAt }: ReplicationStep): number {
  return (rejectedAt ?? finishedAt ?? createdAt).getTime();
}

function isForgotten(step: ReplicationStep): boolean {
  return parseAttemptInputs(step.basis).forgottenFailureAt === findFailureTime(step);
}

/**
 * Clears the warning and the retry backoff of the failed copies that are no longer needed, such as those of a retired
 * version. Nothing retries such a copy, so its error would otherwise come back when the copy is needed again, long
 * after its cause was fixed. A step that has left a guest stays failed until that guest is removed.
 */
export async function forgetUnneededFailures(
  database: Database,
  clusterId: string,
  unneeded: readonly { sourceVmid: number; node: string }[],
): Promise<void> {
  if (unneeded.length === 0) return;
  const keys = new Set(unneeded.map(({ sourceVmid, node }) => `${sourceVmid} ${node}`));
  const steps = await database.replicationStep.findMany({
    where: { clusterId, kind: 'REPLICA', vmid: null, ...hasFailed },
  });
  for (const step of steps) {
    if (!keys.has(`${step.sourceVmid} ${step.targetNode}`) || isForgotten(step)) continue;
    const inputs = formatAttemptInputs({
      ...parseAttemptInputs(step.basis),
      forgottenFailureAt: findFailureTime(step),
    });
    await database.replicationStep.update({ where: { id: step.id }, data: { basis: inputs } });
  }
}

function toFailedAttempt(step: ReplicationStep): FailedAttempt {
  const { kind, sourceVmid, sourceGeneration, remoteClusterId, runId } = step;
  // If the rollback has failed too, the step's `errorCode` is that of the rollback, and the original error is in
  // `because`. The step's `errorMessage` covers both errors.
  const because = rollbackStateSchema.safeParse(parseJson(step.parameters)).data?.because;
  return {
    kind: kind === 'UPDATE' || kind === 'TRANSFER' ? kind : 'REPLICA',
    sourceVmid,
    sourceGeneration,
    ...(remoteClusterId === null ? { node: step.targetNode } : { linkTo: remoteClusterId }),
    remoteNode: step.remoteNode ?? undefined,
    cloneSourceNode: step.cloneSourceNode ?? undefined,
    runId,
    failedAt: findFailureTime(step),
    code: parseProblemCode(because?.errorCode ?? step.errorCode ?? 'STEP_FAILED'),
    message: step.errorMessage ?? 'The step failed',
    cause: parseCause(step.errorCause ?? because?.errorCause),
    inputs: parseAttemptInputs(step.basis),
  };
}

/**
 * For each copy that ran out of space and was rolled back, stores the free space that the scan found with the
 * failed step. See `measureAfterRollback`.
 */
export async function recordFreeSpaceAfterRollbacks({
  store,
  observation: { clusterId, at, storages },
}: {
  store: Store;
  observation: ClusterObservation;
}): Promise<void> {
  const steps = await store.prisma.replicationStep.findMany({
    where: {
      phase: { in: ['FAILED', 'CANCELLED'] },
      errorCode: 'STORAGE_FULL' satisfies ProblemCode,
      vmid: null,
      // After a day, the copy is tried again anyway.
      finishedAt: { lte: new Date(at - usageDelayMs), gte: new Date(at - 24 * 3_600_000) },
    },
    select: { id: true, basis: true },
  });
  const seen = listFreeSpace(clusterId, storages);
  for (const step of steps) {
    const { rooms = [], ...rest } = parseAttemptInputs(step.basis);
    const updated = measureAfterRollback(rooms, seen);
    if (isDeepStrictEqual(updated, rooms)) continue;
    const data = { basis: formatAttemptInputs({ ...rest, rooms: updated }) };
    await store.transaction(({ replicationStep }) => replicationStep.updateMany({ where: step, data }));
  }
}
