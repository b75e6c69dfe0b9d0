import type { RowRef } from './row-ref.ts';
import { join, raw, sql, type Sql } from './sql.ts';
import type { Column } from './tables.ts';

/** Writes columns of a row, and what else is to be known, as the text of a JSON list: exactly enough for `decodeColumn` to have the values again. */
export function encodeColumns(row: RowRef, names: readonly string[], others: readonly Sql[] = []): Sql {
  const facts = join([...names.map((name) => encodeColumn(row, name)), ...others]);
  return row.target.provider === 'sqlite'
    ? sql`json_array(${facts})`
    : sql`CAST(json_build_array(${facts}) AS TEXT)`;
}

/** Writes a column as `json_array` takes it. */
function encodeColumn(row: RowRef, name: string): Sql {
  const column = row.column(name);
  const { type } = row.describe(name);
  const isSqlite = row.target.provider === 'sqlite';
  if (type === 'BigInt') return sql`CAST(${column} AS TEXT)`;
  if (type === 'Float') return isSqlite ? sql`printf('%!.17g', ${column})` : sql`CAST(${column} AS TEXT)`;
  if (type === 'DateTime' && !isSqlite) return sql`to_char(${column}, ${isoTimestampFormat})`;
  return column;
}

/** How PostgreSQL writes a time as JavaScript does. */
export const isoTimestampFormat = raw(`'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'`);

/** A value as Prisma's client gives it. */
export type ColumnValue = string | number | boolean | bigint | Date | null;

/** Reads what `encodeColumns` wrote of a column, parsed already. */
export function decodeColumn({ type }: Pick<Column, 'type'>, written: unknown): ColumnValue {
  if (written === null) return null;
  const value = asScalar(written);
  switch (type) {
    case 'BigInt':
      return BigInt(value);
    case 'Float':
      return Number(value);
    case 'DateTime':
      return decodeTimestamp(value);
    case 'Boolean':
      // SQLite has numbers for truth values.
      return Boolean(value);
    default:
      return value;
  }
}

/** Columns are checked by the database already; this is for what else may stand in their place. */
function asScalar(value: unknown): string | number | boolean {
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') return value;
  throw new TypeError('a column was written as no value of JSON');
}

/** As Prisma takes times of SQLite: numbers are milliseconds, and what names no zone is UTC. */
export function decodeTimestamp(value: string | number | boolean): Date {
  if (typeof value === 'string') return new Date(timeZonePattern.test(value) ? value : `${value}Z`);
  return new Date(Math.trunc(Number(value)));
}

const timeZonePattern = /(?:[zZ]|[+-]\d\d:?\d\d)$|^\d{4}-\d\d-\d\d$/;

/** A list of a parsed JSON text. @throws {TypeError} when it is none: a fault of the program that wrote it. */
export function asList(value: unknown): readonly unknown[] {
  if (Array.isArray(value)) return value;
  throw new TypeError('a list was written as something else');
}

/** An object whose properties may be looked at. @throws {TypeError} when it is none. */
export function asRecord(value: unknown): Readonly<Record<string, unknown>> {
  if (isRecord(value)) return value;
  throw new TypeError('an object was expected');
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}
