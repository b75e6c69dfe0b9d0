import { encodeGlobalID } from '@pothos/plugin-relay';
import {
  getNamedType,
  getNullableType,
  isListType,
  isNonNullType,
  isObjectType,
  type GraphQLField,
  type GraphQLObjectType,
} from 'graphql';
import { z } from 'zod';
import { asList, decodeColumn, encodeColumns, type ColumnValue } from '../../../store/sql/json-codec.ts';
import type { RowRef } from '../../../store/sql/row-ref.ts';
import { all, empty, raw, sql, type Sql } from '../../../store/sql/sql.ts';
import type {
  ComputedRead,
  CountRead,
  FieldRead,
  LinkRead,
  RelationRead,
  SubqueryRead,
} from '../descriptors.ts';
import { writeOrder, type Order, type Orders } from '../rows.ts';
import { isColumnCompatible, writeColumn, writeNumberOr } from './column-json.ts';
import { joinParts, ResolverFallback, type JsonParts } from './json-parts.ts';
import { collectSubfields, type SelectedField } from './selections.ts';
import type { PlanScope } from './types.ts';
import { createValueWriter } from './value-json.ts';

/** What is selected of a row. */
export interface SelectedRow {
  readonly type: GraphQLObjectType;
  readonly fields: readonly SelectedField[];
  readonly row: RowRef;
}

/** Writes what is selected of a row as JSON. undefined when a field is not described: the whole is left alone. */
export function writeRow({ type, fields, row }: SelectedRow, scope: PlanScope): JsonParts | undefined {
  const parts: JsonParts[number][] = ['{'];
  for (const [place, field] of fields.entries()) {
    const value = writeField({ type, row }, field, scope);
    if (!value) return undefined;
    parts.push(`${place === 0 ? '' : ','}"${field.key}":`, ...value);
  }
  return [...parts, '}'];
}

interface Owner {
  readonly type: GraphQLObjectType;
  readonly row: RowRef;
}

function writeField({ type, row }: Owner, selected: SelectedField, scope: PlanScope): JsonParts | undefined {
  if (selected.name === '__typename') return [`"${type.name}"`];
  const field = type.getFields()[selected.name];
  if (!field || field.args.length > 0) return undefined;
  const read = field.extensions.fieldRead;
  if (read) return writeDescribed(read, { field, selected, row }, scope);
  return selected.name === 'id' && isNode(type) ? writeGlobalId(type, row, scope) : undefined;
}

function isNode(type: GraphQLObjectType): boolean {
  return type.getInterfaces().some(({ name }) => name === 'Node');
}

function writeGlobalId({ name }: GraphQLObjectType, row: RowRef, { placeholders }: PlanScope): JsonParts {
  // Of a number it is made a few times faster: there are two hundred ids on some screens.
  const encode =
    row.describe('id').type === 'Int'
      ? (written: string) => btoa(`${name}:${written}`)
      : (written: string) => encodeGlobalID(name, String(JSON.parse(written)));
  return ['"', ...placeholders.add(`id of ${name}`, writeColumn(row, 'id', placeholders), encode), '"'];
}

function writeDescribed(read: FieldRead, shown: RowField, scope: PlanScope): JsonParts | undefined {
  const { field, row } = shown;
  switch (read.kind) {
    case 'column':
      if (!isColumnCompatible(row, read.column, getNamedType(field.type))) return undefined;
      return read.none === undefined
        ? writeColumn(row, read.column, scope.placeholders)
        : writeNumberOr(row.column(read.column), read.none);
    case 'relation':
      return writeRelated(read, shown, scope);
    case 'link':
      return writeLinked(read, shown, scope);
    case 'count':
      return writeCount(read, row);
    case 'computed':
      return finishComputed(read, shown, [encodeColumns(row, read.columns)], scope);
    default:
      return finishSubquery(read, shown, [read.write(row)], scope);
  }
}

function writeCount({ relation, where }: CountRead, row: RowRef): JsonParts {
  const { other, condition } = row.follow(relation);
  const counted = all([condition, readRelationQuery({ where }).where(other)]);
  return [sql`(SELECT count(*) FROM ${other.from} WHERE ${counted})`];
}

function writeRelated(
  { relation, query }: RelationRead,
  shown: RowField,
  scope: PlanScope,
): JsonParts | undefined {
  const { other, condition } = shown.row.follow(relation);
  const { where, orders, limit } = readRelationQuery(query);
  return writeNestedRows({ row: other, where: all([condition, where(other)]), orders, limit }, shown, scope);
}

function writeLinked(
  { model, where, orders }: LinkRead,
  shown: RowField,
  scope: PlanScope,
): JsonParts | undefined {
  const row = shown.row.sibling(model);
  return writeNestedRows({ row, where: where(row, shown.row), orders }, shown, scope);
}

