import { queryFromInfo } from '@pothos/plugin-prisma';
import type { GraphQLResolveInfo } from 'graphql';
import { z } from 'zod';
import { sql } from '../../store/sql/sql.ts';
import type { Store } from '../../store/store.ts';
import type { GraphqlContext } from '../context.ts';
import { writeCursor, writePosition } from './cursors.ts';
import type { RowsRead } from './descriptors.ts';
import {
  toPage,
  queryPage,
  parsePageRequest,
  type PageRequest,
  type PageArguments,
  type PagedList,
} from './pagination.ts';
import { loadKeyed, writeCount, writeRowQuery, type KeyedRow, type RowsToLoad } from './rows.ts';

interface RowsRequest<Args, Key> {
  readonly args: Args;
  readonly store: Store;
  /** Schema of the primary key. */
  readonly keys: z.ZodType<Key>;
}

/** Loads all matching rows: one SQL statement finds the sorted IDs, then Prisma loads the rows. */
export async function resolveList<Args, Values, Key, Row extends KeyedRow<Key>>(
  { list, read }: RowsRead<Args, Values>,
  { args, store, keys }: RowsRequest<Args, Key>,
  load: (rows: RowsToLoad<Key>) => Promise<Row[]>,
): Promise<Row[]> {
  const values = read(args);
  const statement = writeRowQuery(
    { ...list, where: (row) => list.where(values, row) },
    store,
    (row) => sql`${row.column('id')} AS id`,
  );
  const found = z.array(z.object({ id: keys })).parse(await store.prisma.$queryRaw(statement));
  const rows = await loadKeyed(found, load);
  return found.flatMap(({ id }) => rows.get(id) ?? []);
}

/** Loads the first row that matches the arguments, or returns null. */
export async function resolveOne<Args, Values, Key, Row extends KeyedRow<Key>>(
  read: RowsRead<Args, Values>,
  request: RowsRequest<Args, Key>,
  load: (rows: RowsToLoad<Key>) => Promise<Row[]>,
): Promise<Row | null> {
  return (await resolveList(read, request, load))[0] ?? null;
}

interface ConnectionRequest<Args> {
  readonly args: Args;
  readonly context: GraphqlContext;
  readonly info: GraphQLResolveInfo;
}

/**
 * Resolves a connection: one SQL statement finds the IDs, then Prisma loads the selected columns and
 * relations.
 */
export async function resolvePage<Args extends PageArguments, Values, Row extends KeyedRow<number>>(
  list: PagedList<Args, Values>,
  { args, context, info }: ConnectionRequest<Args>,
  load: (rows: RowsToLoad<number> & { select: { id: true } }) => Promise<Row[]>,
) {
  const { store, unlimited } = context;
  const request = parsePageRequest(list, args, { target: store, unlimited });
  const { rows: keys, ...pageFlags } = toPage(await findKeys(list, request, store), request);
  const query = queryFromInfo({ context, info, select: { id: true }, paths });
  const rows = await loadKeyed(keys, (batch) => load({ ...query, ...batch }));
  const edges = keys.flatMap(({ id, position }) => {
    const node = rows.get(id);
    return node ? [{ cursor: writeCursor(position), node }] : [];
  });
  return {
    edges,
    pageInfo: {
      ...pageFlags,
      startCursor: edges[0]?.cursor ?? null,
      endCursor: edges.at(-1)?.cursor ?? null,
    },
    totalCount: () => countRows(list, request, store),
  };
}

/** The paths within a Relay connection at which a query can select row fields. */
const paths = [['nodes'], ['edges', 'node']];

const keyList = z.array(z.object({ id: z.number(), position: z.string() }));

async function findKeys<Args extends PageArguments, Values>(
  list: PagedList<Args, Values>,
  request: PageRequest<Values>,
  store: Store,
) {
  const statement = writeRowQuery(
    queryPage(list, request),
    store,
    (row) => sql`${row.column('id')} AS id, ${writePosition(request.form.orders, row)} AS position`,
  );
  return keyList.parse(await store.prisma.$queryRaw(statement));
}

const countList = z.tuple([z.object({ count: z.coerce.number() })]);

async function countRows<Args extends PageArguments, Values>(
  { model, where }: PagedList<Args, Values>,
  { values }: PageRequest<Values>,
  store: Store,
): Promise<number> {
  const counted = writeCount({ model, where: (row) => where(values.list, row) }, store);
  const [{ count }] = countList.parse(await store.prisma.$queryRaw(sql`SELECT (${counted}) AS count`));
  return count;
}
