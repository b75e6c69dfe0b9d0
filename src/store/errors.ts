import { statSync } from 'node:fs';
import { z } from 'zod';
import { describeError, HubError } from '../lib/hub-error.ts';
import { parseUnambiguousUrl } from '../lib/url-redaction.ts';
import { parseDatabaseUrl } from './database-url.ts';
import { isBrokenConnection } from './retry.ts';

/** The operation that failed, as worded in the message "The database cannot be opened/used". */
export type DatabaseAction = 'opened' | 'used';

/** A database failure. The message states which database failed, why, and how to fix the problem. */
export class DatabaseError extends HubError {}

/** Returns the `code` of a system, SQLite or PostgreSQL error, or an empty string. */
export function readErrorCode(error: unknown): string {
  return error instanceof Error && 'code' in error && typeof error.code === 'string' ? error.code : '';
}

export function isUniqueViolation(error: unknown): boolean {
  return readErrorCode(error) === 'P2002';
}

/**
 * Wraps a SQLite error in an error that explains the cause and how to fix it. A `HubError` is returned
 * unchanged.
 */
export function explainSqliteError(
  file: string,
  error: unknown,
  action: DatabaseAction = 'opened',
): HubError {
  if (error instanceof HubError) return error;
  const { code, reason, advice } = diagnoseSqlite(file, error);
  return new DatabaseError(code, `The database ${file} cannot be ${action}: ${reason}.\n${advice}`, {
    cause: error,
  });
}

interface Diagnosis {
  readonly code: string;
  readonly reason: string;
  readonly advice: string;
}

const chooseFileAdvice =
  'Set DATABASE_URL or --database to a writable file, for example file:./data/template-hub.db';
const restoreAdvice = 'Restore a backup, or choose another file with DATABASE_URL or --database.';

function diagnoseSqlite(file: string, error: unknown): Diagnosis {
  const pathProblem = (reason: string): Diagnosis => ({
    code: 'DATABASE_PATH',
    reason,
    advice: chooseFileAdvice,
  });
  const code = readErrorCode(error);
  if (isFolder(file)) return pathProblem('the path is a directory');
  if (code === 'EEXIST' || code === 'ENOTDIR')
    return pathProblem('a component of the path is not a directory');
  if (code === 'SQLITE_NOTADB') return pathProblem('the file is not a SQLite database');
  if (/^(EACCES|EPERM|SQLITE_PERM)$/.test(code)) return pathProblem('permission denied');
  if (code === 'EROFS') return pathProblem('the file system is read-only');
  if (/^SQLITE_(CANTOPEN|READONLY)/.test(code))
    return pathProblem('the file or its directory is not writable');
  if (/^(ENOSPC|SQLITE_FULL)$/.test(code))
    return { code: 'DATABASE_FULL', reason: 'the disk is full', advice: 'Free some disk space.' };
  if (/^SQLITE_(BUSY|LOCKED)/.test(code))
    return {
      code: 'DATABASE_BUSY',
      reason: 'it is locked by another process',
      advice: 'Stop that process or wait for it to finish.',
    };
  if (code.startsWith('SQLITE_IOERR_SHM'))
    return {
      code: 'DATABASE_PATH',
      reason: 'its file system is full, or does not support shared memory maps',
      advice: 'Keep the database on a local disk with free space, not on a network or FUSE file system.',
    };
  if (/^SQLITE_(CORRUPT|IOERR)/.test(code))
    return {
      code: 'DATABASE_DAMAGED',
      reason: `it is damaged (${describeError(error)})`,
      advice: restoreAdvice,
    };
  if (code === 'SQLITE_ERROR')
    return {
      code: 'DATABASE_UNRECOGNIZED',
      reason: `it belongs to another program (${describeError(error)})`,
      advice:
        'Choose another file. To migrate a database from the legacy Python application, run: template-hub import <file>',
    };
  return pathProblem(describeError(error));
}

function isFolder(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() ?? false;
}

/** SQLite error codes for a database that stays unwritable until an operator repairs it. */
export const unwritableSqliteCodes = /^SQLITE_(FULL|READONLY|IOERR|CANTOPEN|CORRUPT|NOTADB|PERM)/;

/** The schema of a Prisma error that wraps a database driver error. */
const driverErrorSchema = z.object({
  meta: z.object({
    driverAdapterError: z.object({
      cause: z.object({
        kind: z.string(),
        originalCode: z.string().optional(),
        originalMessage: z.string().optional(),
      }),
    }),
  }),
});

/**
 * Checks whether a SQLite code indicates an environment problem (space, permissions, locks, I/O) rather than
 * a bug.
 */
const isOperationalSqliteError = (code: string) =>
  unwritableSqliteCodes.test(code) || code.startsWith('SQLITE_BUSY');

/** Maps Prisma's connection error kinds to system error codes. */
const networkCodesByKind = new Map([
  ['DatabaseNotReachable', 'ECONNREFUSED'],
  ['ConnectionClosed', 'ECONNRESET'],
  ['SocketTimeout', 'ETIMEDOUT'],
]);

/** SQLSTATEs for a lost connection, a rejected login, exhausted resources, a shutdown, I/O and a read-only server. */
const operationalSqlStates = /^(08|28|53|57|58|25006|25P03)/;

/** Prisma's codes for a failed connection, an exhausted pool and a transaction that timed out. */
const operationalPrismaCodes = /^(P10\d\d|P2024|P2028|P2037)$/;

/** The messages of the PostgreSQL driver's connection errors, which have no code. */
const connectionErrorPattern = /connection terminated|when trying to connect|is not queryable/i;

