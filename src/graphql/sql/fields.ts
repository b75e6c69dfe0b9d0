import type PrismaTypes from '../../../prisma/generated/pothos/types.ts';
import { canAccessCluster } from '../../access/caller.ts';
import { crossClusterColumns } from '../../store/sql/access-scope.ts';
import { all, type SqlValue } from '../../store/sql/sql.ts';
import { readTimeUncached, type GraphqlContext } from '../context.ts';
import { RequestError } from '../errors.ts';
import { parseIdArguments, type IdArguments } from '../ids.ts';
import { describeField, exposesColumn, type ColumnValues, type RowsRead } from './descriptors.ts';
import { equalColumns } from './rows.ts';

/**
 * Describes a field whose value follows from columns of its row alone, and from the time where that is asked for (epoch
 * milliseconds). The type of the row says of which columns: they are those that are selected.
 */
export function computed<Row, Value>(
  select: { readonly [Column in keyof Row]: true },
  compute: (row: Row, now: () => number) => Value,
) {
  return {
    select,
    resolve: (parent: Row, _args: object, context: GraphqlContext) =>
      compute(parent, () => readTimeUncached(context)),
    extensions: describeField({
      kind: 'computed',
      columns: Object.keys(select),
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the selected columns are the keys of Row
      compute: (facts: ColumnValues, now) => compute(facts as Row, now),
    }),
  };
}

/** Describes a field that shows the rows of a relation: they are narrowed and ordered by a query in Prisma's words. */
export function related<const Query extends object>(relation: string, query: Query) {
  return { query, extensions: describeField({ kind: 'relation', relation, query }) };
}

/** Describes a field that shows the one row that a relation leads to. */
export function belongsTo(relation: string) {
  return { extensions: describeField({ kind: 'relation', relation, query: {} }) };
}

type Models = typeof crossClusterColumns;

/**
 * Returns the options of a field whose column may describe another cluster. The field is null if the caller has no
 * access to that cluster. `RowRef.visibleColumn` applies the same rule in SQL.
 */
export function crossClusterField<
  Model extends keyof Models,
  Column extends Models[Model]['columns'][number] & keyof PrismaTypes[Model]['Shape'],
>(model: Model, column: Column) {
  const { clusterColumn } = crossClusterColumns[model];
  type Row = Pick<PrismaTypes[Model]['Shape'], Column>;
  return {
    nullable: true as const,
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- TypeScript widens computed keys to string.
    select: { [column]: true, [clusterColumn]: true } as Record<Column, true>,
    extensions: exposesColumn(column),
    resolve: (row: Row, _args: object, { store }: GraphqlContext): Row[Column] | null => {
      const clusterId: unknown = Reflect.get(row, clusterColumn);
      const isHidden =
        store.scope && typeof clusterId === 'string' && !canAccessCluster(store.scope, clusterId);
      return isHidden ? null : row[column];
    },
  };
}

/** Describes a field that shows one row of a table, named by its global id or its number; `word` is what people call it. */
export function defineLookupById(
  model: string,
  word: string,
): RowsRead<IdArguments, { readonly id: SqlValue }> {
  return {
    kind: 'one',
    list: {
      model,
      orders: [{ column: 'id', direction: 'asc' }],
      where: (key, row) => all(equalColumns({ ...key }, row)),
      limit: 1,
    },
    read: (args) => {
      const id = parseIdArguments(model, args);
      if (id !== undefined) return { id };
      throw new RequestError('BAD_USER_INPUT', `say which ${word} by "id" or "databaseId"`);
    },
  };
}