function writeNestedRows(
  rows: RowSource,
  { field, selected }: RowField,
  scope: PlanScope,
): JsonParts | undefined {
  const type = getNamedType(field.type);
  if (!isObjectType(type)) return undefined;
  const fields = collectSubfields(type, selected, scope.selectionContext);
  const one = writeRow({ type, fields, row: rows.row }, scope);
  if (!one) return undefined;
  if (isListType(getNullableType(field.type))) return writeList(rows, one);
  return writeFirst(rows, one, isNonNullType(field.type) ? fallBackOnNull(scope) : ['null']);
}

/** What must be there and is not is an error, which the resolvers tell. */
function fallBackOnNull({ placeholders }: PlanScope): JsonParts {
  return placeholders.add('missing', [], () => {
    throw new ResolverFallback();
  });
}

/** A field as it is selected of a row. */
export interface RowField {
  readonly field: GraphQLField<unknown, unknown>;
  readonly selected: SelectedField;
  readonly row: RowRef;
}

/** Works a value out of the columns of a row, which are written as a JSON list. */
function finishComputed(
  { columns, compute }: ComputedRead,
  { field, selected, row }: RowField,
  written: JsonParts,
  { selectionContext, placeholders }: PlanScope,
): JsonParts | undefined {
  const write = createValueWriter(field.type, selected, { selectionContext });
  if (!write) return undefined;
  const described = columns.map((name) => [name, row.describe(name)] as const);
  return placeholders.add(selected, written, (text, now) => {
    const values = asList(JSON.parse(text));
    const facts: Record<string, ColumnValue> = {};
    for (const [place, [name, column]] of described.entries())
      facts[name] = decodeColumn(column, values[place]);
    return write(compute(facts, now));
  });
}

/** Works a value out of what was gathered of other rows, which is written as JSON. */
function finishSubquery(
  { finish }: SubqueryRead,
  { field, selected }: RowField,
  written: JsonParts,
  { selectionContext, placeholders }: PlanScope,
): JsonParts | undefined {
  const write = createValueWriter(field.type, selected, { selectionContext });
  return write && placeholders.add(selected, written, (text) => write(finish(JSON.parse(text))));
}

/** Which rows are shown in a row. */
export interface RowSource {
  readonly row: RowRef;
  readonly where: Sql;
  readonly orders: Orders;
  readonly limit?: number | undefined;
}

/** Writes rows as a JSON list, each by its pieces. */
export function writeList(rows: RowSource, one: JsonParts): JsonParts {
  // Without rows there is NULL, which counts for nothing between the brackets.
  return [
    '[',
    sql`(SELECT string_agg(one, ',') FROM (${select(rows, sql`${joinParts(one)} AS one`)}) AS list)`,
    ']',
  ];
}

/** Writes the first of rows; `none` where there is none. */
export function writeFirst(rows: RowSource, one: JsonParts, none: JsonParts): JsonParts {
  return [sql`coalesce((${select({ ...rows, limit: 1 }, joinParts(one))}), ${joinParts(none)})`];
}

function select({ row, where, orders, limit }: RowSource, what: Sql): Sql {
  const order = orders.length === 0 ? empty : sql` ORDER BY ${writeOrder(orders, row)}`;
  const most = limit === undefined ? empty : raw(` LIMIT ${limit}`);
  return sql`SELECT ${what} FROM ${row.from} WHERE ${where}${order}${most}`;
}

const scalarSchema = z.union([z.string(), z.number(), z.boolean()]);
const directionSchema = z.enum(['asc', 'desc']);
const orderSchema = z.record(z.string(), directionSchema);

/** The words of Prisma's queries that relations are narrowed and ordered by: others have to be added here first. */
const relationQuerySchema = z.strictObject({
  where: z.record(z.string(), z.union([scalarSchema, z.strictObject({ not: scalarSchema })])).default({}),
  orderBy: z.union([orderSchema, z.array(orderSchema)]).default([]),
  take: z.int().optional(),
});

/** A query about the rows of a relation, in the planner's words. */
export interface RelationQuery {
  readonly orders: readonly Order[];
  readonly limit: number | undefined;
  where(row: RowRef): Sql;
}

/** Reads a query in Prisma's words. */
function readRelationQuery(query: object): RelationQuery {
  const { where, orderBy, take } = relationQuerySchema.parse(query);
  return {
    orders: [orderBy]
      .flat()
      .flatMap((one) => Object.entries(one).map(([column, by]) => ({ column, direction: by }))),
    limit: take,
    where: (row) => all(Object.entries(where).map(([name, wanted]) => compare(row.column(name), wanted))),
  };
}

function compare(
  column: Sql,
  wanted: z.output<typeof scalarSchema> | { not: z.output<typeof scalarSchema> },
): Sql {
  return typeof wanted === 'object' ? sql`${column} <> ${wanted.not}` : sql`${column} = ${wanted}`;
}
