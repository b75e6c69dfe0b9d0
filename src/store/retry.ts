import { setTimeout as delay } from 'node:timers/promises';
import { z } from 'zod';
import { describeError } from '../lib/hub-error.ts';

/** So often a transaction is tried when others write the same rows first. */
const maxTransactionAttempts = 5;
/** After a connection broke, milliseconds. */
const reconnectDelayMs = 50;

/**
 * What the driver says where a transaction lost against another one: a deadlock, an order that PostgreSQL cannot keep, or a
 * unique row that the other wrote in between.
 */
const conflictCauseSchema = z.object({
  kind: z.enum(['TransactionWriteConflict', 'UniqueConstraintViolation']),
});

/** Prisma wraps it where a statement failed, raw ones under another code; where the commit did, it comes as it is. */
const conflictErrorSchema = z.union([
  z.object({ meta: z.object({ driverAdapterError: z.object({ cause: conflictCauseSchema }) }) }),
  z.object({ cause: conflictCauseSchema }),
]);

/** A try of a transaction; it calls `onWorked` when nothing is left to be done but to commit it. */
type TransactionAttempt<Result> = (onWorked: () => void) => Promise<Result>;

/**
 * Does a transaction again that was rolled back: for a conflict (then it reads what the other one wrote), or because its
 * connection broke under a statement. Where that broke while it was committed, it may have been, and is not repeated; nor where
 * it broke between two statements: PostgreSQL ends what stands still, and much may have changed since.
 */
export async function retryTransaction<Result>(transact: TransactionAttempt<Result>): Promise<Result> {
  for (let attempt = 1; ; attempt += 1) {
    let isWorked = false;
    try {
      return await transact(() => {
        isWorked = true;
      });
    } catch (error) {
      const isCut = !isWorked && isBrokenConnection(error);
      if (attempt === maxTransactionAttempts || !(isCut || conflictErrorSchema.safeParse(error).success))
        throw error;
      // The pool may hold several connections that were broken at once.
      if (isCut) await delay(reconnectDelayMs);
    }
  }
}

/** Tries of one read, and milliseconds between two: the pool may hold several connections that were broken at once. */
const [maxReadAttempts, readRetryDelayMs] = [4, 50];

/** Reads once more where the connection broke. What writes is not repeated here: it may have been done. */
export async function retryRead<Result>(read: () => Promise<Result>): Promise<Result> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await read();
    } catch (error) {
      if (attempt === maxReadAttempts || !isBrokenConnection(error)) throw error;
    }
    await delay(readRetryDelayMs);
  }
}

const brokenConnectionPattern = /57P01|connection terminated|closed the connection|ECONNRESET/i;

/** Whether a statement failed because its connection broke. */
function isBrokenConnection(error: unknown): boolean {
  return brokenConnectionPattern.test(describeError(error));
}
