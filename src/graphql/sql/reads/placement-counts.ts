import { z } from 'zod';
import {
  NodeState,
  PlacementDecisionStatus,
  StepPhase,
  TemplateState,
} from '../../../../prisma/generated/sqlite/enums.ts';
import {
  computePlacementStatus,
  hasPlacements,
  isPlacementNode,
  selectDecision,
  selectLatestStep,
  selectPlacementState,
  selectReplica,
  type PlacementStatus,
} from '../../../features/replication/index.ts';
import { encodeColumns } from '../../../store/sql/json-codec.ts';
import { RowRef } from '../../../store/sql/row-ref.ts';
import { all, sql, type Sql, type SqlValue } from '../../../store/sql/sql.ts';
import type { AggregateRead } from '../descriptors.ts';
import { equalColumns } from '../rows.ts';

/** The number of placements in a cluster that have a particular status. */
export interface PlacementCount {
  readonly clusterId: string;
  readonly status: PlacementStatus;
  readonly count: number;
}

interface CountScope {
  readonly clusterId?: SqlValue | null;
}

const text = z.string().nullable();
/** Schema of a result row: the values that determine a placement status, then the placement count. */
const groupSchema = z.tuple([
  z.tuple([
    z.string(),
    z.enum(NodeState).nullable(),
    text,
    z.enum(TemplateState).nullable(),
    z.enum(StepPhase).nullable(),
    z.enum(PlacementDecisionStatus).nullable(),
    text,
  ]),
  z.int(),
]);

/**
 * Counts placements by cluster and status, including orphaned replicas and excluding class templates. The
 * query groups placements by the values that determine their status, so `computePlacementStatus` runs only
 * once per group.
 */
export const placementCounts: AggregateRead<
  CountScope,
  CountScope,
  PlacementCount,
  readonly PlacementCount[]
> = {
  kind: 'aggregate',
  cacheModels: ['Template', 'Node', 'ReplicationStep/still', 'PlacementDecision'],
  read: ({ clusterId }) => ({ clusterId }),
  select: (scope, target) => {
    const row = new RowRef(target, 'Template', 't');
    const conditions = [sql`${row.column('isClassTemplate')} = FALSE`, ...equalColumns({ ...scope }, row)];
    return sql`SELECT concat('[', facts, ',', CAST(count(*) AS TEXT), ']') AS facts, '' AS written
      FROM (${selectPlacements(row, conditions)} UNION ALL ${selectOrphans(row, conditions)}) AS places GROUP BY facts`;
  },
  parse: (facts) => {
    const [[clusterId, nodeState, nodeErrorCode, guest, phase, verdict, verdictCode], count] =
      groupSchema.parse(facts);
    if (nodeState === null) return { clusterId, status: 'ORPHANED', count };
    const inputs = { nodeState, nodeErrorCode, guest, phase, verdict, verdictCode };
    return { clusterId, status: computePlacementStatus(inputs), count };
  },
  needsResolver: (groups, { clusterId }) => groups.length === 0 && typeof clusterId === 'string',
  aggregate: sumByStatus,
};

function selectPlacements(original: RowRef, conditions: readonly Sql[]): Sql {
  const node = original.sibling('Node');
  const placement = { original, node };
  const isOriginalNode = sql`${node.column('name')} = ${original.column('node')}`;
  const replica = selectReplica(placement, selectPlacementState);
  const inputs = encodeColumns(
    original,
    ['clusterId'],
    [
      node.column('state'),
      node.column('lastErrorCode'),
      sql`CASE WHEN ${isOriginalNode} THEN ${selectPlacementState(original)} ELSE ${replica} END`,
      selectLatestStep(placement, (step) => step.column('phase')),
      selectDecision(placement, (verdict) => verdict.column('status')),
      selectDecision(placement, (verdict) => verdict.column('reasonCode')),
    ],
  );
  return sql`SELECT ${inputs} AS facts FROM ${original.from} CROSS JOIN ${node.from}
    WHERE ${all([...conditions, hasPlacements(original), isPlacementNode(node, original)])}`;
}

function selectOrphans(replica: RowRef, conditions: readonly Sql[]): Sql {
  const nulls = Array.from({ length: 6 }, () => sql`NULL`);
  const isOrphan = [
    sql`${replica.column('state')} = 'ORPHANED'`,
    sql`${replica.column('clusterId')} IS NOT NULL`,
    sql`${replica.column('node')} IS NOT NULL`,
  ];
  return sql`SELECT ${encodeColumns(replica, ['clusterId'], nulls)} AS facts FROM ${replica.from}
    WHERE ${all([...conditions, ...isOrphan])}`;
}

/** Sums the counts for each cluster and status. The result is sorted by cluster, then by status. */
function sumByStatus(groups: readonly PlacementCount[]): PlacementCount[] {
  const counts = new Map<string, PlacementCount>();
  for (const { clusterId, status, count } of groups) {
    const key = `${clusterId} ${status}`;
    counts.set(key, { clusterId, status, count: count + (counts.get(key)?.count ?? 0) });
  }
  return [...counts].toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([, count]) => count);
}
