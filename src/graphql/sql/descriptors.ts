import type { GraphQLObjectType } from 'graphql';
import type { ColumnValue } from '../../store/sql/json-codec.ts';
import type { RowRef, SqlTarget } from '../../store/sql/row-ref.ts';
import type { Sql } from '../../store/sql/sql.ts';
import type { PageArguments, PagedList } from './pagination.ts';
import type { Orders, RowList } from './rows.ts';

/** Column values keyed by Prisma field name. */
export type ColumnValues = Readonly<Record<string, ColumnValue>>;

/** Describes a field that returns the value of one column. */
export interface ColumnRead {
  readonly kind: 'column';
  readonly column: string;
  /** A sentinel column value that the GraphQL field returns as null. */
  readonly none?: number;
}

/** Describes a field that returns related rows, filtered and sorted by a Prisma query. */
export interface RelationRead {
  readonly kind: 'relation';
  readonly relation: string;
  readonly query: object;
}

/** Describes a field that counts the related rows that match a Prisma `where` condition. */
export interface CountRead {
  readonly kind: 'count';
  readonly relation: string;
  readonly where: object;
}

/** Describes a field whose related rows are found by a custom join instead of a foreign key. */
export interface LinkRead {
  readonly kind: 'link';
  /** Prisma model of the related rows. */
  readonly model: string;
  readonly orders: Orders;
  /** Builds the join condition between a related `row` and its parent `from`. */
  where(row: RowRef, from: RowRef): Sql;
}

/** Describes a field that is computed from the row's columns and, optionally, the current time. */
export interface ComputedRead {
  readonly kind: 'computed';
  readonly columns: readonly string[];
  /** Computes the field value. `now` returns the current time in epoch milliseconds. */
  compute(values: ColumnValues, now: () => number): unknown;
}

/**
 * Describes a field that is computed by a subquery. `write` builds SQL that returns JSON, and `finish`
 * converts the parsed JSON to the field value.
 */
export interface SubqueryRead<Value = unknown> {
  readonly kind: 'subquery';
  write(row: RowRef): Sql;
  finish(json: unknown): Value;
}

/**
 * Describes how to read a field from the database. The descriptor is stored in the field's extensions and
 * used by both the resolver and the SQL planner. Fields that expose a column of the same name get a
 * descriptor automatically (see schema/plugins.ts).
 */
export type FieldRead = ColumnRead | RelationRead | CountRead | LinkRead | ComputedRead | SubqueryRead;

/** Returns the extensions that attach a read descriptor to a field. */
export function describeField(read: FieldRead): { readonly fieldRead: FieldRead } {
  return { fieldRead: read };
}

/**
 * Returns field extensions that tell the SQL planner which column a field reads. Required if the field has a
 * custom resolver or is not named after the column.
 */
export function exposesColumn(column: string): ReturnType<typeof describeField> {
  return describeField({ kind: 'column', column });
}

/** Describes a root field that returns either the first matching row or all matching rows. */
export interface RowsRead<Args = never, Values = unknown> {
  readonly kind: 'one' | 'list';
  readonly list: RowList<Values>;
  /**
   * Validates the arguments and extracts the values that the list query needs.
   * @throws {RequestError} `BAD_USER_INPUT` if an argument is invalid.
   */
  read(args: Args): Values;
}

/** Describes a root field that returns one page of a Relay connection. */
export interface PageRead {
  readonly kind: 'page';
  readonly list: PagedList<PageArguments, unknown>;
}

/** Describes a root field that looks up an object by its global ID. */
export interface NodeRead {
  readonly kind: 'node';
}

export interface RowSelection {
  /** Returns whether a field with this name is selected at any depth below the root field. */
  selects(field: string): boolean;
  /** Builds SQL that serializes the selected fields of a row. */
  write(row: RowRef): Sql;
}

/** Describes a root field that aggregates several rows into one value. */
export interface AggregateRead<Args = never, Values = unknown, Row = unknown, Source = unknown> {
  readonly kind: 'aggregate';
  /**
   * The Prisma models that the query reads. If set, the result is cached until one of these models changes.
   * Changes to models that nested fields read also invalidate the result.
   */
  readonly cacheModels?: readonly string[];
  /**
   * Parses the field's arguments.
   *
   * @throws {RequestError} `BAD_USER_INPUT` if an argument is invalid.
   */
  read(args: Args): Values;
  /**
   * Builds a SELECT with the columns `facts` (JSON input for `parse`) and `written` (the serialized
   * selection). Row order does not matter.
   */
  select(values: Values, target: SqlTarget, selection: RowSelection): Sql;
  /** Parses the values to aggregate from the JSON in a row's `facts` column. */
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
 * Type extensions that declare that a type's resolvers depend only on the parent object. The SQL planner can
 * call such resolvers without a request context.
 */
export const plainType = { [plainTypeExtension]: true } as const;

export function isPlainType({ extensions }: GraphQLObjectType): boolean {
  return extensions[plainTypeExtension] === true;
}

declare module 'graphql' {
  interface GraphQLObjectTypeExtensions {
    /** The Prisma model that stores this type. */
    model?: keyof import('../../../prisma/generated/pothos/types.ts').default;
  }
}
