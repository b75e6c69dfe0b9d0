import { z } from 'zod';
import type { Prisma } from '../../prisma/generated/sqlite/client.ts';
import { chunk } from '../store/chunk.ts';
import type { Database } from '../store/database.ts';
import { validateIdempotencyKey, findIdempotentResult, saveIdempotentResult } from '../store/idempotency.ts';
import { JobError } from './errors.ts';
import type { Engine } from './handlers.ts';
import { sumSteps } from './progress.ts';
import type { RunKind, RunRow, RunTrigger } from './rows.ts';
import { announceRuns, getCluster, type JobRuntime } from './runtime.ts';
import { updateRollbackState, readPredecessors } from './step-state.ts';

export type StepData = Prisma.ReplicationStepUncheckedCreateInput;

/** The columns of a step to queue. `sourceVmid` is 0 if the step has no source guest. */
export type NewStep = Omit<StepData, 'runId' | 'clusterId'>;

/** A run of any kind with its steps, as given by those who know what is to be made. */
export interface RunSpec<Step = NewStep> {
  kind: RunKind;
  clusterId: string;
  trigger: RunTrigger;
  classId?: number;
  idempotencyKey?: string;
  /** Kept as JSON in the run. */
  request?: Readonly<Record<string, unknown>>;
  steps: readonly Step[];
  /** Steps of earlier runs that left something under their id: they move to this run and are taken back. */
  rollBack?: readonly number[];
  /** Writes what goes with the run, in the transaction that creates it: with a run that is refused nothing is written. */
  onCreated?(database: Database): Promise<void>;
}

/** Queues a run with the steps it is to have. @throws ReplicationError INVALID_ORDER, CLUSTER_NOT_FOUND */
export async function submitRun(engine: Engine, order: RunSpec): Promise<RunRow> {
  getCluster(engine, order.clusterId);
  validateSteps(order.steps);
  const { idempotencyKey: key, kind, clusterId, trigger, classId, request = {} } = order;
  const input = { kind, clusterId, classId, request };
  const ids = await runIdempotent(engine, { key, mutation: 'submit', input }, async (database) => {
    const createdAt = new Date(engine.clock.now());
    const data = { kind, clusterId, trigger, classId, createdAt, request: JSON.stringify(request) };
    const { id: runId } = await database.replicationRun.create({ data });
    const steps = order.steps.map((step) => ({ ...step, runId, clusterId }));
    await checkTokens(database, steps);
    for (const some of chunk(steps)) await database.replicationStep.createMany({ data: some });
    await adoptForRollback(engine, database, { runId, clusterId, steps: order.rollBack ?? [] });
    const rows = await database.replicationStep.findMany({ where: { runId } });
    await database.replicationRun.update({ where: { id: runId }, data: sumSteps(rows) });
    await order.onCreated?.(database);
    return [runId];
  });
  const run = await engine.store.prisma.replicationRun.findUniqueOrThrow({ where: { id: ids[0] ?? 0 } });
  announceRuns(engine, [run]);
  return run;
}

/** Steps of earlier runs that left something move to this run, to be taken back. */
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
  for (const step of leftovers.filter(({ kind }) => handlers.steps[kind].createsGuest)) {
    const parameters = updateRollbackState(step, { verdict: 'CANCEL', rounds: 0 });
    const again = { attempts: 0, notBefore: null, upid: null, finishedAt: null } as const;
    await database.replicationStep.update({
      where: { id: step.id },
      // Nothing is copied by it any more.
      data: { runId, phase: 'TAKING_BACK', parameters, bytesTotal: 0n, bytesDone: 0n, ...again },
    });
  }
}

/** Of two servers that order the same thing at once, one comes second. */
async function checkTokens(database: Database, steps: readonly StepData[]): Promise<void> {
  const tokens = steps.map(({ token }) => token);
  const [known] = await database.replicationStep.findMany({ where: { token: { in: tokens } }, take: 1 });
  if (known === undefined) return;
  const message = `These steps were ordered before, in run ${known.runId}.`;
  throw new JobError('IDEMPOTENCY_CONFLICT', message);
}

/** Tokens are unique, and steps wait only for steps before them: so no two can wait for each other. */
function validateSteps(steps: readonly NewStep[]): void {
  const before = new Set<string>();
  for (const step of steps) {
    if (before.has(step.token)) throw invalid(`two steps have the token ${step.token}`);
    const unknown = readPredecessors(step).find((token) => !before.has(token));
    if (unknown !== undefined)
      throw invalid(`step ${step.token} waits for ${unknown}, which is not before it`);
    before.add(step.token);
  }
}

function invalid(why: string): JobError {
  return new JobError('INVALID_ORDER', `The run cannot be queued: ${why}.`);
}

export interface IdempotencyOptions {
  /** Without one the work is simply done. */
  key: string | undefined;
  mutation: string;
  input: unknown;
}

const resultSchema = z.array(z.int());

/**
 * Does work in a transaction, once for a key: a repeat gets the ids that the first one gave.
 * @throws ReplicationError IDEMPOTENCY_CONFLICT when the key was used with another input, IdempotencyKeyError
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
  // The same key may come to two servers at once: the second one is done again, and gets what the first gave.
  return store.transaction(async (database) => {
    const known = await findIdempotentResult(database, request);
    if (known && 'conflict' in known) {
      const message = 'The idempotency key was already used for a different request. Use a new key.';
      throw new JobError('IDEMPOTENCY_CONFLICT', message);
    }
    if (known) return resultSchema.parse(JSON.parse(known.result));
    const ids = await work(database);
    await saveIdempotentResult(database, request, JSON.stringify(ids));
    return ids;
  });
}
