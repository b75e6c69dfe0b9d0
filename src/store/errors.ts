import { statSync } from 'node:fs';
import { z } from 'zod';
import { describeError, HubError } from '../lib/hub-error.ts';
import { parseUnambiguousUrl } from '../lib/url-redaction.ts';
import { parseDatabaseUrl } from './database-url.ts';

/** What cannot be done with a database. */
export type DatabaseAction = 'opened' | 'used';

/** The database cannot be opened or used; the message says which, why, and what to do. */
export class DatabaseError extends HubError {}

/** The `code` of an error of the system, of SQLite or of PostgreSQL; empty where it has none. */
export function readErrorCode(error: unknown): string {
  return error instanceof Error && 'code' in error && typeof error.code === 'string' ? error.code : '';
}

/** Whether a row was refused because another one has its key. */
export function isUniqueViolation(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === 'P2002';
}

/** Says why a SQLite file cannot be opened (or used), and what to do about it. Errors that say so themselves stay as they are. */
export function explainSqliteError(file: string, error: unknown, deed: DatabaseAction = 'opened'): HubError {
  if (error instanceof HubError) return error;
  const { code, reason, advice } = diagnoseSqlite(file, error);
  return new DatabaseError(code, `The database ${file} cannot be ${deed}: ${reason}.\n${advice}`, {
    cause: error,
  });
}

interface Diagnosis {
  readonly code: string;
  readonly reason: string;
  readonly advice: string;
}

const chooseFileAdvice =
  'Give DATABASE_URL or --database the path of a file that may be written: file:./data/template-hub.db';
const restoreAdvice = 'Restore a backup, or name another file with DATABASE_URL or --database.';

function diagnoseSqlite(file: string, error: unknown): Diagnosis {
  const cannot = (reason: string): Diagnosis => ({ code: 'DATABASE_PATH', reason, advice: chooseFileAdvice });
  const code = readErrorCode(error);
  if (isFolder(file)) return cannot('it is a folder');
  if (code === 'EEXIST' || code === 'ENOTDIR') return cannot('a part of its path is no folder');
  if (code === 'SQLITE_NOTADB') return cannot('it is a file of another kind');
  if (/^(EACCES|EPERM|SQLITE_PERM)$/.test(code)) return cannot('this user may not write there');
  if (code === 'EROFS') return cannot('its file system can only be read');
  if (/^SQLITE_(CANTOPEN|READONLY)/.test(code)) return cannot('it, or its folder, cannot be written');
  if (/^(ENOSPC|SQLITE_FULL)$/.test(code))
    return { code: 'DATABASE_FULL', reason: 'no space is left', advice: 'Make room on its file system.' };
  if (/^SQLITE_(BUSY|LOCKED)/.test(code))
    return {
      code: 'DATABASE_BUSY',
      reason: 'another program keeps it locked',
      advice: 'End that program, or wait until it has finished.',
    };
  if (/^SQLITE_(CORRUPT|IOERR)/.test(code))
    return {
      code: 'DATABASE_DAMAGED',
      reason: `it is damaged (${describeError(error)})`,
      advice: restoreAdvice,
    };
  if (code === 'SQLITE_ERROR')
    return {
      code: 'DATABASE_FOREIGN',
      reason: `it belongs to another program (${describeError(error)})`,
      advice: 'Name another file. Of the Python system: hub import <file> takes it over.',
    };
  return cannot(describeError(error));
}

function isFolder(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() ?? false;
}

/** SQLite error codes for a database that stays unwritable until an operator repairs it. */
export const unwritableSqliteCodes = /^SQLITE_(FULL|READONLY|IOERR|CANTOPEN|CORRUPT|NOTADB|PERM)/;

/** What Prisma says of an error of the database itself. */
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

/** Whether a code of SQLite is the weather's, not the program's: no space, no right, no lock, a broken disk. */
const isOperationalSqliteError = (code: string) =>
  unwritableSqliteCodes.test(code) || code.startsWith('SQLITE_BUSY');

