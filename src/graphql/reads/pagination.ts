import { queryFromInfo } from '@pothos/plugin-prisma';
import type { DefaultConnectionArguments } from '@pothos/plugin-relay';
import type { GraphQLResolveInfo } from 'graphql';
import type PrismaTypes from '../../../prisma/generated/pothos/types.ts';
import type { Store } from '../../store/store.ts';
import { getColumn } from '../../store/tables.ts';
import type { GraphqlContext } from '../context.ts';
import { RequestError } from '../errors.ts';
import { sliceOrder, type ComputedOrder } from './computed-order.ts';
import { getDelegate } from './conditions.ts';
import { isAfter, readCursor, writeCursor, type Order, type SortKey } from './cursors.ts';
import { isDefined } from './filters.ts';

export const pageSize = { default: 50, max: 100 } as const;

/** Default page size when limits are disabled, chosen to exceed the row count of any table. */
const allRows = 1_000_000;

export const newestFirst: readonly Order[] = [{ column: 'id', direction: 'desc' }];

/** The rows of a connection. */
interface PagedList<Model extends keyof PrismaTypes> {
  readonly model: Model;
  readonly where?: PrismaTypes[Model]['Where'];
  /** Sort columns. Ties, and lists without an order, are sorted by ascending ID. */
  readonly orders?: readonly Order[];
  /** Replaces `orders`. It must rank exactly the rows that match `where`. */
  readonly computedOrder?: ComputedOrder;
  /** The columns to load for a type that would load whole rows. The Prisma plugin adds the selected relations. */
  readonly select?: PrismaTypes[Model]['Select'];
}

/** The paths within a Relay connection at which a query can select row fields. */
export const rowPaths = [['nodes'], ['edges', 'node']];

/**
 * Resolves a Relay connection with keyset pagination. The plugin's `prismaConnection` is not used, because
 * it skips a row if the cursor's row has been deleted.
 *
 * @throws {RequestError} `BAD_USER_INPUT` for conflicting arguments, or an invalid page size or cursor.
 */
export async function resolvePage<Model extends keyof PrismaTypes>(
  { model, where = {}, orders = [], computedOrder, select }: PagedList<Model>,
  {
    args,
    context,
    info,
  }: { args: DefaultConnectionArguments; context: GraphqlContext; info: GraphQLResolveInfo },
) {
  type Row = PrismaTypes[Model]['Shape'];
  const { store, unlimited } = context;
  checkPage(args, unlimited);
  const size = args.first ?? args.last ?? (unlimited ? allRows : pageSize.default);
  const backward = isDefined(args.before) || isDefined(args.last);
  const cursor = args.after ?? args.before ?? undefined;
  const keys = listSortKeys(store, model, orders);
  const keyColumns = Object.fromEntries(keys.map(({ column }) => [column, true]));
  const query = queryFromInfo({ context, info, paths: rowPaths, select: keyColumns });
  const columns = select ? { select: { ...select, ...keyColumns, ...query.include } } : query;
  const delegate = getDelegate<Row>(store, model);
  // The extra row shows whether another page follows.
  const take = size + 1;

  const readByColumns = async () => {
    const readOrder = backward ? keys.map(reverse) : keys;
    const rows = await delegate.findMany({
      ...columns,
      where: isDefined(cursor) ? { AND: [where, isAfter(readCursor(cursor, keys), readOrder)] } : where,
      orderBy: readOrder.map(toOrderBy),
      take,
    });
    return { hasMore: rows.length > size, edges: rows.slice(0, size).map((node) => new Edge(node, keys)) };
  };
  const readByRanks = async (order: ComputedOrder) => {
    const slice = sliceOrder(order, { cursor, backward, take });
    const shown = slice.slice(0, size);
    const rows = await delegate.findMany({ ...columns, where: { id: { in: shown.map(({ id }) => id) } } });
    const byId = new Map<unknown, Row>(rows.map((row) => [Reflect.get(row, 'id'), row]));
    const edges = shown.flatMap(({ id, cursor }) => {
      const node = byId.get(id);
      return node ? [{ node, cursor }] : [];
    });
    return { hasMore: slice.length > size, edges };
  };

  const { hasMore, edges } = await (computedOrder ? readByRanks(computedOrder) : readByColumns());
  if (backward) edges.reverse();
  return {
    edges,
    pageInfo: {
      hasNextPage: backward ? isDefined(cursor) : hasMore,
      hasPreviousPage: backward ? hasMore : isDefined(cursor),
      startCursor: edges[0]?.cursor ?? null,
      endCursor: edges.at(-1)?.cursor ?? null,
    },
    totalCount: () => delegate.count({ where }),
  };
}

/** A row of a page. Its cursor is encoded on demand, because most queries need only the last one. */
class Edge<Row extends object> {
  readonly node: Row;
  readonly #keys: readonly SortKey[];

  constructor(node: Row, keys: readonly SortKey[]) {
    this.node = node;
    this.#keys = keys;
  }

  get cursor(): string {
    return writeCursor(this.node, this.#keys);
  }
}

/** Returns the sort columns that have an effect: the first use of each column, up to and including the ID. */
function listSortKeys({ tables }: Store, model: string, orders: readonly Order[]): SortKey[] {
  const keys = new Map<string, SortKey>();
  for (const order of [...orders, { column: 'id', direction: 'asc' } as const]) {
    if (keys.has('id') || keys.has(order.column)) continue;
    keys.set(order.column, { ...getColumn(tables, model, order.column), ...order });
  }
  return [...keys.values()];
}

function reverse(key: SortKey): SortKey {
  return { ...key, direction: key.direction === 'asc' ? 'desc' : 'asc' };
}

/** NULL sorts as the lowest value, which is the default on SQLite but not on PostgreSQL. */
function toOrderBy({ column, direction, nullable }: SortKey): object {
  return {
    [column]: nullable ? { sort: direction, nulls: direction === 'asc' ? 'first' : 'last' } : direction,
  };
}

function checkPage(args: DefaultConnectionArguments, unlimited: boolean): void {
  for (const name of ['first', 'last'] as const) {
    const size = args[name] ?? 0;
    if (size < 0 || (size > pageSize.max && !unlimited)) {
      throw new RequestError(
        'BAD_USER_INPUT',
        `"${name}" must be from 0 to ${pageSize.max}. Use a cursor to fetch more pages.`,
      );
    }
  }
  for (const [name, other] of exclusive) {
    if (isDefined(args[name]) && isDefined(args[other]))
      throw new RequestError('BAD_USER_INPUT', `"${name}" and "${other}" cannot be used together.`);
  }
}

/**
 * Reads the `first` argument of a list that is not a connection.
 * @throws {RequestError} `BAD_USER_INPUT` if it is negative.
 */
export function readFirst({ first }: { readonly first?: number | null }): number | undefined {
  if (isDefined(first) && first < 0)
    throw new RequestError('BAD_USER_INPUT', '"first" must not be negative.');
  return first ?? undefined;
}

const exclusive = [
  ['first', 'last'],
  ['after', 'before'],
  ['first', 'before'],
  ['last', 'after'],
] as const;

/** Returns the cost parameters of a connection: a base cost of 1 and the page size as multiplier. */
export function pageComplexity(page: DefaultConnectionArguments): { field: number; multiplier: number } {
  const size = page.first ?? page.last ?? pageSize.default;
  return { field: 1, multiplier: Math.max(1, size) };
}
