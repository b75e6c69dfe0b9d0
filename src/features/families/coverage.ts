import { z } from 'zod';
import { NodeState, PlacementDecisionStatus, TemplateState } from '../../../prisma/generated/sqlite/enums.ts';
import { encodeColumns } from '../../store/sql/json-codec.ts';
import { RowRef, type SqlTarget } from '../../store/sql/row-ref.ts';
import { all, sql, type Sql } from '../../store/sql/sql.ts';
import type { Store } from '../../store/store.ts';
import {
  computePlacementStatus,
  hasPlacements,
  isPlacementNode,
  selectDecision,
  selectReplica,
} from '../replication/index.ts';

/** Template IDs of the originals that are not known to be fully replicated. */
export interface Coverage {
  /** IDs of the original templates that are missing from at least one target node. */
  readonly lacking: ReadonlySet<number>;
  /** IDs of the original templates whose replication status is unknown on at least one node. */
  readonly unknown: ReadonlySet<number>;
}

const text = z.string().nullable();
const placementFacts = z.tuple([
  z.enum(NodeState),
  text,
  z.enum(TemplateState).nullable(),
  z.enum(PlacementDecisionStatus).nullable(),
  text,
]);
const groups = z.array(z.object({ facts: z.string(), ids: z.string() }));

/**
 * Determines which originals are not fully replicated, using the same rule as the `placements` field. The
 * query groups placements that have identical inputs, so that the rule runs once per group.
 */
export async function readCoverage(store: Pick<Store, 'prisma'> & SqlTarget): Promise<Coverage> {
  const lacking = new Set<number>();
  const unknown = new Set<number>();
  for (const { facts, ids } of groups.parse(await store.prisma.$queryRaw(selectGroups(store)))) {
    const decision = classifyGroup(placementFacts.parse(JSON.parse(facts)));
    if (decision === 'COVERED') continue;
    const target = decision === 'LACKING' ? lacking : unknown;
    for (const id of ids.split(',')) target.add(Number(id));
  }
  return { lacking, unknown };
}

function classifyGroup([nodeState, nodeErrorCode, guest, decision, verdictCode]: z.output<
  typeof placementFacts
>) {
  const facts = { nodeState, nodeErrorCode, guest, phase: null, verdict: decision, verdictCode };
  switch (computePlacementStatus(facts)) {
    case 'PRESENT':
    case 'SHARED':
    case 'EXCLUDED':
      return 'COVERED';
    case 'UNKNOWN':
      return 'UNKNOWN';
    case 'BLOCKED':
      // An offline node does not count, because it cannot be used for cloning.
      return nodeState === 'ONLINE' ? 'LACKING' : 'COVERED';
    default:
      return 'LACKING';
  }
}

function selectGroups(target: SqlTarget): Sql {
  const original = new RowRef(target, 'Template', 't');
  const node = original.sibling('Node');
  const placement = { original, node };
  const isHome = sql`${node.column('name')} = ${original.column('node')}`;
  const replica = selectReplica(placement, (row) => row.column('state'));
  const encodedFacts = encodeColumns(
    node,
    ['state', 'lastErrorCode'],
    [
      sql`CASE WHEN ${isHome} THEN ${original.column('state')} ELSE ${replica} END`,
      selectDecision(placement, (decision) => decision.column('status')),
      selectDecision(placement, (decision) => decision.column('reasonCode')),
    ],
  );
  const isOriginal = sql`${original.column('isClassTemplate')} = FALSE`;
  return sql`SELECT facts, string_agg(CAST(id AS TEXT), ',') AS ids FROM (
    SELECT ${encodedFacts} AS facts, ${original.column('id')} AS id FROM ${original.from} CROSS JOIN ${node.from}
    WHERE ${all([isOriginal, hasPlacements(original), isPlacementNode(node, original)])}) AS places GROUP BY facts`;
}