/** Kinds of Prisma's for a PostgreSQL that does not answer, as codes of the network. */
const networkCodesByKind = new Map([
  ['DatabaseNotReachable', 'ECONNREFUSED'],
  ['ConnectionClosed', 'ECONNRESET'],
  ['SocketTimeout', 'ETIMEDOUT'],
]);

/** Where the database is. */
interface DatabaseAddress {
  /** A DATABASE_URL. */
  readonly url: string;
  /** Folder that a relative file counts from. */
  readonly folder?: string;
}

/** Says why an open database cannot be used, and what to do; undefined where the error is another one. */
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

/** Says why a database of PostgreSQL cannot be opened (or used), and what to do about it; the password is never shown. */
export function explainPostgresqlError(
  url: string,
  error: unknown,
  deed: DatabaseAction = 'opened',
): HubError {
  if (error instanceof HubError) return error;
  const { code, reason, advice } = diagnosePostgresql(unwrapAggregateError(error));
  const message = `The database ${describeDatabase(url)} cannot be ${deed}: ${reason}.\n${advice}`;
  return new DatabaseError(code, message, { cause: error });
}

const correctUrlAdvice = 'Correct DATABASE_URL: postgresql://user:password@host:5432/database';

/** SQLSTATEs and codes of the network, by what they mean here. */
const postgresqlDiagnoses: readonly (readonly [RegExp, Diagnosis | ((words: string) => Diagnosis)])[] = [
  [
    /^(ECONNREFUSED|ETIMEDOUT|ECONNRESET|EHOSTUNREACH|ENETUNREACH|57P03)$/,
    (words) => ({
      code: 'DATABASE_UNREACHABLE',
      reason: `PostgreSQL does not answer there (${words})`,
      advice: 'Start it, or correct DATABASE_URL.',
    }),
  ],
  [
    /^(ENOTFOUND|EAI_AGAIN)$/,
    { code: 'DATABASE_UNREACHABLE', reason: 'the host has no address', advice: correctUrlAdvice },
  ],
  [
    /^28/,
    { code: 'DATABASE_LOGIN', reason: 'it refuses the user or the password', advice: correctUrlAdvice },
  ],
  [
    /^3D000$/,
    {
      code: 'DATABASE_MISSING',
      reason: 'the server has no database of this name',
      advice: 'Make it with createdb, or correct DATABASE_URL.',
    },
  ],
  [
    /^42501$/,
    (words) => ({
      code: 'DATABASE_RIGHTS',
      reason: words,
      advice: 'Make the user the owner of the database: ALTER DATABASE … OWNER TO …',
    }),
  ],
  [
    /^08P01$/,
    (words) =>
      words.includes('startup parameter')
        ? {
            code: 'DATABASE_POOLER',
            reason: `a pgbouncer stands before it and refuses a setting (${words})`,
            advice:
              'Add pgbouncer=true to the parameters of DATABASE_URL, and take settings such as statement_timeout out of them.',
          }
        : rejectedDiagnosis(words),
  ],
];

function rejectedDiagnosis(words: string): Diagnosis {
  return { code: 'DATABASE_REFUSED', reason: words, advice: correctUrlAdvice };
}

function diagnosePostgresql(error: unknown): Diagnosis {
  const words = describeError(error);
  const code = readErrorCode(error);
  const found = postgresqlDiagnoses.find(([pattern]) => pattern.test(code))?.[1];
  if (found) return typeof found === 'function' ? found(words) : found;
  if (/timeout/i.test(words))
    return {
      code: 'DATABASE_UNREACHABLE',
      reason: 'it does not answer',
      advice: 'Start it, or correct DATABASE_URL.',
    };
  return rejectedDiagnosis(words);
}

/** Of a host with several addresses the reason of the first one: the error that gathers them says nothing. */
function unwrapAggregateError(error: unknown): unknown {
  return error instanceof AggregateError && error.errors.length > 0 ? error.errors[0] : error;
}

function describeDatabase(url: string): string {
  const address = parseUnambiguousUrl(url);
  return address ? `${address.pathname.slice(1)} at ${address.host}` : 'of DATABASE_URL';
}
