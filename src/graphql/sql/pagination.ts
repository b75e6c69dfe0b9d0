import { RowRef, type SqlTarget } from '../../store/sql/row-ref.ts';
import { all, type Sql } from '../../store/sql/sql.ts';
import { RequestError } from '../errors.ts';
import { isAfter, readCursor, type Position } from './cursors.ts';
import { isDefined } from './filters.ts';
import { reverseOrder, type Orders, type RowQuery } from './rows.ts';

/** How many rows a page has when nobody says, and how many at most. */
export const pageSize = { default: 50, max: 100 } as const;

/** The page that a connection is asked for. */
export interface PageArguments {
  readonly first?: number | null;
  readonly last?: number | null;
  readonly after?: string | null;
  readonly before?: string | null;
}

/** A list that is read in pages: one description for every way to read it. */
export interface PagedList<Args extends PageArguments, Values> {
  /** Prisma's name of the table. */
  readonly model: string;
  orders(args: Args): Orders;
  /**
   * Checks the arguments and picks what `where` needs of them.
   *
   * @throws {RequestError} BAD_USER_INPUT
   */
  read(args: Args): Values;
  /** What rows of the list fulfil. */
  where(values: Values, row: RowRef): Sql;
}

/** What is asked of a list. */
export interface PageRequest<Values> {
  readonly form: {
    readonly orders: Orders;
    /** Rows at most. */
    readonly size: number;
    /** Whether the page is at the end of what it is cut from. */
    readonly backward: boolean;
  };
  readonly values: {
    readonly list: Values;
    readonly after: Position | null;
    readonly before: Position | null;
  };
}

/** For whom a list is read. */
export interface PageReader {
  readonly target: SqlTarget;
  /** Whether any number of rows may be asked for, and all are meant when nothing is said. */
  readonly unlimited: boolean;
}

/** Rows of one page for who has no limit: more than there are. */
const allRows = 1_000_000;

/**
 * Reads what a page is asked for.
 *
 * @throws {RequestError} BAD_USER_INPUT when that makes no sense, or is more than is given at a time.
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
        `"${name}" must be from 0 to ${pageSize.max}: ask for further pages by cursor`,
      );
    }
  }
  for (const [one, other] of exclusive) {
    if (isDefined(args[one]) && isDefined(args[other]))
      throw new RequestError('BAD_USER_INPUT', `"${one}" and "${other}" can not be used together`);
  }
}

const exclusive = [
  ['first', 'last'],
  ['after', 'before'],
  ['first', 'before'],
  ['last', 'after'],
] as const;

/** The rows of a page and one more, which tells that there are more; from the end for a page that is there. */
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

/** A page as it is answered. */
export interface Page<Row> {
  readonly rows: readonly Row[];
  readonly hasNextPage: boolean;
  readonly hasPreviousPage: boolean;
}

/** Makes a page of what was found for `queryPage`. */
export function toPage<Row>(
  found: readonly Row[],
  { form: { size, backward }, values }: PageRequest<unknown>,
): Page<Row> {
  const more = found.length > size;
  const kept = more ? found.slice(0, size) : found;
  return {
    rows: backward ? kept.toReversed() : kept,
    hasNextPage: backward ? values.before !== null : more,
    hasPreviousPage: backward ? more : values.after !== null,
  };
}

/** What a page costs: one for itself, and what a row costs for each row. */
export function pageComplexity(page: PageArguments): { field: number; multiplier: number } {
  const size = page.first ?? page.last ?? pageSize.default;
  return { field: 1, multiplier: Math.max(1, size) };
}

/** The field for how many rows there are in all. The store is asked only when it is selected. */
export const totalCountField = {
  description: 'How many rows there are in all, on this page and the others.',
  resolve: (page: { totalCount?: () => number | Promise<number> }) => page.totalCount?.() ?? 0,
};
