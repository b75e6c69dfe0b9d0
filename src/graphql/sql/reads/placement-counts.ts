import { z } from 'zod';
import {
  NodeState,
  PlanVerdictStatus,
  StepPhase,
  TemplateState,
} from '../../../../prisma/generated/sqlite/enums.ts';
import {
  computePlacementStatus,
  hasPlacements,
  isPlacementNode,
  selectDecision,
  selectLatestStep,
  selectReplica,
  type PlacementStatus,
} from '../../../features/replication/index.ts';
import { encodeColumns } from '../../../store/sql/json-codec.ts';
import { RowRef } from '../../../store/sql/row-ref.ts';
import { all, sql, type Sql, type SqlValue } from '../../../store/sql/sql.ts';
import type { AggregateRead } from '../descriptors.ts';
import { equalColumns } from '../rows.ts';

/** How often something is the case in a cluster, for an original on a node. */
export interface PlacementCount {
  readonly clusterId: string;
  readonly status: PlacementStatus;
  readonly count: number;
}

interface CountScope {
  readonly clusterId?: SqlValue | null;
}

const text = z.string().nullable();
/** Places of which the same is known, and how many they are. */
const groupSchema = z.tuple([
  z.tuple([
    z.string(),
    z.enum(NodeState).nullable(),
    text,
    z.enum(TemplateState).nullable(),
    z.enum(StepPhase).nullable(),
    z.enum(PlanVerdictStatus).nullable(),
    text,
  ]),
  z.int(),
]);

/**
 * Counts the originals on the nodes of their clusters, and the replicas whose original is gone, by cluster and status;
 * class templates are left out. The database groups them by what is known, the rule judges each group.
 */
export const placementCounts: AggregateRead<
  CountScope,
  CountScope,
  PlacementCount,
  readonly PlacementCount[]
> = {
  kind: 'aggregate',
  cacheModels: ['Template', 'Node', 'ReplicationStep/still', 'PlanVerdict'],
  read: ({ clusterId }) => ({ clusterId }),
  select: (scope, target) => {
    const row = new RowRef(target, 'Template', 't');
    const chosen = [sql`${row.column('isClassTemplate')} = FALSE`, ...equalColumns({ ...scope }, row)];
    return sql`SELECT concat('[', facts, ',', CAST(count(*) AS TEXT), ']') AS facts, '' AS written
      FROM (${selectPlacements(row, chosen)} UNION ALL ${selectOrphans(row, chosen)}) AS places GROUP BY facts`;
  },
  parse: (facts) => {
    const [[clusterId, nodeState, nodeErrorCode, guest, phase, verdict, verdictCode], count] =
      groupSchema.parse(facts);
    if (nodeState === null) return { clusterId, status: 'ORPHANED', count };
    const known = { nodeState, nodeErrorCode, guest, phase, verdict, verdictCode };
    return { clusterId, status: computePlacementStatus(known), count };
  },
  needsResolver: (groups, { clusterId }) => groups.length === 0 && typeof clusterId === 'string',
  aggregate: sumByStatus,
};

function selectPlacements(original: RowRef, chosen: readonly Sql[]): Sql {
  const node = original.sibling('Node');
  const place = { original, node };
  const isHome = sql`${node.column('name')} = ${original.column('node')}`;
  const replica = selectReplica(place, (one) => one.column('state'));
  const known = encodeColumns(
    original,
    ['clusterId'],
    [
      node.column('state'),
      node.column('lastErrorCode'),
      sql`CASE WHEN ${isHome} THEN ${original.column('state')} ELSE ${replica} END`,
      selectLatestStep(place, (step) => step.column('phase')),
      selectDecision(place, (verdict) => verdict.column('status')),
      selectDecision(place, (verdict) => verdict.column('reasonCode')),
    ],
  );
  return sql`SELECT ${known} AS facts FROM ${original.from} CROSS JOIN ${node.from}
    WHERE ${all([...chosen, hasPlacements(original), isPlacementNode(node, original)])}`;
}

function selectOrphans(replica: RowRef, chosen: readonly Sql[]): Sql {
  const nothing = Array.from({ length: 6 }, () => sql`NULL`);
  const isOrphan = [
    sql`${replica.column('state')} = 'ORPHANED'`,
    sql`${replica.column('clusterId')} IS NOT NULL`,
    sql`${replica.column('node')} IS NOT NULL`,
  ];
  return sql`SELECT ${encodeColumns(replica, ['clusterId'], nothing)} AS facts FROM ${replica.from}
    WHERE ${all([...chosen, ...isOrphan])}`;
}

/** By cluster and status; what there is none of is left out. */
function sumByStatus(groups: readonly PlacementCount[]): PlacementCount[] {
  const counts = new Map<string, PlacementCount>();
  for (const { clusterId, status, count } of groups) {
    const key = `${clusterId} ${status}`;
    counts.set(key, { clusterId, status, count: count + (counts.get(key)?.count ?? 0) });
  }
  return [...counts].toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([, count]) => count);
}
