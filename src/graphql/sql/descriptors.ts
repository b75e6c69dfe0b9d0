import type { GraphQLObjectType } from 'graphql';
import type { ColumnValue } from '../../store/sql/json-codec.ts';
import type { RowRef, SqlTarget } from '../../store/sql/row-ref.ts';
import type { Sql } from '../../store/sql/sql.ts';
import type { PageArguments, PagedList } from './pagination.ts';
import type { Orders, RowList } from './rows.ts';

/** Column values keyed by Prisma field name. */
export type ColumnValues = Readonly<Record<string, ColumnValue>>;

/** Reads a column unchanged. */
export interface ColumnRead {
  readonly kind: 'column';
  readonly column: string;
  /** Sentinel value that is returned as null. */
  readonly none?: number;
}

/** Reads a Prisma relation, filtered and sorted by a Prisma query. */
export interface RelationRead {
  readonly kind: 'relation';
  readonly relation: string;
  readonly query: object;
}

/** Counts the related rows that match a Prisma `where` condition. */
export interface CountRead {
  readonly kind: 'count';
  readonly relation: string;
  readonly where: object;
}

/** Reads rows that are related by a join condition instead of a foreign key. */
export interface LinkRead {
  readonly kind: 'link';
  /** Prisma model of the related rows. */
  readonly model: string;
  readonly orders: Orders;
  /** Builds the join condition between a related `row` and its parent `from`. */
  where(row: RowRef, from: RowRef): Sql;
}

/** Computes a value from the row's own columns and, optionally, the current time. */
export interface ComputedRead {
  readonly kind: 'computed';
  readonly columns: readonly string[];
  /** Computes the field value. `now` returns the current time in epoch milliseconds. */
  compute(values: ColumnValues, now: () => number): unknown;
}

/**
 * Computes a value from a subquery: `write` builds SQL that returns JSON, and `finish` converts the parsed
 * JSON.
 */
export interface SubqueryRead<Value = unknown> {
  readonly kind: 'subquery';
  write(row: RowRef): Sql;
  finish(json: unknown): Value;
}

/**
 * Describes how to read a field from the database. The resolver and the SQL planner share this descriptor,
 * which is stored in the field's extensions. schema/plugins.ts adds it to fields that expose the column of
 * the same name.
 */
export type FieldRead = ColumnRead | RelationRead | CountRead | LinkRead | ComputedRead | SubqueryRead;

/** Returns the extensions that attach a read descriptor to a field. */
export function describeField(read: FieldRead): { readonly fieldRead: FieldRead } {
  return { fieldRead: read };
}

/** Returns the extensions of a field that exposes a column under another name or through its own resolver. */
export function exposesColumn(column: string): ReturnType<typeof describeField> {
  return describeField({ kind: 'column', column });
}

/** Reads the first row or all rows of a list. */
export interface RowsRead<Args = never, Values = unknown> {
  readonly kind: 'one' | 'list';
  readonly list: RowList<Values>;
  /**
   * Validates the arguments and extracts the values that the list query needs.
   * @throws {RequestError} `BAD_USER_INPUT` if an argument is invalid.
   */
  read(args: Args): Values;
}

/** Reads one page of a Relay connection. */
export interface PageRead {
  readonly kind: 'page';
  readonly list: PagedList<PageArguments, unknown>;
}

/** Reads an object by its global ID. */
export interface NodeRead {
  readonly kind: 'node';
}

export interface RowSelection {
  /** Returns whether a field with this name is selected at any depth below the root field. */
  selects(field: string): boolean;
  /** Builds SQL that serializes the selected fields of a row. */
  write(row: RowRef): Sql;
}

/** Computes one value from many rows. */
export interface AggregateRead<Args = never, Values = unknown, Row = unknown, Source = unknown> {
  readonly kind: 'aggregate';
  /**
   * Enables result caching for an expensive query. A write to one of these Prisma models, or to a model read
   * by the nested selection, invalidates the result.
   */
  readonly cacheModels?: readonly string[];
  /** Parses the field's arguments. @throws {RequestError} `BAD_USER_INPUT` if one is invalid. */
  read(args: Args): Values;
  /**
   * Builds a SELECT with the columns `facts` (JSON input for `parse`) and `written` (the serialized
   * selection). Row order does not matter.
   */
  select(values: Values, target: SqlTarget, selection: RowSelection): Sql;
  /** Parses the `facts` column of one row. */
  parse(values: unknown, target: SqlTarget): Row;
  /**
   * Returns true if the planner must defer to the resolver, for example to report an unknown cluster or node.
   */
  needsResolver?(rows: readonly Row[], values: Values): boolean;
  /** Computes the field value, or null if nothing matches. */
  aggregate(rows: readonly Row[], values: Values): Source | null;
}

/** Describes how to read a `Query` field. The resolver and the SQL planner share this descriptor. */
export type RootRead = RowsRead | PageRead | NodeRead | AggregateRead;

/** Returns the extensions that attach a read descriptor to a `Query` field. */
export function describeRoot(read: RootRead): { readonly rootRead: RootRead } {
  return { rootRead: read };
}

declare module 'graphql' {
  interface GraphQLFieldExtensions<_TSource, _TContext, _TArgs> {
    /** How the SQL planner reads the field. Undefined if the field requires its resolver. */
    fieldRead?: FieldRead;
    rootRead?: RootRead;
  }
}

const plainTypeExtension = 'plainType';

/**
 * Marks a type whose resolvers use only their parent object, so the planner can call them without a context.
 */
export const plainType = { [plainTypeExtension]: true } as const;

export function isPlainType({ extensions }: GraphQLObjectType): boolean {
  return extensions[plainTypeExtension] === true;
}
