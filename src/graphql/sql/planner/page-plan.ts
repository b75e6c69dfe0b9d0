import { getNamedType, isObjectType, type GraphQLObjectType } from 'graphql';
import { z } from 'zod';
import { RowRef } from '../../../store/sql/row-ref.ts';
import { raw, sql, type Sql } from '../../../store/sql/sql.ts';
import { rowSeparator } from '../aggregates.ts';
import { writeCursor, writePosition } from '../cursors.ts';
import type { PageRead } from '../descriptors.ts';
import { toPage, queryPage, type PageRequest, type Page } from '../pagination.ts';
import { writeCount, writeRowQuery } from '../rows.ts';
import { joinParts, type JsonParts } from './json-parts.ts';
import { writeRow } from './row-json.ts';
import { collectSubfields, type SelectedField } from './selections.ts';
import { partSeparator, type PlanScope, type RootField, type RootPlan } from './types.ts';
import { writeObject } from './value-json.ts';

/** A page of rows. Each row contains one JSON string per selection set, followed by its cursor position. */
interface SerializedPage extends Page<readonly string[]> {
  readonly total: number;
}

type WritePage = (page: SerializedPage) => string;

/** Collects the outputs that a page query needs: row selections, cursor positions and the total count. */
class PageColumns {
  readonly row: RowRef;
  readonly scope: PlanScope;
  readonly parts: JsonParts[] = [];
  hasPositions = false;
  hasRows = false;
  hasTotal = false;

  constructor(row: RowRef, scope: PlanScope) {
    this.row = row;
    this.scope = scope;
  }

  /** Registers a selection set and returns its index, or undefined if it cannot be compiled to SQL. */
  add(type: GraphQLObjectType, selected: SelectedField): number | undefined {
    const fields = collectSubfields(type, selected, this.scope.selectionContext);
    const parts = writeRow({ type, fields, row: this.row }, this.scope);
    this.hasRows = true;
    return parts && this.parts.push(parts) - 1;
  }
}

/**
 * Plans a connection as one SQL statement. Rows, cursors and the total count are each read only if the query
 * selects them.
 */
export function planPage(
  { list }: PageRead,
  { type, selected, request, scope }: RootField<PageRequest<unknown>['form'], PageRequest<unknown>['values']>,
): RootPlan | undefined {
  const connection = getNamedType(type);
  if (!isObjectType(connection)) return undefined;
  const columns = new PageColumns(new RowRef(scope.target, list.model, 't'), scope);
  const write = writeObject(connection, selected, scope, (field) =>
    writeConnectionField(connection, field, columns),
  );
  if (!write) return undefined;
  const statement = sql`SELECT ${selectRows(columns, list, request)} AS found, ${selectTotal(columns, list, request)} AS total`;
  return {
    statement,
    write: (found, values) =>
      write(
        // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- parseRootRequest returns these values for a page
        readPage(pageResultSchema.parse(found)[0], { ...request, values: values as typeof request.values }),
      ),
  };
}

const pageResultSchema = z.tuple([z.object({ found: z.string().nullable(), total: z.coerce.number() })]);

function selectRows(columns: PageColumns, list: PageRead['list'], request: PageRequest<unknown>): Sql {
  if (!columns.hasRows) return sql`NULL`;
  const { orders } = request.form;
  const rows = writeRowQuery(queryPage(list, request), columns.scope.target, (row) => {
    const position: JsonParts = columns.hasPositions ? [writePosition(orders, row)] : [];
    const parts = columns.parts.flatMap((part) => [...part, partSeparator]);
    return sql`${joinParts([...parts, ...position])} AS one`;
  });
  return sql`(SELECT string_agg(one, ${raw(`'${rowSeparator}'`)}) FROM (${rows}) AS page)`;
}

function selectTotal(
  { hasTotal, scope }: PageColumns,
  { model, where }: PageRead['list'],
  request: PageRequest<unknown>,
): Sql {
  if (!hasTotal) return sql`0`;
  return sql`(${writeCount({ model, where: (row) => where(request.values.list, row) }, scope.target)})`;
}

function readPage(
  { found, total }: z.output<typeof pageResultSchema>[0],
  request: PageRequest<unknown>,
): SerializedPage {
  const rows = found === null ? [] : found.split(rowSeparator).map((json) => json.split(partSeparator));
  return { ...toPage(rows, request), total };
}

function writeConnectionField(
  connection: GraphQLObjectType,
  field: SelectedField,
  columns: PageColumns,
): WritePage | undefined {
  const type = getNamedType(connection.getFields()[field.name]?.type);
  if (field.name === 'totalCount') {
    columns.hasTotal = true;
    return ({ total }) => String(total);
  }
  if (!isObjectType(type)) return undefined;
  if (field.name === 'nodes') {
    const index = columns.add(type, field);
    return index === undefined ? undefined : ({ rows }) => `[${rows.map((row) => row[index]).join(',')}]`;
  }
  if (field.name === 'edges') return writeEdges(type, field, columns);
  return field.name === 'pageInfo' ? writePageInfo(type, field, columns) : undefined;
}

function writeEdges(
  type: GraphQLObjectType,
  selected: SelectedField,
  columns: PageColumns,
): WritePage | undefined {
  columns.hasRows = true;
  const write = writeObject<readonly string[]>(type, selected, columns.scope, (field) => {
    if (field.name === 'cursor') {
      columns.hasPositions = true;
      return writeRowCursor;
    }
    const nodeType = getNamedType(type.getFields()[field.name]?.type);
    if (field.name !== 'node' || !isObjectType(nodeType)) return undefined;
    const index = columns.add(nodeType, field);
    return index === undefined ? undefined : (row) => row[index] ?? '';
  });
  return write && (({ rows }) => `[${rows.map(write).join(',')}]`);
}

function writePageInfo(
  type: GraphQLObjectType,
  selected: SelectedField,
  columns: PageColumns,
): WritePage | undefined {
  return writeObject<SerializedPage>(type, selected, columns.scope, ({ name }) => {
    columns.hasRows = true;
    if (name === 'hasNextPage') return ({ hasNextPage }) => String(hasNextPage);
    if (name === 'hasPreviousPage') return ({ hasPreviousPage }) => String(hasPreviousPage);
    columns.hasPositions = true;
    if (name === 'startCursor') return ({ rows }) => writeRowCursor(rows[0]);
    return name === 'endCursor' ? ({ rows }) => writeRowCursor(rows.at(-1)) : undefined;
  });
}

function writeRowCursor(row: readonly string[] | undefined): string {
  return row ? `"${writeCursor(row.at(-1) ?? '')}"` : 'null';
}
