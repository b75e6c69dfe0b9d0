import { z } from 'zod';
import * as enums from '../../../prisma/types.ts';
import { parseJson } from '../../lib/json.ts';
import { isStorable } from '../../lib/validation.ts';
import type { Column } from '../../store/tables.ts';
import { RequestError } from '../errors.ts';
import { all, any, never, type Condition } from './conditions.ts';

/** A sort column (Prisma field name) and direction. NULL sorts as the lowest value. */
export interface Order {
  readonly column: string;
  readonly direction: 'asc' | 'desc';
}

/** A sort column together with its type. */
export type SortKey = Order & Pick<Column, 'type' | 'nullable'>;

type Value = string | number | bigint | Date | null;

/**
 * The values of a row's sort columns. Unlike Prisma's `cursor` argument, a position remains valid if its row
 * is changed or deleted.
 */
type Position = readonly Value[];

/** Encodes a row's position as an opaque cursor: the name of the sort order, then the values as JSON. */
export function writeCursor(row: object, keys: readonly SortKey[]): string {
  const values = keys.map(({ column }) => {
    const value: unknown = Reflect.get(row, column);
    return typeof value === 'bigint' ? String(value) : value;
  });
  return Buffer.from(nameOrder(keys) + JSON.stringify(values)).toString('base64');
}

/** Joins the names of the sort columns, except the final tie-breaker that all sort orders share. */
function nameOrder(keys: readonly SortKey[]): string {
  return keys
    .slice(0, -1)
    .map(({ column }) => `${column} `)
    .join('');
}

/**
 * Decodes a cursor into a position.
 * @throws {RequestError} `BAD_USER_INPUT` if the cursor is malformed or belongs to a different sort order.
 */
export function readCursor(cursor: string, keys: readonly SortKey[]): Position {
  const name = nameOrder(keys);
  const text = Buffer.from(cursor, 'base64').toString('utf8');
  const values = text.startsWith(name) ? parseJson(text.slice(name.length)) : undefined;
  if (!Array.isArray(values) || values.length !== keys.length) throw invalidCursor();
  return keys.map(({ type, nullable }, index) => {
    if (values[index] === null && nullable) return null;
    const value = valueSchemas[type] ?? z.enum(listEnumValues(type) ?? []);
    const { success, data } = value.safeParse(values[index]);
    if (!success) throw invalidCursor();
    return data;
  });
}

const valueSchemas: Partial<Record<string, z.ZodType<Value>>> = {
  Int: z.int32(),
  String: z.string().refine(isStorable),
  BigInt: z
    .string()
    .regex(/^-?\d{1,19}$/)
    .transform((text) => BigInt(text))
    .refine(isStorable),
  DateTime: z.iso
    .datetime()
    .transform((text) => new Date(text))
    .refine(isStorable),
};

/** Lists the values of a Prisma enum in declaration order. Returns undefined for other types. */
function listEnumValues(type: string): string[] | undefined {
  const types: Partial<Record<string, object>> = enums;
  return types[type] && Object.keys(types[type]);
}

export function invalidCursor(): RequestError {
  return new RequestError(
    'BAD_USER_INPUT',
    'Invalid cursor for this list and sort order. Use "endCursor" or "startCursor" from a page of the same query.',
  );
}

/** Builds the condition for the rows that sort after a position. */
export function isAfter([value = null, ...values]: Position, [key, ...keys]: readonly SortKey[]): Condition {
  if (!key) return never;
  const isBeyond = compare(key, value, { inclusive: false });
  if (keys.length === 0) return isBeyond;
  // A range on the first column, outside the OR, lets the database seek in an index.
  return all([compare(key, value, { inclusive: true }), any([isBeyond, isAfter(values, keys)])]);
}

/** Matches the rows that sort after `value` in one column and, if `inclusive`, the rows that equal it. */
function compare(key: SortKey, value: Value, { inclusive }: { inclusive: boolean }): Condition {
  const { column, direction, nullable } = key;
  const isNull = { [column]: null };
  if (value === null)
    return any([
      ...(inclusive ? [isNull] : []),
      ...(direction === 'asc' ? [{ [column]: { not: null } }] : []),
    ]);
  const range = { [column]: toRange(key, value, inclusive) };
  return direction === 'desc' && nullable ? any([range, isNull]) : range;
}

function toRange({ type, direction }: SortKey, value: Value, inclusive: boolean): object {
  const ascending = listEnumValues(type);
  if (!ascending) return { [`${direction === 'asc' ? 'gt' : 'lt'}${inclusive ? 'e' : ''}`]: value };
  // Prisma has no range operators for enums. PostgreSQL sorts an enum in declaration order and SQLite sorts it
  // alphabetically, so a sortable enum must be declared in alphabetical order.
  const sorted = direction === 'asc' ? ascending : ascending.toReversed();
  return { in: sorted.slice(sorted.indexOf(String(value)) + (inclusive ? 0 : 1)) };
}
