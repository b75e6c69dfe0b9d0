import type { Clock } from '../../../lib/clock.ts';
import { LeaseLostError } from '../lease.ts';
import type { ReplicationLogger } from '../replication-logger.ts';
import type { StepRow } from '../rows.ts';
import type { Journal, ProgressEntry } from '../step/journal.ts';

/** Between two writes of a cluster's progress, milliseconds. */
const writeEveryMs = 1_000;

/** How far the steps under way on a cluster are: written all together, at most once a second. */
export interface ProgressBook {
  /** Notes how far a step is: it is written now, or with the next note of any step. */
  note(step: Pick<StepRow, 'id' | 'runId'>, progress: Omit<ProgressEntry, 'id' | 'runId'>): void;
  /** Drops what is not written of a step whose row is about to be written, and waits for what is. @throws {LeaseLostError} */
  close(step: Pick<StepRow, 'id'>): Promise<void>;
}

/** What a progress book is made of. */
interface ProgressBookOptions {
  readonly journal: Journal;
  readonly clock: Clock;
  readonly logger: ReplicationLogger;
}

export function createProgressBook({ journal, clock, logger }: ProgressBookOptions): ProgressBook {
  const open = new Map<number, ProgressEntry>();
  let writtenAt = Number.NEGATIVE_INFINITY;
  let writing: Promise<void> | undefined;
  let lost: LeaseLostError | undefined;

  async function write(): Promise<void> {
    const entries = [...open.values()];
    open.clear();
    writtenAt = clock.now();
    try {
      await journal.writeProgress(entries);
    } catch (error) {
      if (error instanceof LeaseLostError) lost = error;
      // Nothing is lost by it: the next note says more.
      else logger.warn({ err: error }, 'progress could not be written');
    } finally {
      writing = undefined;
    }
  }

  return {
    note: ({ id, runId }, progress) => {
      open.set(id, { id, runId, ...progress });
      const isDue = clock.now() - writtenAt >= writeEveryMs;
      if (isDue && writing === undefined && lost === undefined) writing = write();
    },
    close: async ({ id }) => {
      open.delete(id);
      await writing;
      if (lost !== undefined) throw lost;
    },
  };
}
