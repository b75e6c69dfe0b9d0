import { seesCluster } from '../../access/caller.ts';
import { crossClusterColumns } from '../../store/sql/sight.ts';
import type { GraphqlContext } from '../context.ts';
import { exposesColumn } from './field-read.ts';
import type PrismaTypes from '../../../prisma/generated/pothos/types.ts';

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
      const isHidden = store.sight && typeof clusterId === 'string' && !seesCluster(store.sight, clusterId);
      return isHidden ? null : row[column];
    },
  };
}
