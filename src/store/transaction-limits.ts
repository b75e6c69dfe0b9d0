/**
 * How long a transaction may take. The user's data decides the size of most of them, such as an import, the record
 * of a scan or a class's roster, so all share one limit that fits the largest on a busy host. A tighter one would fail
 * the same work on every attempt.
 *
 * The locks of a server that hangs are freed much sooner, by the session timeouts in `postgresql/connection.ts`.
 */
import type { DatabaseLocation } from './database-url.ts';
import type { Database } from './database.ts';
import { DatabaseError, readErrorCode } from './errors.ts';

const limitMinutes = 10;
const limitMs = limitMinutes * 60_000;

/** Prisma's options, in milliseconds. `maxWait` exceeds `timeout`, because on SQLite transactions run one at a time. */
export const transactionLimits = { maxWait: limitMs + 30_000, timeout: limitMs };

/** Converts Prisma's error for an exceeded limit to `DATABASE_TIMEOUT`. Returns other errors unchanged. */
export function explainTransactionError(error: unknown): unknown {
  // Prisma uses the same code for the misuse of a transaction, which is a bug.
  if (readErrorCode(error) !== 'P2028' || !/expired transaction|in the given time/.test(String(error)))
    return error;
  return new DatabaseError(
    'DATABASE_TIMEOUT',
    `A database transaction took more than ${limitMinutes} minutes, and was rolled back.\n` +
      'Check the load on this host and on the database, and try again.',
    { cause: error },
  );
}

/**
 * Stops PostgreSQL from taking a long computation in the current transaction for a hung server. This is only for
 * commands that a person runs: a server's locks must be freed soon, so that another server can take over.
 */
export async function allowLongComputation(
  database: Database,
  provider: DatabaseLocation['provider'],
): Promise<void> {
  if (provider === 'postgresql')
    await database.$executeRawUnsafe(`SET LOCAL idle_in_transaction_session_timeout = ${limitMs}`);
}
