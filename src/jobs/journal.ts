import type { Prisma } from '../../prisma/types.ts';
import type { Clock } from '../lib/clock.ts';
import type { Database } from '../store/database.ts';
import type { Store } from '../store/store.ts';
import { hasMadeProgress } from './advance.ts';
import type { JobEvents } from './events.ts';
import { guardStore, LeaseLostError, type Lease } from './lease.ts';
import { updateRunTotals } from './progress.ts';
import { isFinal, type RunRow, type StepRow } from './rows.ts';
import type { JobLogger } from './runtime.ts';

export type StepChange = Prisma.ReplicationStepUncheckedUpdateInput;
export type RunChange = Prisma.ReplicationRunUncheckedUpdateInput;

export interface ProgressEntry {
  id: number;
  runId: number;
  bytesDone: bigint;
  bytesPerSecond: number | null;
  progressAt: Date;
}

/**
 * Saves changes to steps and runs, and emits the corresponding events. Every method throws `LeaseLostError`
 * once the lease is lost.
 */
export interface Journal {
  /** Updates a step, calls `afterWrite` and refreshes the run's totals, all in one transaction. */
  writeStep(
    step: Pick<StepRow, 'id'>,
    change: StepChange,
    afterWrite?: (database: Database, step: StepRow) => Promise<void>,
  ): Promise<StepRow>;
  writeRun(
    run: Pick<RunRow, 'id'>,
    change: RunChange,
    afterWrite?: (database: Database, run: RunRow) => Promise<void>,
  ): Promise<RunRow>;
  /** Updates the progress of several steps and the totals of their runs in one transaction. */
  writeProgress(entries: readonly ProgressEntry[]): Promise<void>;
  /** Runs a short transaction that fails if the lease has been lost. */
  transaction<Result>(work: (database: Database) => Promise<Result>): Promise<Result>;
}

export function createJournal(options: {
  store: Store;
  lease: Lease;
  events: JobEvents;
  clock: Pick<Clock, 'now'>;
}): Journal {
  const { store, lease, events, clock } = options;
  const { transaction } = guardStore(store, lease);
  return {
    transaction,
    writeStep: async ({ id }, data, afterWrite) => {
      const { step, run } = await transaction(async (database) => {
        const change = endsCopy(data) ? { ...data, bytesPerSecond: null, progressAt: null } : data;
        const updated = await database.replicationStep.update({
          where: { id },
          data: { waitingFor: null, ...change },
        });
        if (data.phase !== undefined && hasMadeProgress(updated))
          await recordAdvance(database, updated.runId, new Date(clock.now()));
        await afterWrite?.(database, updated);
        return {
          step: updated,
          run: affectsRunTotals(data) ? await updateRunTotals(database, updated.runId) : undefined,
        };
      });
      events.emit('step', step);
      if (run !== undefined) events.emit('run', run);
      return step;
    },
    writeRun: async ({ id }, data, afterWrite) => {
      const run = await transaction(async (database) => {
        const updated = await database.replicationRun.update({ where: { id }, data });
        await afterWrite?.(database, updated);
        return updated;
      });
      events.emit('run', run);
      return run;
    },
    writeProgress: async (entries) => {
      const { steps, runs } = await transaction((database) => writeProgress(database, entries));
      for (const step of steps) events.emit('step', step);
      for (const run of runs) events.emit('run', run);
    },
  };
}

async function recordAdvance(database: Database, runId: number, advancedAt: Date): Promise<void> {
  await database.replicationRun.updateMany({ where: { id: runId }, data: { advancedAt } });
}

/** Returns whether an update changes the step's phase or task, making the stored transfer rate obsolete. */
function endsCopy({ phase, upid }: StepChange): boolean {
  return phase !== undefined || upid !== undefined;
}

function affectsRunTotals({ phase, bytesDone, bytesTotal }: StepChange): boolean {
  const ended = typeof phase === 'string' && isFinal({ phase });
  return ended || bytesDone !== undefined || bytesTotal !== undefined;
}

async function writeProgress(
  database: Database,
  entries: readonly ProgressEntry[],
): Promise<{ steps: StepRow[]; runs: RunRow[] }> {
  const steps: StepRow[] = [];
  for (const { id, runId: _runId, ...data } of entries)
    steps.push(await database.replicationStep.update({ where: { id }, data: { ...data, waitingFor: null } }));
  const runs: RunRow[] = [];
  const progressAt = entries.map((entry) => entry.progressAt).reduce((a, b) => (a > b ? a : b));
  for (const runId of new Set(entries.map((entry) => entry.runId)))
    runs.push(await updateRunTotals(database, runId, progressAt));
  return { steps, runs };
}

const writeEveryMs = 1_000;

/** Batches the progress of a cluster's active steps into at most one write per second. */
export interface ProgressTracker {
  /** Buffers the step's progress, and flushes the buffer if a write is due. */
  record(step: Pick<StepRow, 'id' | 'runId'>, progress: Omit<ProgressEntry, 'id' | 'runId'>): void;
  /**
   * Discards the step's buffered progress and waits for any pending write. Call this before updating the
   * step's row.
   *
   * @throws {LeaseLostError}
   */
  close(step: Pick<StepRow, 'id'>): Promise<void>;
}

interface ProgressTrackerOptions {
  readonly journal: Journal;
  readonly clock: Clock;
  readonly logger: JobLogger;
}

export function createProgressTracker({ journal, clock, logger }: ProgressTrackerOptions): ProgressTracker {
  const pending = new Map<number, ProgressEntry>();
  let writtenAt = Number.NEGATIVE_INFINITY;
  let writing: Promise<void> | undefined;
  let lost: LeaseLostError | undefined;

  async function write(): Promise<void> {
    const entries = [...pending.values()];
    pending.clear();
    writtenAt = clock.now();
    try {
      await journal.writeProgress(entries);
    } catch (error) {
      if (error instanceof LeaseLostError) lost = error;
      // Other errors are only logged, because the next progress update replaces the one that was not saved.
      else logger.warn({ err: error }, 'Failed to save step progress');
    } finally {
      writing = undefined;
    }
  }

  return {
    record: ({ id, runId }, progress) => {
      pending.set(id, { id, runId, ...progress });
      const isDue = Math.abs(clock.now() - writtenAt) >= writeEveryMs;
      if (isDue && writing === undefined && lost === undefined) writing = write();
    },
    close: async ({ id }) => {
      pending.delete(id);
      await writing;
      if (lost !== undefined) throw lost;
    },
  };
}
