import { z } from 'zod';
import * as enums from '../../../prisma/generated/sqlite/enums.ts';
import { isStorable } from '../../lib/validation.ts';
import { encodeColumns } from '../../store/sql/json-codec.ts';
import type { RowRef, SqlTarget } from '../../store/sql/row-ref.ts';
import { all, any, raw, sql, type Sql, type SqlValue } from '../../store/sql/sql.ts';
import type { Column } from '../../store/sql/tables.ts';
import { RequestError } from '../errors.ts';
import { writeOrderedBy, type Order, type Orders } from './rows.ts';

/**
 * A keyset pagination position, consisting of one value per sort column. A position remains valid even if the
 * row that it came from is changed or deleted.
 */
export type Position = readonly (SqlValue | null)[];

/**
 * Builds SQL that encodes a row's position as a JSON array. The array is prefixed with the names of the sort
 * columns, so that `readCursor` can reject a cursor from a different sort order.
 */
export function writePosition(orders: Orders, row: RowRef): Sql {
  const values = encodeColumns(
    row,
    orders.map(({ column }) => column),
  );
  const name = nameOrder(orders);
  return name === '' ? values : sql`concat(${raw(`'${name} '`)}, ${values})`;
}

/** Joins the names of the sort columns, except the final tie-breaker that all sort orders share. */
function nameOrder(orders: Orders): string {
  return orders
    .slice(0, -1)
    .map(({ column }) => column)
    .join();
}

/** Encodes a row's position in the sort order as an opaque pagination cursor. */
export function writeCursor(position: string): string {
  return Buffer.from(position).toString('base64');
}

const positionList = z.array(z.union([z.string(), z.number(), z.null()]));

/**
 * Decodes a cursor into a position.
 * @throws {RequestError} `BAD_USER_INPUT` if the cursor is malformed or belongs to a different sort order.
 */
export function readCursor(cursor: string, orders: Orders, row: RowRef): Position {
  const name = nameOrder(orders);
  const head = name === '' ? '' : `${name} `;
  const text = Buffer.from(cursor, 'base64').toString('utf8');
  const parsed = positionList.safeParse(
    text.startsWith(head) ? parseJson(text.slice(head.length)) : undefined,
  );
  if (parsed.data?.length !== orders.length) throw invalidCursor();
  const values = parsed.data;
  return orders.map(({ column }, columnIndex) => {
    const value = readValue(values[columnIndex] ?? null, row.describe(column), row.target.provider);
    if (value === undefined) throw invalidCursor();
    return value;
  });
}

function invalidCursor(): RequestError {
  return new RequestError(
    'BAD_USER_INPUT',
    'Invalid cursor for this list and sort order. Use "endCursor" or "startCursor" from a page of the same query.',
  );
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

const wholeNumber = z.int32();
const timeText = z.iso.datetime();
const enumValues: Readonly<Record<string, Readonly<Record<string, string>>>> = enums;

/** Parses one cursor value. Returns undefined if it is invalid for the column type. */
function readValue(
  value: string | number | null,
  column: Column,
  provider: SqlTarget['provider'],
): SqlValue | null | undefined {
  if (value === null) return column.nullable ? null : undefined;
  if (column.type === 'Int') return wholeNumber.safeParse(value).data;
  if (typeof value === 'string' && !isStorable(value)) return undefined;
  if (column.type === 'DateTime') return readTime(value, provider);
  if (typeof value === 'number') return undefined;
  if (column.isEnum) return Object.hasOwn(enumValues[column.type] ?? {}, value) ? value : undefined;
  return column.type === 'BigInt' ? readBigInt(value) : value;
}

/**
 * Parses the timestamp in a cursor. On SQLite, values that are not in ISO 8601 format are accepted unchanged,
 * because other tools may have stored timestamps in other formats.
 */
function readTime(value: string | number, provider: SqlTarget['provider']): string | number | undefined {
  const time = timeText.safeParse(value);
  if (time.success) return isStorable(new Date(time.data)) ? time.data : undefined;
  return provider === 'sqlite' ? value : undefined;
}

function readBigInt(value: string): bigint | undefined {
  if (!/^-?\d{1,19}$/.test(value)) return undefined;
  const number = BigInt(value);
  return isStorable(number) ? number : undefined;
}

/** Builds a SQL condition that matches the rows that sort after the given cursor position. */
export function isAfter(position: Position, orders: Orders, row: RowRef): Sql {
  const alternatives = orders.map((order, columnIndex) => {
    const equalPrefix = orders
      .slice(0, columnIndex)
      .map((previous, index) => columnEquals(row, previous, position[index] ?? null));
    return all([...equalPrefix, isBeyond(row, order, position[columnIndex] ?? null)]);
  });
  return all([...writeIndexBound(position, orders, row), any(alternatives)]);
}

/**
 * Builds an extra range condition on the first sort column. The condition does not change the result, but
 * allows the database to use an index seek.
 */
function writeIndexBound([value]: Position, [first, second]: Orders, row: RowRef): Sql[] {
  if (!first || !second || value === null || value === undefined) return [];
  const name = writeOrderedBy(row, first.column);
  if (first.direction === 'asc') return [sql`${name} >= ${value}`];
  return row.describe(first.column).nullable ? [] : [sql`${name} <= ${value}`];
}

function columnEquals(row: RowRef, { column }: Order, value: SqlValue | null): Sql {
  return value === null ? sql`${row.column(column)} IS NULL` : sql`${row.column(column)} = ${value}`;
}

/** Matches rows that sort after `value`. NULL sorts first in ascending order and last in descending order. */
function isBeyond(row: RowRef, { column, direction }: Order, value: SqlValue | null): Sql {
  const name = writeOrderedBy(row, column);
  if (direction === 'asc') return value === null ? sql`${name} IS NOT NULL` : sql`${name} > ${value}`;
  if (value === null) return sql`FALSE`;
  return row.describe(column).nullable
    ? sql`(${name} < ${value} OR ${name} IS NULL)`
    : sql`${name} < ${value}`;
}
