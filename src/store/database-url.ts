import { isAbsolute, resolve } from 'node:path';
import { HubError } from '../lib/hub-error.ts';

export type DatabaseLocation =
  | { readonly provider: 'sqlite'; readonly file: string }
  | { readonly provider: 'postgresql'; readonly url: string };

export class DatabaseUrlError extends HubError {}

/**
 * Parses a `file:`, `postgres://` or `postgresql://` URL. Relative paths are resolved against `folder`.
 *
 * @throws {DatabaseUrlError} `DATABASE_URL_INVALID` for any other URL, and for a PostgreSQL schema other than `public`.
 */
export function parseDatabaseUrl(url: string, folder = process.cwd()): DatabaseLocation {
  if (/^postgres(ql)?:\/\//.test(url)) {
    if (new URLSearchParams(/\?(.*)/.exec(url)?.[1]).getAll('schema').some((name) => name !== 'public'))
      throw new DatabaseUrlError(
        'DATABASE_URL_INVALID',
        'DATABASE_URL cannot select a schema, because Template Hub uses "public". Remove the parameter "schema", and give Template Hub a database of its own',
      );
    return { provider: 'postgresql', url };
  }
  const file = /^file:(?:\/\/(?=\/))?(.+)$/.exec(url)?.[1]?.split('?')[0];
  if (file) return { provider: 'sqlite', file: isAbsolute(file) ? file : resolve(folder, file) };
  throw new DatabaseUrlError(
    'DATABASE_URL_INVALID',
    'DATABASE_URL must be file:<path> for SQLite or postgresql://… for PostgreSQL',
  );
}
