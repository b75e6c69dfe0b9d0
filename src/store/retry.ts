import { z } from 'zod';
import { systemClock } from '../lib/clock.ts';
import { describeError } from '../lib/hub-error.ts';
import { retry } from '../lib/retry.ts';

const maxTransactionAttempts = 5;
const reconnectDelayMs = 50;

/**
 * Driver errors caused by a concurrent transaction: deadlocks, serialization failures and key violations.
 */
const conflictCauseSchema = z.object({
  kind: z.enum(['TransactionWriteConflict', 'UniqueConstraintViolation', 'ForeignKeyConstraintViolation']),
});

/** Matches transaction conflict errors. Prisma wraps these errors for statements, but not for commits. */
const conflictErrorSchema = z.union([
  z.object({ meta: z.object({ driverAdapterError: z.object({ cause: conflictCauseSchema }) }) }),
  z.object({ cause: conflictCauseSchema }),
]);

/** Runs a transaction once and calls `beforeCommit` immediately before committing. */
type TransactionAttempt<Result> = (beforeCommit: () => void) => Promise<Result>;

/**
 * Retries a transaction after a conflict, or after losing the connection during a statement.
 *
 * A connection lost during the commit is not retried, because the commit may have succeeded. Neither is one
 * lost between statements: PostgreSQL terminates stalled transactions, whose inputs may be stale by then.
 */
export function retryTransaction<Result>(transact: TransactionAttempt<Result>): Promise<Result> {
  let isCommitting = false;
  const delayAfter = (error: unknown, failures: number): number | undefined => {
    if (failures === maxTransactionAttempts) return undefined;
    // Other pooled connections may have broken at the same time.
    if (!isCommitting && isBrokenConnection(error)) return reconnectDelayMs;
    return conflictErrorSchema.safeParse(error).success ? 0 : undefined;
  };
  return retry({ clock: systemClock, delayAfter }, () => {
    isCommitting = false;
    return transact(() => {
      isCommitting = true;
    });
  });
}

/** Several pooled connections can break at once, so one retry is too few. */
const maxReadAttempts = 4;

/** Retries a read after a lost connection. Do not use it for writes, which may already have been applied. */
export function retryRead<Result>(read: () => Promise<Result>): Promise<Result> {
  const delayAfter = (error: unknown, failures: number): number | undefined =>
    failures < maxReadAttempts && isBrokenConnection(error) ? reconnectDelayMs : undefined;
  return retry({ clock: systemClock, delayAfter }, read);
}

const brokenConnectionPattern = /57P01|connection terminated|closed the connection|ECONNRESET/i;

/** Returns whether PostgreSQL or the network ended a connection that was open. */
export function isBrokenConnection(error: unknown): boolean {
  return brokenConnectionPattern.test(describeError(error));
}
