import { z } from 'zod';
import { RowRef, type SqlTarget } from '../../store/sql/row-ref.ts';
import { empty, join, raw, sql, type Sql, type SqlValue } from '../../store/sql/sql.ts';

export interface RowQuery {
  /** Prisma model name. */
  readonly model: string;
  where(row: RowRef): Sql;
  readonly orders: Orders;
  readonly limit?: number;
}

const alias = 't';

/** Builds a SELECT statement. `write` supplies the select list. */
export function writeRowQuery(query: RowQuery, target: SqlTarget, write: (row: RowRef) => Sql): Sql {
  const row = new RowRef(target, query.model, alias);
  // Inline the limit instead of binding it, so that the database can choose a plan for that row count.
  const limit = query.limit === undefined ? empty : raw(` LIMIT ${query.limit}`);
  return sql`SELECT ${write(row)} FROM ${row.from} WHERE ${query.where(row)} ORDER BY ${writeOrder(query.orders, row)}${limit}`;
}

/** Builds a statement that counts all matching rows. */
export function writeCount({ model, where }: Pick<RowQuery, 'model' | 'where'>, target: SqlTarget): Sql {
  const row = new RowRef(target, model, alias);
  return sql`SELECT count(*) FROM ${row.from} WHERE ${where(row)}`;
}

/** Builds an equality condition for each Prisma field. Null and undefined values are skipped. */
export function equalColumns(
  values: Readonly<Record<string, SqlValue | null | undefined>>,
  row: RowRef,
): Sql[] {
  return Object.entries(values).flatMap(([name, value]) =>
    value === null || value === undefined ? [] : [sql`${row.column(name)} = ${value}`],
  );
}

export type Direction = 'asc' | 'desc';

/** A sort column (Prisma field name) and direction. NULL sorts as the lowest value. */
export interface Order {
  readonly column: string;
  readonly direction: Direction;
}

/** A sort order. The last column must be unique. */
export type Orders = readonly Order[];

export function reverseOrder(orders: Orders): Orders {
  return orders.map(({ column, direction }) => ({
    column,
    direction: direction === 'asc' ? 'desc' : 'asc',
  }));
}

/** Builds the terms of an ORDER BY clause. */
export function writeOrder(orders: Orders, row: RowRef): Sql {
  return join(
    orders.map(({ column, direction }) => writeOrderTerm(row, column, direction)),
    ', ',
  );
}

/**
 * Builds the sort expression for a column. PostgreSQL sorts enums in declaration order, so they are cast to
 * text to match SQLite.
 */
export function writeOrderedBy(row: RowRef, column: string): Sql {
  const name = row.column(column);
  const isOwnType = row.target.provider === 'postgresql' && row.describe(column).isEnum;
  return isOwnType ? sql`CAST(${name} AS TEXT) COLLATE "C"` : name;
}

/** Builds one ORDER BY term. NULL sorts as the lowest value on both SQLite and PostgreSQL. */
function writeOrderTerm(row: RowRef, column: string, direction: Direction): Sql {
  const name = writeOrderedBy(row, column);
  if (row.target.provider === 'sqlite' || !row.describe(column).nullable)
    return direction === 'asc' ? sql`${name}` : sql`${name} DESC`;
  return direction === 'asc' ? sql`${name} NULLS FIRST` : sql`${name} DESC NULLS LAST`;
}

/** Definition of an unpaginated list, shared by the resolver and the SQL planner. */
export interface RowList<Values> {
  /** Prisma model name. */
  readonly model: string;
  readonly orders: Orders;
  where(values: Values, row: RowRef): Sql;
  readonly limit?: number;
}

export const numberKeys = z.number();
export const stringKeys = z.string();

export interface KeyedRow<Key> {
  readonly id: Key;
}

/** Prisma `findMany` arguments that select rows by ID. */
export interface RowsToLoad<Key> {
  readonly where: { readonly id: { readonly in: Key[] } };
}

/** Maximum rows per statement. Each key uses one bind parameter. */
const loadBatchSize = 10_000;

/** Loads rows by primary key in batches. Rows that were deleted concurrently are omitted. */
export async function loadKeyed<Key, Row extends KeyedRow<Key>>(
  found: readonly KeyedRow<Key>[],
  load: (rows: RowsToLoad<Key>) => Promise<Row[]>,
): Promise<Map<Key, Row>> {
  const rows = new Map<Key, Row>();
  for (let start = 0; start < found.length; start += loadBatchSize) {
    const ids = found.slice(start, start + loadBatchSize).map(({ id }) => id);
    for (const row of await load({ where: { id: { in: ids } } })) rows.set(row.id, row);
  }
  return rows;
}