/** Returns whether the database cannot be used at the moment, as opposed to having rejected one statement. */
export function isDatabaseUnavailable(error: unknown): boolean {
  if (error instanceof DatabaseError) return true;
  const parsed = driverErrorSchema.safeParse(error);
  const cause = parsed.data?.meta.driverAdapterError.cause;
  const code = cause?.originalCode ?? readErrorCode(error);
  return (
    networkCodesByKind.has(cause?.kind ?? '') ||
    isOperationalSqliteError(code) ||
    operationalSqlStates.test(code) ||
    operationalPrismaCodes.test(readErrorCode(error)) ||
    (!(error instanceof HubError) && connectionErrorPattern.test(describeError(error)))
  );
}

/** Returns the database's own message for a failed statement. Returns undefined for other errors. */
export function readDriverMessage(error: unknown): string | undefined {
  return driverErrorSchema.safeParse(error).data?.meta.driverAdapterError.cause.originalMessage;
}

interface DatabaseAddress {
  /** The database URL, in the format of `DATABASE_URL`. */
  readonly url: string;
  /** Base directory for a relative SQLite path. */
  readonly folder?: string;
}

/** Converts a connection or disk error to a user-facing error. Returns undefined for other errors. */
export function explainStoreError({ url, folder }: DatabaseAddress, error: unknown): HubError | undefined {
  const parsed = driverErrorSchema.safeParse(error);
  if (!parsed.success) return undefined;
  const { kind, originalCode = '', originalMessage = kind } = parsed.data.meta.driverAdapterError.cause;
  const location = parseDatabaseUrl(url, folder);
  const withCode = (code: string) => Object.assign(new Error(originalMessage), { code });
  if (location.provider === 'sqlite') {
    if (!isOperationalSqliteError(originalCode)) return undefined;
    return explainSqliteError(location.file, withCode(originalCode), 'used');
  }
  const code = networkCodesByKind.get(kind);
  return code === undefined ? undefined : explainPostgresqlError(url, withCode(code), 'used');
}

/**
 * Wraps a PostgreSQL error in an error that explains the cause and how to fix it. The message never contains
 * the password.
 */
export function explainPostgresqlError(
  url: string,
  error: unknown,
  action: DatabaseAction = 'opened',
): HubError {
  if (error instanceof HubError) return error;
  const { code, reason, advice } = diagnosePostgresql(unwrapAggregateError(error));
  const message = `The database ${describeDatabase(url)} cannot be ${action}: ${reason}.\n${advice}`;
  return new DatabaseError(code, message, { cause: error });
}

const correctUrlAdvice = 'Check DATABASE_URL. Expected format: postgresql://user:password@host:5432/database';

const startServerAdvice = 'Start PostgreSQL or check DATABASE_URL.';

/** Diagnoses an error by its SQLSTATE or system error code. */
function diagnosePostgresql(error: unknown): Diagnosis {
  const detail = describeError(error);
  const code = readErrorCode(error);
  const unreachable = (reason: string, advice: string) => ({ code: 'DATABASE_UNREACHABLE', reason, advice });
  if (/^(ECONNREFUSED|ETIMEDOUT|ECONNRESET|EPIPE|EHOSTUNREACH|ENETUNREACH|57P0[123])$/.test(code))
    return unreachable(`PostgreSQL is unreachable (${detail})`, startServerAdvice);
  if (/^(ENOTFOUND|EAI_AGAIN)$/.test(code))
    return unreachable('the host name cannot be resolved', correctUrlAdvice);
  if (code.startsWith('28'))
    return {
      code: 'DATABASE_LOGIN',
      reason: 'the user name or password was rejected',
      advice: correctUrlAdvice,
    };
  if (code === '3D000')
    return {
      code: 'DATABASE_MISSING',
      reason: 'it does not exist on the server',
      advice: 'Create it with createdb, or check DATABASE_URL.',
    };
  if (code === '42501')
    return {
      code: 'DATABASE_PERMISSION_DENIED',
      reason: detail,
      advice: 'Make the user the owner of the database: ALTER DATABASE … OWNER TO …',
    };
  if (/CERT|UNABLE_TO_VERIFY/.test(code))
    return {
      code: 'DATABASE_REFUSED',
      reason: `its TLS certificate is not trusted (${detail})`,
      advice:
        'Add sslrootcert=/path/to/ca.pem to DATABASE_URL, and use a host name that the certificate lists.',
    };
  const isProtocolViolation = code === '08P01';
  if (isProtocolViolation && detail.includes('startup parameter'))
    return {
      code: 'DATABASE_POOLER',
      reason: `PgBouncer rejected a connection setting (${detail})`,
      advice:
        'Add the parameter pgbouncer=true to DATABASE_URL, and remove settings such as statement_timeout.',
    };
  if (!isProtocolViolation && /timeout/i.test(detail))
    return unreachable('the connection timed out', startServerAdvice);
  // A load balancer or a container's port forwarder accepts and closes connections while PostgreSQL is down.
  if (isBrokenConnection(error)) return unreachable('the connection was closed', startServerAdvice);
  return { code: 'DATABASE_REFUSED', reason: detail, advice: correctUrlAdvice };
}

/**
 * Returns the first inner error. Connecting to a host with several addresses fails with an `AggregateError`
 * that has no message.
 */
function unwrapAggregateError(error: unknown): unknown {
  return error instanceof AggregateError && error.errors.length > 0 ? error.errors[0] : error;
}

function describeDatabase(url: string): string {
  const address = parseUnambiguousUrl(url);
  return address ? `${address.pathname.slice(1)} at ${address.host}` : 'at DATABASE_URL';
}
