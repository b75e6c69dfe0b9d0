import type PrismaTypes from '../../../prisma/generated/pothos/types.ts';
import { canAccessCluster } from '../../access/caller.ts';
import { crossClusterColumns } from '../../store/access-scope.ts';
import type { GraphqlContext } from '../context.ts';
import { parseRowId } from '../ids.ts';

/** The options of a Relay node type whose Prisma model has an integer primary key. */
export const nodeOptions = {
  nullable: true,
  id: { field: 'id', description: 'Global ID, for use with `Query.node`.' },
  findUnique: (id: string) => ({ id: parseRowId(id) }),
} as const;

type Models = typeof crossClusterColumns;

/**
 * Returns Pothos options for a field that may reveal data about another cluster. The field is null if the
 * caller has no access to that cluster. The type must not have a type-level `select`.
 */
export function crossClusterField<
  Model extends keyof Models,
  Column extends Models[Model]['columns'][number] & keyof PrismaTypes[Model]['Shape'],
>(model: Model, column: Column) {
  const { clusterColumn } = crossClusterColumns[model];
  type Row = Pick<PrismaTypes[Model]['Shape'], Column>;
  return {
    nullable: true as const,
    resolve: (row: Row, _args: object, { store: { scope } }: GraphqlContext): Row[Column] | null => {
      const clusterId: unknown = Reflect.get(row, clusterColumn);
      // Undefined means that the column was not loaded, which must not reveal the value.
      const isVisible =
        !scope || clusterId === null || (typeof clusterId === 'string' && canAccessCluster(scope, clusterId));
      return isVisible ? row[column] : null;
    },
  };
}
