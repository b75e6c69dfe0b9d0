import type { GraphQLObjectType } from 'graphql';
import type { ColumnValue } from '../../store/sql/json-codec.ts';
import type { RowRef, SqlTarget } from '../../store/sql/row-ref.ts';
import type { Sql } from '../../store/sql/sql.ts';
import type { PageArguments, PagedList } from './pagination.ts';
import type { Orders, RowList } from './rows.ts';

/** Columns of a row by Prisma's names. */
export type ColumnValues = Readonly<Record<string, ColumnValue>>;

/** A column as it is. */
export interface ColumnRead {
  readonly kind: 'column';
  readonly column: string;
  /** A number that stands for no value. */
  readonly none?: number;
}

/** A relation of Prisma's, with the query that narrows and orders it in Prisma's words. */
export interface RelationRead {
  readonly kind: 'relation';
  readonly relation: string;
  readonly query: object;
}

/** How many rows a relation of Prisma's leads to that fulfil a condition in Prisma's words. */
export interface CountRead {
  readonly kind: 'count';
  readonly relation: string;
  readonly where: object;
}

/** Rows that belong to a row by what their columns say, without a key in the store. */
export interface LinkRead {
  readonly kind: 'link';
  /** Prisma's name of their table. */
  readonly model: string;
  readonly orders: Orders;
  /** What a row fulfils that belongs to the row `from`. */
  where(row: RowRef, from: RowRef): Sql;
}

/** A value that follows from columns of its row alone, and from the time where that is asked for. */
export interface ComputedRead {
  readonly kind: 'computed';
  readonly columns: readonly string[];
  /** `now` gives epoch milliseconds. */
  compute(facts: ColumnValues, now: () => number): unknown;
}

/** A value that follows from rows of other tables, which an SQL expression gathers as JSON. */
export interface SubqueryRead<Value = unknown> {
  readonly kind: 'subquery';
  write(row: RowRef): Sql;
  finish(gathered: unknown): Value;
}

/**
 * How a field of a row is read. It stands in the extensions of the field beside its resolver, which goes by it as the
 * read planner does. schema/plugins.ts adds it to fields that expose the column of the same name.
 */
export type FieldRead = ColumnRead | RelationRead | CountRead | LinkRead | ComputedRead | SubqueryRead;

/** The extensions by which a field says how it is read. */
export function describeField(read: FieldRead): { readonly fieldRead: FieldRead } {
  return { fieldRead: read };
}

/** Returns the extensions of a field that exposes a column under another name or through its own resolver. */
export function exposesColumn(column: string): ReturnType<typeof describeField> {
  return describeField({ kind: 'column', column });
}

/** One row, or all rows, of a list. */
export interface RowsRead<Args = never, Values = unknown> {
  readonly kind: 'one' | 'list';
  readonly list: RowList<Values>;
  /**
   * Checks the arguments and picks what the list needs of them.
   *
   * @throws {RequestError} BAD_USER_INPUT
   */
  read(args: Args): Values;
}

/** A page of a list. */
export interface PageRead {
  readonly kind: 'page';
  readonly list: PagedList<PageArguments, unknown>;
}

/** Whatever has a global id. */
export interface NodeRead {
  readonly kind: 'node';
}

/** What is wanted of rows besides their facts. */
export interface RowSelection {
  /** Whether a field of this name is selected anywhere in the answer. */
  selects(field: string): boolean;
  /** What is written of each row. */
  write(row: RowRef): Sql;
}

/** Something that is arranged from facts of many rows. */
export interface AggregateRead<Args = never, Values = unknown, Row = unknown, Source = unknown> {
  readonly kind: 'aggregate';
  /**
   * The tables (by Prisma's names) that all facts are of, where it takes long to read them: they are kept until one of
   * these is written, or one of what is selected of their rows.
   */
  readonly cacheModels?: readonly string[];
  /** @throws {RequestError} BAD_USER_INPUT */
  read(args: Args): Values;
  /** Writes the SELECT that gives, of each row, its `facts` as JSON and the text `written`; in any order. */
  select(values: Values, target: SqlTarget, wanted: RowSelection): Sql;
  /** Reads what was written of a row. */
  parse(facts: unknown, target: SqlTarget): Row;
  /**
   * Whether a mistyped name may be why this was found, and no more: the resolver is to look.
   */
  needsResolver?(rows: readonly Row[], values: Values): boolean;
  /** null when there is nothing. */
  aggregate(rows: readonly Row[], values: Values): Source | null;
}

/**
 * How a field of Query is read. It stands in the extensions of the field beside its resolver, which goes by it as the
 * read planner does.
 */
export type RootRead = RowsRead | PageRead | NodeRead | AggregateRead;

/** The extensions by which a field of Query says how it is read. */
export function describeRoot(read: RootRead): { readonly rootRead: RootRead } {
  return { rootRead: read };
}

declare module 'graphql' {
  interface GraphQLFieldExtensions<_TSource, _TContext, _TArgs> {
    /** Absent if only the resolver can read the field. */
    fieldRead?: FieldRead;
    rootRead?: RootRead;
  }
}

const plainTypeExtension = 'plainType';

/** The extensions of a type whose fields follow from its object alone: their resolvers need neither context nor store. */
export const plainType = { [plainTypeExtension]: true } as const;

/** Whether a type says so of itself. */
export function isPlainType({ extensions }: GraphQLObjectType): boolean {
  return extensions[plainTypeExtension] === true;
}
