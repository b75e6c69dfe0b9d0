import { z } from 'zod';
import type { Prisma } from '../../prisma/types.ts';
import { chunk } from '../store/chunk.ts';
import type { Database } from '../store/database.ts';
import { validateIdempotencyKey, findIdempotentResult, saveIdempotentResult } from '../store/idempotency.ts';
import { JobError } from './errors.ts';
import type { Engine } from './handlers.ts';
import { reopenSteps } from './moved-steps.ts';
import { sumSteps } from './progress.ts';
import type { RunKind, RunRow, RunTrigger } from './rows.ts';
import { announceRuns, getCluster, type JobRuntime } from './runtime.ts';
import { updateRollbackState, readPredecessors } from './step-state.ts';

export type StepData = Prisma.ReplicationStepUncheckedCreateInput;

/** The values needed to insert a new step row. `sourceVmid` is 0 if the step has no source guest. */
export type NewStep = Omit<StepData, 'runId' | 'clusterId'>;

/** A run whose steps the caller has already planned. */
export interface RunSpec {
  kind: RunKind;
  clusterId: string;
  trigger: RunTrigger;
  classId?: number;
  idempotencyKey?: string;
  /** The original request, which is stored with the run as JSON. */
  request?: Readonly<Record<string, unknown>>;
  steps: readonly NewStep[];
  /** IDs of earlier steps that left partially created guests behind. This run deletes those guests. */
  rollBack?: readonly number[];
  /** Called inside the transaction that creates the run, so that the caller can write related rows. */
  onCreated?(database: Database): Promise<void>;
}

/**
 * Queues a run with its steps.
 *
 * @throws {JobError} `INVALID_RUN_REQUEST`, `CLUSTER_NOT_FOUND`, `IDEMPOTENCY_CONFLICT`
 */
export async function submitRun(engine: Engine, spec: RunSpec): Promise<RunRow> {
  getCluster(engine, spec.clusterId);
  validateSteps(spec.steps);
  const { idempotencyKey: key, kind, clusterId, trigger, classId, request = {} } = spec;
  const input = { kind, clusterId, classId, request };
  const ids = await runIdempotent(engine, { key, mutation: 'submit', input }, async (database) => {
    const createdAt = new Date(engine.clock.now());
    const data = { kind, clusterId, trigger, classId, createdAt, request: JSON.stringify(request) };
    const { id: runId } = await database.replicationRun.create({ data });
    const steps = spec.steps.map((step) => ({ ...step, runId, clusterId }));
    await checkTokens(database, steps);
    for (const batch of chunk(steps)) await database.replicationStep.createMany({ data: batch });
    await adoptForRollback(engine, database, { runId, clusterId, steps: spec.rollBack ?? [] });
    const rows = await database.replicationStep.findMany({ where: { runId } });
    await database.replicationRun.update({ where: { id: runId }, data: sumSteps(rows) });
    await spec.onCreated?.(database);
    return [runId];
  });
  const run = await engine.store.prisma.replicationRun.findUniqueOrThrow({ where: { id: ids[0] ?? 0 } });
  announceRuns(engine, [run]);
  return run;
}

/** Moves failed and cancelled steps into this run in order to remove their leftover guests. */
async function adoptForRollback(
  { handlers }: Engine,
  database: Database,
  { runId, clusterId, steps }: { runId: number; clusterId: string; steps: readonly number[] },
): Promise<void> {
  const leftovers = await database.replicationStep.findMany({
    where: {
      id: { in: [...steps] },
      clusterId,
      phase: { in: ['FAILED', 'CANCELLED'] },
      vmid: { not: null },
    },
  });
  // A rollback copies no data.
  const reset = { attempts: 0, notBefore: null, upid: null, finishedAt: null, bytesTotal: 0n, bytesDone: 0n };
  const changes = leftovers
    .filter(({ kind }) => handlers.steps[kind].createsGuest)
    .map((step) => {
      const parameters = updateRollbackState(step, { verdict: 'CANCEL', rounds: 0 });
      return { step, change: { ...reset, runId, phase: 'ROLLING_BACK' as const, parameters } };
    });
  await reopenSteps(database, changes);
}

/** Rejects steps that already exist, for example because two servers submitted them concurrently. */
async function checkTokens(database: Database, steps: readonly StepData[]): Promise<void> {
  const tokens = steps.map(({ token }) => token);
  const [existing] = await database.replicationStep.findMany({ where: { token: { in: tokens } }, take: 1 });
  if (existing === undefined) return;
  const message = `These steps were already submitted in run ${existing.runId}.`;
  throw new JobError('IDEMPOTENCY_CONFLICT', message);
}

/**
 * Checks that step tokens are unique and that each step depends only on earlier steps, which rules out
 * cycles.
 */
function validateSteps(steps: readonly NewStep[]): void {
  const earlierTokens = new Set<string>();
  for (const step of steps) {
    if (earlierTokens.has(step.token)) throw invalid(`two steps have the token ${step.token}`);
    const unknown = readPredecessors(step).find((token) => !earlierTokens.has(token));
    if (unknown !== undefined)
      throw invalid(`step ${step.token} depends on ${unknown}, which is not an earlier step`);
    earlierTokens.add(step.token);
  }
}

function invalid(reason: string): JobError {
  return new JobError('INVALID_RUN_REQUEST', `Cannot queue the run: ${reason}.`);
}

export interface IdempotencyOptions {
  /** The idempotency key. Requests without a key are not deduplicated. */
  key: string | undefined;
  mutation: string;
  input: unknown;
}

const resultSchema = z.array(z.int());

/**
 * Runs `work` in a transaction, at most once per key. A repeated request returns the stored result.
 *
 * @throws {JobError} `IDEMPOTENCY_CONFLICT` if the key was used with different input.
 * @throws {IdempotencyKeyError} If the key is invalid.
 */
export function runIdempotent(
  { store, clock }: Pick<JobRuntime, 'store' | 'clock'>,
  { key, mutation, input }: IdempotencyOptions,
  work: (database: Database) => Promise<number[]>,
): Promise<number[]> {
  if (key === undefined) return store.transaction(work);
  validateIdempotencyKey(key);
  const now = clock.now();
  const request = { key: `replication/${key}`, mutation, input: [mutation, input], now };
  // If two servers race on one key, the losing transaction is retried and returns the winner's result.
  return store.transaction(async (database) => {
    const existing = await findIdempotentResult(database, request);
    if (existing && 'conflict' in existing) {
      const message = 'The idempotency key was already used for a different request. Use a new key.';
      throw new JobError('IDEMPOTENCY_CONFLICT', message);
    }
    if (existing) return resultSchema.parse(JSON.parse(existing.result));
    const ids = await work(database);
    await saveIdempotentResult(database, request, JSON.stringify(ids));
    return ids;
  });
}
