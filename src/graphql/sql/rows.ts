import { z } from 'zod';
import { RowRef, type SqlTarget } from '../../store/sql/row-ref.ts';
import { empty, join, raw, sql, type Sql, type SqlValue } from '../../store/sql/sql.ts';
import type { Store } from '../../store/store.ts';

/** Which rows of a table a field is about, and in which order. */
export interface RowQuery {
  /** Prisma's name of the table. */
  readonly model: string;
  where(row: RowRef): Sql;
  readonly orders: Orders;
  /** How many at most; all when absent. */
  readonly limit?: number;
}

/** The name that the rows of a query have in its statement. */
const alias = 't';

/** Writes the statement that gives something of each row of a query. */
export function writeRowQuery(query: RowQuery, target: SqlTarget, write: (row: RowRef) => Sql): Sql {
  const row = new RowRef(target, query.model, alias);
  // The limit stands in the text, so that databases can plan for it: few rows are worth another way than many.
  const limit = query.limit === undefined ? empty : raw(` LIMIT ${query.limit}`);
  return sql`SELECT ${write(row)} FROM ${row.from} WHERE ${query.where(row)} ORDER BY ${writeOrder(query.orders, row)}${limit}`;
}

/** Writes the statement that counts the rows of a query, its limit left aside. */
export function writeCount({ model, where }: Pick<RowQuery, 'model' | 'where'>, target: SqlTarget): Sql {
  const row = new RowRef(target, model, alias);
  return sql`SELECT count(*) FROM ${row.from} WHERE ${where(row)}`;
}

/** What rows fulfil that have these values in the columns of these names (Prisma's); one that is not given is left aside. */
export function equalColumns(
  values: Readonly<Record<string, SqlValue | null | undefined>>,
  row: RowRef,
): Sql[] {
  return Object.entries(values).flatMap(([name, value]) =>
    value === null || value === undefined ? [] : [sql`${row.column(name)} = ${value}`],
  );
}

export type Direction = 'asc' | 'desc';

/** One column that rows are ordered by (its name is Prisma's). Rows without a value are before all others. */
export interface Order {
  readonly column: string;
  readonly direction: Direction;
}

/** The order of a list: what its rows are ordered by, last of all a column in which no two agree. */
export type Orders = readonly Order[];

/** The same rows from the other end. */
export function reverseOrder(orders: Orders): Orders {
  return orders.map(({ column, direction }) => ({
    column,
    direction: direction === 'asc' ? 'desc' : 'asc',
  }));
}

/** Writes what stands after ORDER BY. */
export function writeOrder(orders: Orders, row: RowRef): Sql {
  return join(
    orders.map(({ column, direction }) => writeOrderTerm(row, column, direction)),
    ', ',
  );
}

/** What rows are ordered by in a column. Words of an enum are texts: PostgreSQL would have them as they were declared. */
export function writeOrderedBy(row: RowRef, column: string): Sql {
  const name = row.column(column);
  const isOwnType = row.target.provider === 'postgresql' && row.describe(column).isEnum;
  return isOwnType ? sql`CAST(${name} AS TEXT) COLLATE "C"` : name;
}

/** SQLite has rows without a value first by itself; PostgreSQL has to be told. */
function writeOrderTerm(row: RowRef, column: string, direction: Direction): Sql {
  const name = writeOrderedBy(row, column);
  if (row.target.provider === 'sqlite' || !row.describe(column).nullable)
    return direction === 'asc' ? sql`${name}` : sql`${name} DESC`;
  return direction === 'asc' ? sql`${name} NULLS FIRST` : sql`${name} DESC NULLS LAST`;
}

/** A list that is read as a whole: one description for every way to read it. */
export interface RowList<Values> {
  /** Prisma's name of the table. */
  readonly model: string;
  readonly orders: Orders;
  /** What rows of the list fulfil. */
  where(values: Values, row: RowRef): Sql;
  /** How many at most; all when absent. */
  readonly limit?: number;
}

/** What rows are known by: numbers, or texts as clusters are. */
export const numberKeys = z.number();
export const stringKeys = z.string();

/** A row with its key. */
export interface KeyedRow<Key> {
  readonly id: Key;
}

/** Which rows Prisma is to load. */
export interface RowsToLoad<Key> {
  readonly where: { readonly id: { readonly in: Key[] } };
}

/** What a list is asked, and where. */
interface ListRequest<Values, Key> {
  readonly values: Values;
  readonly store: Store;
  readonly keys: z.ZodType<Key>;
}

/** Loads a list: one statement finds its rows, Prisma loads what is wanted of them. */
export async function loadList<Values, Key, Row extends KeyedRow<Key>>(
  { where, ...list }: RowList<Values>,
  { values, store, keys }: ListRequest<Values, Key>,
  load: (rows: RowsToLoad<Key>) => Promise<Row[]>,
): Promise<Row[]> {
  const query = { ...list, where: (row: RowRef) => where(values, row) };
  const statement = writeRowQuery(query, store, (row) => sql`${row.column('id')} AS id`);
  const found = z.array(z.object({ id: keys })).parse(await store.prisma.$queryRaw(statement));
  const rows = await loadKeyed(found, load);
  return found.flatMap(({ id }) => rows.get(id) ?? []);
}

/** Rows that are loaded by one statement: each key is a value of it. */
const loadBatchSize = 10_000;

/** Loads rows by their keys. Those that went meanwhile are missing. */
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
