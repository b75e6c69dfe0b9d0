import { z } from 'zod';
import { TemplateState } from '../../../../prisma/generated/sqlite/enums.ts';
import { compareStrings } from '../../../lib/compare.ts';
import { encodeColumns } from '../../../store/sql/json-codec.ts';
import { RowRef } from '../../../store/sql/row-ref.ts';
import { all, join, sql } from '../../../store/sql/sql.ts';
import type { AggregateRead } from '../descriptors.ts';
import { equalColumns } from '../rows.ts';
import { readScope, type ClusterScope } from './templates.ts';

export interface TemplateCount {
  readonly count: number;
  /** Total disk size of the templates, in bytes. Unknown sizes count as 0. */
  readonly bytes: bigint;
}

/** The totals for a group of templates that share a cluster, node, category and state. */
export interface TemplateGroup extends TemplateCount {
  readonly clusterIp: string | null;
  readonly clusterId: string | null;
  readonly node: string | null;
  readonly state: TemplateState;
  readonly isReplica: boolean;
  readonly isClassTemplate: boolean;
}

export interface TemplateCounts {
  readonly present: readonly TemplateGroup[];
  readonly missing: readonly TemplateGroup[];
}

/** The GROUP BY columns, in the order of the covering index. */
const groupColumns = ['clusterId', 'node', 'isReplica', 'isClassTemplate', 'state'] as const;

/** Schema of a boolean column. SQLite returns booleans as 0 and 1. */
const sqlBoolean = z.literal([true, false, 0, 1]);
const groupSchema = z.tuple([
  z.string().nullable(), // clusterId
  z.string().nullable(), // node
  sqlBoolean, // isReplica
  sqlBoolean, // isClassTemplate
  z.enum(TemplateState),
  z.string().nullable(), // clusterIp
  z.number(), // count
  z.union([z.number(), z.string()]), // bytes
]);

/**
 * Counts the templates in one cluster or in all clusters. Missing templates are counted separately. Cluster
 * addresses and disk sizes are slow to aggregate, so they are read only if the query selects them.
 */
export const templateCounts: AggregateRead<ClusterScope, ClusterScope, TemplateGroup, TemplateCounts> = {
  kind: 'aggregate',
  cacheModels: ['Template'],
  read: readScope,
  select: (scope, target, { selects }) => {
    const row = new RowRef(target, 'Template', 't');
    const byAddress = selects('templatesByCluster');
    const bytes = selects('bytes') || selects('totalBytes');
    const columns = [...groupColumns, ...(byAddress ? ['clusterIp'] : [])].map((name) => row.column(name));
    const facts = encodeColumns(row, groupColumns, [
      byAddress ? row.column('clusterIp') : sql`NULL`,
      sql`count(*)`,
      bytes ? sql`CAST(coalesce(sum(${row.column('diskBytes')}), 0) AS TEXT)` : sql`0`,
    ]);
    return sql`SELECT ${facts} AS facts, '' AS written FROM ${row.from}
      WHERE ${all(equalColumns({ ...scope }, row))} GROUP BY ${join(columns)}`;
  },
  parse: (facts) => {
    const [clusterId, node, isReplica, isClassTemplate, state, clusterIp, count, bytes] =
      groupSchema.parse(facts);
    const group = { clusterId, node, clusterIp, state, count, bytes: BigInt(bytes) };
    return { ...group, isReplica: Boolean(isReplica), isClassTemplate: Boolean(isClassTemplate) };
  },
  needsResolver: (groups, { clusterId }) => groups.length === 0 && typeof clusterId === 'string',
  aggregate: (groups) => ({
    present: groups.filter(({ state }) => state !== 'MISSING'),
    missing: groups.filter(({ state }) => state === 'MISSING'),
  }),
};

export function sumCounts(groups: Iterable<TemplateCount>): TemplateCount {
  let count = 0;
  let bytes = 0n;
  for (const group of groups) {
    count += group.count;
    bytes += group.bytes;
  }
  return { count, bytes };
}

/** Buckets the counts by `getKey` and sums each bucket. The result is sorted by key. */
export function sumCountsBy<Group extends TemplateCount>(
  groups: readonly Group[],
  getKey: (group: Group) => string,
): { key: string; groups: [Group, ...Group[]]; total: TemplateCount }[] {
  return [...Map.groupBy(groups, getKey)]
    .sort(([left], [right]) => compareStrings(left, right))
    .flatMap(([name, [first, ...rest]]) => {
      if (!first) return [];
      const members: [Group, ...Group[]] = [first, ...rest];
      return [{ key: name, groups: members, total: sumCounts(members) }];
    });
}
