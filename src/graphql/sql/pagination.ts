import { RowRef, type SqlTarget } from '../../store/sql/row-ref.ts';
import { all, type Sql } from '../../store/sql/sql.ts';
import { RequestError } from '../errors.ts';
import { isAfter, readCursor, type Position } from './cursors.ts';
import { isDefined } from './filters.ts';
import { reverseOrder, type Orders, type RowQuery } from './rows.ts';

export const pageSize = { default: 50, max: 100 } as const;

/** Relay pagination arguments. */
export interface PageArguments {
  readonly first?: number | null;
  readonly last?: number | null;
  readonly after?: string | null;
  readonly before?: string | null;
}

/** Definition of a paginated list, shared by the resolver and the SQL planner. */
export interface PagedList<Args extends PageArguments, Values> {
  /** Prisma model name. */
  readonly model: string;
  orders(args: Args): Orders;
  /**
   * Validates the arguments and extracts the values that `where` needs.
   * @throws {RequestError} `BAD_USER_INPUT` if an argument is invalid.
   */
  read(args: Args): Values;
  where(values: Values, row: RowRef): Sql;
}

/** Parsed connection arguments: `form` determines the SQL text and `values` supplies its parameters. */
export interface PageRequest<Values> {
  readonly form: {
    readonly orders: Orders;
    readonly size: number;
    /** Whether the request paginates with `last` or `before`. */
    readonly backward: boolean;
  };
  readonly values: {
    readonly list: Values;
    readonly after: Position | null;
    readonly before: Position | null;
  };
}

export interface PageReader {
  readonly target: SqlTarget;
  /** Whether to skip the page size limit and return all rows by default. */
  readonly unlimited: boolean;
}

/** Default page size when limits are disabled, chosen to exceed the row count of any table. */
const allRows = 1_000_000;

/**
 * Parses the arguments of a connection field.
 * @throws {RequestError} `BAD_USER_INPUT` for conflicting arguments, or an invalid page size, cursor or
 * filter.
 */
export function parsePageRequest<Args extends PageArguments, Values>(
  list: PagedList<Args, Values>,
  args: Args,
  { target, unlimited }: PageReader,
): PageRequest<Values> {
  checkPage(args, unlimited);
  const orders = list.orders(args);
  const row = new RowRef(target, list.model, 't');
  const { first, last, after, before } = args;
  return {
    form: {
      orders,
      size: first ?? last ?? (unlimited ? allRows : pageSize.default),
      backward: isDefined(before) || isDefined(last),
    },
    values: {
      list: list.read(args),
      after: isDefined(after) ? readCursor(after, orders, row) : null,
      before: isDefined(before) ? readCursor(before, orders, row) : null,
    },
  };
}

function checkPage(args: PageArguments, unlimited: boolean): void {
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

const exclusive = [
  ['first', 'last'],
  ['after', 'before'],
  ['first', 'before'],
  ['last', 'after'],
] as const;

/**
 * Builds the query for a page, with one extra row to detect further pages. Backward pages are read in reverse
 * order.
 */
export function queryPage<Args extends PageArguments, Values>(
  list: PagedList<Args, Values>,
  { form: { orders, size, backward }, values }: PageRequest<Values>,
): RowQuery {
  return {
    model: list.model,
    where: (row) =>
      all([
        list.where(values.list, row),
        ...(values.after ? [isAfter(values.after, orders, row)] : []),
        ...(values.before ? [isAfter(values.before, reverseOrder(orders), row)] : []),
      ]),
    orders: backward ? reverseOrder(orders) : orders,
    limit: size + 1,
  };
}

export interface Page<Row> {
  readonly rows: readonly Row[];
  readonly hasNextPage: boolean;
  readonly hasPreviousPage: boolean;
}

/** Converts the result of `queryPage` into a page. */
export function toPage<Row>(
  found: readonly Row[],
  { form: { size, backward }, values }: PageRequest<unknown>,
): Page<Row> {
  const hasMore = found.length > size;
  const rows = hasMore ? found.slice(0, size) : found;
  return {
    rows: backward ? rows.toReversed() : rows,
    hasNextPage: backward ? values.before !== null : hasMore,
    hasPreviousPage: backward ? hasMore : values.after !== null,
  };
}

/** Returns the cost parameters of a connection: a base cost of 1 and the page size as multiplier. */
export function pageComplexity(page: PageArguments): { field: number; multiplier: number } {
  const size = page.first ?? page.last ?? pageSize.default;
  return { field: 1, multiplier: Math.max(1, size) };
}

/** Options of the `totalCount` field. The count query runs only if the field is selected. */
export const totalCountField = {
  description: 'Total number of matching items across all pages.',
  resolve: (page: { totalCount?: () => number | Promise<number> }) => page.totalCount?.() ?? 0,
};
