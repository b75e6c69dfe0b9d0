import { z } from 'zod';
import { TemplateState } from '../../../../prisma/generated/sqlite/enums.ts';
import { compareStrings } from '../../../lib/compare.ts';
import { encodeColumns } from '../../../store/sql/json-codec.ts';
import { RowRef } from '../../../store/sql/row-ref.ts';
import { all, join, sql } from '../../../store/sql/sql.ts';
import type { AggregateRead } from '../descriptors.ts';
import { equalColumns } from '../rows.ts';
import { readScope, type ClusterScope } from './templates.ts';

/** How many templates there are under one heading, and how much disk they take. */
export interface TemplateCount {
  readonly count: number;
  /** Bytes, as far as known. */
  readonly bytes: bigint;
}

/** A group of templates that agree in everything that is counted. */
export interface TemplateGroup extends TemplateCount {
  readonly clusterIp: string | null;
  readonly clusterId: string | null;
  readonly node: string | null;
  readonly state: TemplateState;
  readonly isReplica: boolean;
  readonly isClassTemplate: boolean;
}

/** Groups of the templates that are there, and of those that are missing. */
export interface TemplateCounts {
  readonly present: readonly TemplateGroup[];
  readonly missing: readonly TemplateGroup[];
}

/** What templates are counted by, in the order of the index that has it all. */
const groupColumns = ['clusterId', 'node', 'isReplica', 'isClassTemplate', 'state'] as const;

/** SQLite returns booleans as 0 and 1. */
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
 * Counts all templates of a cluster, or of all. Those that are missing are groups of their own. Addresses of clusters and
 * bytes, which cost most, are only read where they are shown.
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
    const headed = { clusterId, node, clusterIp, state, count, bytes: BigInt(bytes) };
    return { ...headed, isReplica: Boolean(isReplica), isClassTemplate: Boolean(isClassTemplate) };
  },
  needsResolver: (groups, { clusterId }) => groups.length === 0 && typeof clusterId === 'string',
  aggregate: (groups) => ({
    present: groups.filter(({ state }) => state !== 'MISSING'),
    missing: groups.filter(({ state }) => state === 'MISSING'),
  }),
};

/** Adds up groups. */
export function sumCounts(groups: Iterable<TemplateCount>): TemplateCount {
  let count = 0;
  let bytes = 0n;
  for (const group of groups) {
    count += group.count;
    bytes += group.bytes;
  }
  return { count, bytes };
}

/** Adds up groups under headings, sorted by heading. */
export function sumCountsBy<Group extends TemplateCount>(
  groups: readonly Group[],
  heading: (group: Group) => string,
): { heading: string; groups: [Group, ...Group[]]; total: TemplateCount }[] {
  return [...Map.groupBy(groups, heading)]
    .sort(([left], [right]) => compareStrings(left, right))
    .flatMap(([name, [first, ...rest]]) => {
      if (!first) return [];
      const members: [Group, ...Group[]] = [first, ...rest];
      return [{ heading: name, groups: members, total: sumCounts(members) }];
    });
}
