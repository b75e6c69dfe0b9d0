import { z } from 'zod';
import { NodeState, PlanVerdictStatus, TemplateState } from '../../../prisma/generated/sqlite/enums.ts';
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

/** The originals that are not everywhere where they are wanted, by the numbers of their rows. */
export interface Coverage {
  /** A node lacks them. */
  readonly lacking: ReadonlySet<number>;
  /** Of a node nobody knows whether it has them. */
  readonly unknown: ReadonlySet<number>;
}

const text = z.string().nullable();
const placementFacts = z.tuple([
  z.enum(NodeState),
  text,
  z.enum(TemplateState).nullable(),
  z.enum(PlanVerdictStatus).nullable(),
  text,
]);
const groups = z.array(z.object({ facts: z.string(), ids: z.string() }));

/**
 * Judges every original on every node by the rule that `placements` go by. The database groups the places by what is known
 * of them, so that each group is judged once.
 */
export async function readCoverage(store: Pick<Store, 'prisma'> & SqlTarget): Promise<Coverage> {
  const lacking = new Set<number>();
  const unknown = new Set<number>();
  for (const { facts, ids } of groups.parse(await store.prisma.$queryRaw(selectGroups(store)))) {
    const verdict = classifyGroup(placementFacts.parse(JSON.parse(facts)));
    if (verdict === 'COVERED') continue;
    const found = verdict === 'LACKING' ? lacking : unknown;
    for (const id of ids.split(',')) found.add(Number(id));
  }
  return { lacking, unknown };
}

function classifyGroup([nodeState, nodeErrorCode, guest, verdict, verdictCode]: z.output<
  typeof placementFacts
>) {
  const facts = { nodeState, nodeErrorCode, guest, phase: null, verdict, verdictCode };
  switch (computePlacementStatus(facts)) {
    case 'PRESENT':
    case 'SHARED':
    case 'NOT_WANTED':
      return 'COVERED';
    case 'UNKNOWN':
      return 'UNKNOWN';
    case 'NOT_POSSIBLE':
      // Nobody can clone on a node that is not there.
      return nodeState === 'ONLINE' ? 'LACKING' : 'COVERED';
    default:
      return 'LACKING';
  }
}

function selectGroups(target: SqlTarget): Sql {
  const original = new RowRef(target, 'Template', 't');
  const node = original.sibling('Node');
  const place = { original, node };
  const isHome = sql`${node.column('name')} = ${original.column('node')}`;
  const replica = selectReplica(place, (one) => one.column('state'));
  const known = encodeColumns(
    node,
    ['state', 'lastErrorCode'],
    [
      sql`CASE WHEN ${isHome} THEN ${original.column('state')} ELSE ${replica} END`,
      selectDecision(place, (verdict) => verdict.column('status')),
      selectDecision(place, (verdict) => verdict.column('reasonCode')),
    ],
  );
  const isOriginal = sql`${original.column('isClassTemplate')} = FALSE`;
  return sql`SELECT facts, string_agg(CAST(id AS TEXT), ',') AS ids FROM (
    SELECT ${known} AS facts, ${original.column('id')} AS id FROM ${original.from} CROSS JOIN ${node.from}
    WHERE ${all([isOriginal, hasPlacements(original), isPlacementNode(node, original)])}) AS places GROUP BY facts`;
}
