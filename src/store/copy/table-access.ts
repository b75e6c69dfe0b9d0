import type { CopiedModel } from './list-models.ts';

/** A row by Prisma's names. */
export type Row = Readonly<Record<string, unknown>>;

/** What a copy needs of a table, whichever it is. */
interface TableAccess {
  findMany(query: object): Promise<Row[]>;
  createMany(query: { data: readonly Row[] }): Promise<unknown>;
  deleteMany(): Promise<unknown>;
  count(): Promise<number>;
}

/** Finds a table in a Prisma client or in one of its transactions. */
export function openTable(database: object, { model }: CopiedModel): TableAccess {
  const delegate: unknown = Reflect.get(database, model.charAt(0).toLowerCase() + model.slice(1));
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- Prisma has no common type for its model delegates.
  return delegate as TableAccess;
}

/** Rows that are read, and written, at once. */
const batch = 500;

/** Reads a table from its beginning to its end, in the order of its key. */
export async function* readBatches(database: object, copied: CopiedModel): AsyncGenerator<Row[]> {
  const orderBy = copied.key.map((name) => ({ [name]: 'asc' }));
  let last: Row | undefined;
  do {
    const where = last && isAfter(last, copied.key);
    const rows = await openTable(database, copied).findMany({ where, orderBy, take: batch });
    if (rows.length > 0) yield rows;
    last = rows[batch - 1];
  } while (last);
}

/** A condition for the rows that come after one. Its first part lets the database begin there in its index. */
function isAfter(row: Row, key: readonly string[]): object {
  const [first = ''] = key;
  const later = key.map((name, index) => ({
    ...Object.fromEntries(key.slice(0, index).map((before) => [before, row[before]])),
    [name]: { gt: row[name] },
  }));
  return { AND: [{ [first]: { gte: row[first] } }, { OR: later }] };
}
