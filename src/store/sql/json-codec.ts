import type { RowRef } from './row-ref.ts';
import { join, raw, sql, type Sql } from './sql.ts';
import type { Column } from './tables.ts';

/**
 * Builds SQL that encodes columns and extra expressions as a JSON array, which `decodeColumn` restores
 * losslessly.
 */
export function encodeColumns(row: RowRef, names: readonly string[], others: readonly Sql[] = []): Sql {
  const values = join([...names.map((name) => encodeColumn(row, name)), ...others]);
  return row.target.provider === 'sqlite'
    ? sql`json_array(${values})`
    : sql`CAST(json_build_array(${values}) AS TEXT)`;
}

function encodeColumn(row: RowRef, name: string): Sql {
  const column = row.column(name);
  const { type } = row.describe(name);
  const isSqlite = row.target.provider === 'sqlite';
  if (type === 'BigInt') return sql`CAST(${column} AS TEXT)`;
  if (type === 'Float') return isSqlite ? sql`printf('%!.17g', ${column})` : sql`CAST(${column} AS TEXT)`;
  if (type === 'DateTime' && !isSqlite) return sql`to_char(${column}, ${isoTimestampFormat})`;
  return column;
}

/** PostgreSQL `to_char` format that matches `Date.toISOString`. */
export const isoTimestampFormat = raw(`'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'`);

/** A column value as returned by the Prisma client. */
export type ColumnValue = string | number | boolean | bigint | Date | null;

/** Converts an element of the JSON array produced by `encodeColumns` back to a column value. */
export function decodeColumn({ type }: Pick<Column, 'type'>, encoded: unknown): ColumnValue {
  if (encoded === null) return null;
  const value = asScalar(encoded);
  switch (type) {
    case 'BigInt':
      return BigInt(value);
    case 'Float':
      return Number(value);
    case 'DateTime':
      return decodeTimestamp(value);
    case 'Boolean':
      // SQLite stores booleans as integers.
      return Boolean(value);
    default:
      return value;
  }
}

function asScalar(value: unknown): string | number | boolean {
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') return value;
  throw new TypeError('Expected a JSON scalar as the column value');
}

/**
 * Decodes a SQLite timestamp as Prisma does: numbers are epoch milliseconds, and strings without a zone are
 * UTC.
 */
export function decodeTimestamp(value: string | number | boolean): Date {
  if (typeof value === 'string') return new Date(timeZonePattern.test(value) ? value : `${value}Z`);
  return new Date(Math.trunc(Number(value)));
}

const timeZonePattern = /(?:[zZ]|[+-]\d\d:?\d\d)$|^\d{4}-\d\d-\d\d$/;

export function asList(value: unknown): readonly unknown[] {
  if (Array.isArray(value)) return value;
  throw new TypeError('Expected an array');
}

export function asRecord(value: unknown): Readonly<Record<string, unknown>> {
  if (isRecord(value)) return value;
  throw new TypeError('Expected an object');
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}
