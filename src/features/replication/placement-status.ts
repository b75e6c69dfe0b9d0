import type {
  NodeState,
  PlacementDecisionStatus,
  StepPhase,
  TemplateState,
} from '../../../prisma/generated/sqlite/enums.ts';
import { isNotReused } from '../../inventory/lineage/sql.ts';
import type { RowRef } from '../../store/sql/row-ref.ts';
import { all, sql, type Sql } from '../../store/sql/sql.ts';

/** The replication status of one original on one node. */
export type PlacementStatus =
  | 'PRESENT'
  | 'SHARED'
  | 'WAITING'
  | 'IN_PROGRESS'
  | 'MISSING'
  | 'OUTDATED'
  | 'FAILED'
  | 'BLOCKED'
  | 'EXCLUDED'
  | 'UNKNOWN'
  | 'ORPHANED';

export interface PlacementFacts {
  readonly nodeState: NodeState;
  /** The reason the last scan could not read the node or its guests. */
  readonly nodeErrorCode: string | null;
  /** The last observed state of the original or replica on the node, if any. */
  readonly guest: TemplateState | null;
  /** The phase of the most recent step for this template and node, if any. */
  readonly phase: StepPhase | null;
  /** The status that the most recent plan recorded to explain why the replica is missing, if any. */
  readonly verdict: PlacementDecisionStatus | null;
  readonly verdictCode: string | null;
}

/** The error code recorded for a node if Proxmox listed no guests during the scan. */
export const noGuestsVisibleCode = 'NO_GUESTS_VISIBLE';

/** Computes a placement's status. Observed guests and active steps take precedence over the last plan. */
export function computePlacementStatus(facts: PlacementFacts): PlacementStatus {
  const { guest, phase, verdict: decision, nodeState } = facts;
  const isSeen = nodeState !== 'UNKNOWN' && facts.nodeErrorCode !== noGuestsVisibleCode;
  if (guest !== null && guest !== 'OUTDATED') return isSeen ? 'PRESENT' : 'UNKNOWN';
  if (phase === 'PLANNED') return 'WAITING';
  if (phase !== null && !finishedPhases.has(phase)) return 'IN_PROGRESS';
  if (guest === 'OUTDATED') return isSeen ? 'OUTDATED' : 'UNKNOWN';
  if (!isSeen) return 'UNKNOWN';
  if (decision === 'EXCLUDED' || decision === 'SHARED') {
    // The failure of an on-demand copy is more informative than the exclusion.
    return phase === 'FAILED' && facts.verdictCode === 'ON_DEMAND' ? 'FAILED' : decision;
  }
  if (nodeState === 'OFFLINE' || decision === 'BLOCKED') return 'BLOCKED';
  return phase === 'FAILED' || decision === 'FAILED' ? 'FAILED' : 'MISSING';
}

const finishedPhases: ReadonlySet<StepPhase> = new Set(['DONE', 'FAILED', 'CANCELLED']);

/** Builds the SQL condition that matches existing original templates and class base templates. */
export function hasPlacements(original: RowRef): Sql {
  return all([sql`${original.column('isReplica')} = FALSE`, sql`${original.column('state')} <> 'MISSING'`]);
}

/** Builds the SQL condition that matches the nodes for which a template has a replication status. */
export function isPlacementNode(node: RowRef, original: RowRef): Sql {
  return sql`${node.column('clusterId')} = ${original.column('clusterId')}`;
}

/**
 * Builds a scalar subquery that reads from an original's replica on a node, or yields NULL if there is no
 * replica.
 */
export function selectReplica(
  { original, node }: { original: RowRef; node: RowRef },
  select: (replica: RowRef) => Sql,
): Sql {
  const replica = node.sibling('Template');
  const condition = all([
    sql`${replica.column('clusterId')} = ${original.column('clusterId')}`,
    sql`${replica.column('sourceVmid')} = ${original.column('vmid')}`,
    // The concatenation stops SQLite from using the node index, which would scan all of the node's templates
    // for every original.
    sql`(${replica.column('node')} || '') = ${node.column('name')}`,
    sql`${replica.column('isReplica')}`,
    sql`NOT ${replica.column('isClassTemplate')} <> ${original.column('isClassTemplate')}`,
    sql`${replica.column('state')} <> 'MISSING'`,
    isNotReused(original, replica),
  ]);
  // Prefer a current replica to an outdated one.
  const order = sql`${selectPlacementState(replica)} = 'OUTDATED', ${replica.column('state')} = 'OUTDATED', ${replica.column('id')}`;
  return sql`(SELECT ${select(replica)} FROM ${replica.from} WHERE ${condition} ORDER BY ${order} LIMIT 1)`;
}

/** Selects a template's state as text. A replica that differs from its original counts as OUTDATED. */
export function selectPlacementState(template: RowRef): Sql {
  const differs = sql`${template.column('isReplica')} AND ${template.column('state')} = 'PRESENT'
    AND ${template.column('integrity')} IN ('DRIFTED', 'MODIFIED', 'DISK_MISSING')`;
  return sql`(CASE WHEN ${differs} THEN 'OUTDATED' ELSE CAST(${template.column('state')} AS TEXT) END)`;
}

/** Builds a scalar subquery over a placement's latest step. Yields NULL if there is no step. */
export function selectLatestStep(
  { original, node }: { original: RowRef; node: RowRef },
  select: (step: RowRef) => Sql,
): Sql {
  const step = node.sibling('ReplicationStep');
  const condition = all([
    sql`${step.column('clusterId')} = ${original.column('clusterId')}`,
    sql`${step.column('sourceVmid')} = ${original.column('vmid')}`,
    sql`${step.column('targetNode')} = ${node.column('name')}`,
    sql`${step.column('kind')} = 'REPLICA'`,
  ]);
  return sql`(SELECT ${select(step)} FROM ${step.from} WHERE ${condition} ORDER BY ${step.column('id')} DESC LIMIT 1)`;
}

/**
 * Builds a scalar subquery over the last plan's decision for a placement. Yields NULL if there is no
 * decision.
 */
export function selectDecision(
  { original, node }: { original: RowRef; node: RowRef },
  select: (decision: RowRef) => Sql,
): Sql {
  const decision = node.sibling('PlacementDecision');
  const condition = all([
    sql`${decision.column('clusterId')} = ${original.column('clusterId')}`,
    sql`${decision.column('sourceVmid')} = ${original.column('vmid')}`,
    sql`${decision.column('node')} = ${node.column('name')}`,
  ]);
  return sql`(SELECT ${select(decision)} FROM ${decision.from} WHERE ${condition})`;
}
