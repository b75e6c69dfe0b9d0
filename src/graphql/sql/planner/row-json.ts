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
import type { ComputedRead, CountRead, FieldRead, RelationRead, SubqueryRead } from '../descriptors.ts';
import { writeOrder, type Order, type Orders } from '../rows.ts';
import { isColumnCompatible, writeColumn, writeNumberOr } from './column-json.ts';
import { joinParts, ResolverFallback, type JsonParts } from './json-parts.ts';
import { collectSubfields, type SelectedField } from './selections.ts';
import type { PlanScope } from './types.ts';
import { createValueWriter } from './value-json.ts';

export interface SelectedRow {
  readonly type: GraphQLObjectType;
  readonly fields: readonly SelectedField[];
  readonly row: RowRef;
}

/**
 * Builds SQL that serializes the selected fields of a row as JSON. Returns undefined if any field needs a
 * resolver.
 */
export function writeRow(selectedRow: SelectedRow, scope: PlanScope): JsonParts | undefined {
  const parts: JsonParts[number][] = ['{'];
  for (const [index, field] of selectedRow.fields.entries()) {
    const value = writeField(selectedRow, field, scope);
    if (!value) return undefined;
    parts.push(`${index === 0 ? '' : ','}"${field.key}":`, ...value);
  }
  return [...parts, '}'];
}

function writeField(
  { type, row }: SelectedRow,
  selected: SelectedField,
  scope: PlanScope,
): JsonParts | undefined {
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
  // `btoa` is several times faster than the general encoder and is safe for integer IDs. Speed matters
  // because some dashboard pages request 200 IDs.
  const encode =
    row.describe('id').type === 'Int'
      ? (content: string) => btoa(`${name}:${content}`)
      : (content: string) => encodeGlobalID(name, String(JSON.parse(content)));
  return ['"', ...placeholders.add(`id of ${name}`, writeColumn(row, 'id', placeholders), encode), '"'];
}

function writeDescribed(read: FieldRead, rowField: RowField, scope: PlanScope): JsonParts | undefined {
  const { field, row } = rowField;
  switch (read.kind) {
    case 'column':
      if (!isColumnCompatible(row, read.column, getNamedType(field.type))) return undefined;
      return read.none === undefined
        ? writeColumn(row, read.column, scope.placeholders)
        : writeNumberOr(row.column(read.column), read.none);
    case 'relation':
      return writeRelated(read, rowField, scope);
    case 'link': {
      const other = row.sibling(read.model);
      return writeNestedRows(
        { row: other, where: read.where(other, row), orders: read.orders },
        rowField,
        scope,
      );
    }
    case 'count':
      return writeCount(read, row);
    case 'computed':
      return finishComputed(read, rowField, [encodeColumns(row, read.columns)], scope);
    default:
      return finishSubquery(read, rowField, [read.write(row)], scope);
  }
}

function writeCount({ relation, where }: CountRead, row: RowRef): JsonParts {
  const { other, condition } = row.follow(relation);
  const counted = all([condition, readRelationQuery({ where }).where(other)]);
  return [sql`(SELECT count(*) FROM ${other.from} WHERE ${counted})`];
}

function writeRelated(
  { relation, query }: RelationRead,
  rowField: RowField,
  scope: PlanScope,
): JsonParts | undefined {
  const { other, condition } = rowField.row.follow(relation);
  const { where, orders, limit } = readRelationQuery(query);
  return writeNestedRows(
    { row: other, where: all([condition, where(other)]), orders, limit },
    rowField,
    scope,
  );
}

function writeNestedRows(
  rows: RowSource,
  { field, selected }: RowField,
  scope: PlanScope,
): JsonParts | undefined {
  const type = getNamedType(field.type);
  if (!isObjectType(type)) return undefined;
  const fields = collectSubfields(type, selected, scope.selectionContext);
  const item = writeRow({ type, fields, row: rows.row }, scope);
  if (!item) return undefined;
  if (isListType(getNullableType(field.type))) return writeList(rows, item);
  return writeFirst(rows, item, isNonNullType(field.type) ? fallBackOnNull(scope) : ['null']);
}

