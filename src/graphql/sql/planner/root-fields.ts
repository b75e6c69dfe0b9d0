import { getNamedType, isObjectType, type GraphQLSchema } from 'graphql';
import { z } from 'zod';
import { RowRef, type SqlTarget } from '../../../store/sql/row-ref.ts';
import { sql, type SqlValue } from '../../../store/sql/sql.ts';
import { parseGlobalId, parseRowId } from '../../ids.ts';
import type { RootRead, RowsRead } from '../descriptors.ts';
import { parsePageRequest, type PageRequest, type PageReader } from '../pagination.ts';
import { planAggregate } from './aggregate-plan.ts';
import { joinParts, ResolverFallback } from './json-parts.ts';
import { planPage } from './page-plan.ts';
import { writeFirst, writeList, writeRow } from './row-json.ts';
import { collectSubfields } from './selections.ts';
import type { RootField, RootPlan, RootRequest } from './types.ts';

/** Field arguments that GraphQL has already validated. */
export type Arguments = Readonly<Record<string, unknown>>;

/**
 * Parses the arguments of a root field.
 * @throws {RequestError | ResolverFallback} If the arguments are invalid.
 */
export function parseRootRequest(
  read: RootRead,
  args: Arguments,
  { schema, ...reader }: PageReader & { schema: GraphQLSchema },
): RootRequest {
  switch (read.kind) {
    case 'page':
      return parsePageRequest(read.list, args, reader);
    case 'node':
      return parseNodeRequest(args['id'], schema, reader.target);
    default:
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- GraphQL validated the arguments
      return { form: null, values: read.read(args as never) };
  }
}

/** Compiles a root field to SQL. Returns undefined if the field must be executed by its resolver. */
export function planRoot(read: RootRead, field: RootField): RootPlan | undefined {
  switch (read.kind) {
    case 'page':
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- parseRootRequest returns this type for a page
      return planPage(read, { ...field, request: field.request as PageRequest<unknown> });
    case 'node':
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- parseRootRequest returns this type for a node
      return planNode({ ...field, request: field.request as NodeRequest });
    case 'aggregate':
      return planAggregate(read, field);
    default:
      return planRows(read, field);
  }
}

/** The GraphQL type, Prisma model and row ID requested through `Query.node`. */
export type NodeRequest = RootRequest<
  { readonly type: string; readonly model: string },
  { readonly id: SqlValue }
>;

/**
 * Decodes the global ID passed to `Query.node`.
 *
 * @throws {ResolverFallback} If the ID refers to a type that has no database table.
 */
function parseNodeRequest(id: unknown, schema: GraphQLSchema, { tables }: SqlTarget): NodeRequest {
  const decoded = parseGlobalId(String(id));
  const model = readModel(schema.getType(decoded.typename));
  const column = model === undefined ? undefined : tables.get(model)?.columns.get('id');
  if (model === undefined || !column) throw new ResolverFallback();
  const key = column.type === 'Int' ? parseRowId(decoded.id) : decoded.id;
  return { form: { type: decoded.typename, model }, values: { id: key } };
}

function readModel(type: unknown): string | undefined {
  if (!isObjectType(type) || !type.getInterfaces().some(({ name }) => name === 'Node')) return undefined;
  return type.extensions.model;
}

function planNode(field: RootField<NodeRequest['form'], NodeRequest['values']>): RootPlan | undefined {
  const { type, model } = field.request.form;
  const list: RowsRead['list'] = {
    model,
    orders: [],
    where: (_values, row) => sql`${row.column('id')} = ${field.request.values.id}`,
    limit: 1,
  };
  const objectType = field.scope.selectionContext.schema.getType(type);
  return isObjectType(objectType)
    ? planRows({ kind: 'one', list }, { ...field, type: objectType })
    : undefined;
}

const jsonResultSchema = z.tuple([z.object({ json: z.string() })]);

/** Plans a single-row or list field as one statement that returns the complete JSON value. */
function planRows(
  { kind, list }: Pick<RowsRead, 'kind' | 'list'>,
  { type, selected, request, scope }: RootField,
): RootPlan | undefined {
  const objectType = getNamedType(type);
  if (!isObjectType(objectType)) return undefined;
  const row = new RowRef(scope.target, list.model, 't');
  const rowJson = writeRow(
    { type: objectType, fields: collectSubfields(objectType, selected, scope.selectionContext), row },
    scope,
  );
  if (!rowJson) return undefined;
  const rows = { row, where: list.where(request.values, row), orders: list.orders, limit: list.limit };
  const json = joinParts(kind === 'list' ? writeList(rows, rowJson) : writeFirst(rows, rowJson, ['null']));
  return { statement: sql`SELECT ${json} AS json`, write: (found) => jsonResultSchema.parse(found)[0].json };
}
