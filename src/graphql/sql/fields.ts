import type PrismaTypes from '../../../prisma/generated/pothos/types.ts';
import { canAccessCluster } from '../../access/caller.ts';
import { crossClusterColumns } from '../../store/sql/access-scope.ts';
import { all, type SqlValue } from '../../store/sql/sql.ts';
import type { GraphqlContext } from '../context.ts';
import { RequestError } from '../errors.ts';
import { parseIdArguments, type IdArguments, parseRowId } from '../ids.ts';
import { describeField, exposesColumn, type ColumnValues, type RowsRead } from './descriptors.ts';
import { equalColumns } from './rows.ts';

/**
 * Returns Pothos options for a field that is computed from the selected columns. `compute` can call `now` to
 * get the time in epoch milliseconds.
 */
export function computed<Row, Value>(
  select: { readonly [Column in keyof Row]: true },
  compute: (row: Row, now: () => number) => Value,
) {
  return {
    select,
    resolve: (parent: Row, _args: object, context: GraphqlContext) =>
      compute(parent, () => context.clock.now()),
    extensions: describeField({
      kind: 'computed',
      columns: Object.keys(select),
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the selected columns are the keys of Row
      compute: (values: ColumnValues, now) => compute(values as Row, now),
    }),
  };
}

/** Returns Pothos options for a to-many relation field. `query` filters and sorts the related rows. */
export function related<const Query extends object>(relation: string, query: Query) {
  return { query, extensions: describeField({ kind: 'relation', relation, query }) };
}

/** Returns Pothos options for a to-one relation field. */
export function belongsTo(relation: string) {
  return { extensions: describeField({ kind: 'relation', relation, query: {} }) };
}

type Models = typeof crossClusterColumns;

/**
 * Returns Pothos options for a field that may reveal data about another cluster. The field is null if the
 * caller has no access to that cluster. `RowRef.visibleColumn` applies the same rule in SQL.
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

/**
 * Defines a root field that looks up a row by global ID or database ID. `label` names the type in error
 * messages.
 */
export function defineLookupById(
  model: string,
  label: string,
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
      throw new RequestError('BAD_USER_INPUT', `Specify the ${label} by "id" or "databaseId".`);
    },
  };
}

/** Returns the options of a Relay node type whose Prisma model has an integer primary key. */
export function nodeOptions(model: keyof PrismaTypes) {
  return {
    extensions: { model },
    nullable: true,
    id: { field: 'id', description: 'Global ID, for use with `Query.node`.' },
    select: {},
    findUnique: (id: string) => ({ id: parseRowId(id) }),
  } as const;
}