/** Returns a placeholder that triggers a fallback to the resolvers if a required related row is missing. */
function fallBackOnNull({ placeholders }: PlanScope): JsonParts {
  return placeholders.add('missing', [], () => {
    throw new ResolverFallback();
  });
}

export interface RowField {
  readonly field: GraphQLField<unknown, unknown>;
  readonly selected: SelectedField;
  readonly row: RowRef;
}

/** Adds a placeholder that computes a field from a JSON array of column values. */
function finishComputed(
  { columns, compute }: ComputedRead,
  { field, selected, row }: RowField,
  content: JsonParts,
  { selectionContext, placeholders }: PlanScope,
): JsonParts | undefined {
  const write = createValueWriter(field.type, selected, { selectionContext });
  if (!write) return undefined;
  const described = columns.map((name) => [name, row.describe(name)] as const);
  return placeholders.add(selected, content, (text, now) => {
    const values = asList(JSON.parse(text));
    const columnValues: Record<string, ColumnValue> = {};
    for (const [index, [name, column]] of described.entries())
      columnValues[name] = decodeColumn(column, values[index]);
    return write(compute(columnValues, now));
  });
}

/** Adds a placeholder that computes a field from the JSON result of a subquery. */
function finishSubquery(
  { finish }: SubqueryRead,
  { field, selected }: RowField,
  content: JsonParts,
  { selectionContext, placeholders }: PlanScope,
): JsonParts | undefined {
  const write = createValueWriter(field.type, selected, { selectionContext });
  return write && placeholders.add(selected, content, (text) => write(finish(JSON.parse(text))));
}

/** The FROM, WHERE, ORDER BY and LIMIT clauses of a subquery. */
export interface RowSource {
  readonly row: RowRef;
  readonly where: Sql;
  readonly orders: Orders;
  readonly limit?: number | undefined;
}

/** Builds SQL that serializes rows as a JSON array. */
export function writeList(rows: RowSource, item: JsonParts): JsonParts {
  // With no rows, `string_agg` returns NULL. `concat` ignores it, which yields `[]`.
  return [
    '[',
    sql`(SELECT string_agg(one, ',') FROM (${select(rows, sql`${joinParts(item)} AS one`)}) AS list)`,
    ']',
  ];
}

/** Builds SQL that serializes the first row, or yields `none` if no row matches. */
export function writeFirst(rows: RowSource, item: JsonParts, none: JsonParts): JsonParts {
  return [sql`coalesce((${select({ ...rows, limit: 1 }, joinParts(item))}), ${joinParts(none)})`];
}

function select({ row, where, orders, limit }: RowSource, expression: Sql): Sql {
  const order = orders.length === 0 ? empty : sql` ORDER BY ${writeOrder(orders, row)}`;
  const limitClause = limit === undefined ? empty : raw(` LIMIT ${limit}`);
  return sql`SELECT ${expression} FROM ${row.from} WHERE ${where}${order}${limitClause}`;
}

const scalarSchema = z.union([z.string(), z.number(), z.boolean()]);
const directionSchema = z.enum(['asc', 'desc']);
const orderSchema = z.record(z.string(), directionSchema);

/** The subset of Prisma's query syntax that the planner supports in relation fields. */
const relationQuerySchema = z.strictObject({
  where: z.record(z.string(), z.union([scalarSchema, z.strictObject({ not: scalarSchema })])).default({}),
  orderBy: z.union([orderSchema, z.array(orderSchema)]).default([]),
  take: z.int().optional(),
});

/** A Prisma relation query translated for the planner. */
export interface RelationQuery {
  readonly orders: readonly Order[];
  readonly limit: number | undefined;
  where(row: RowRef): Sql;
}

function readRelationQuery(query: object): RelationQuery {
  const { where, orderBy, take } = relationQuerySchema.parse(query);
  return {
    orders: [orderBy]
      .flat()
      .flatMap((item) => Object.entries(item).map(([column, by]) => ({ column, direction: by }))),
    limit: take,
    where: (row) => all(Object.entries(where).map(([name, expected]) => compare(row.column(name), expected))),
  };
}

function compare(
  column: Sql,
  expected: z.output<typeof scalarSchema> | { not: z.output<typeof scalarSchema> },
): Sql {
  return typeof expected === 'object' ? sql`${column} <> ${expected.not}` : sql`${column} = ${expected}`;
}
