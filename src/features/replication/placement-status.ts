import type {
  NodeState,
  PlanVerdictStatus,
  StepPhase,
  TemplateState,
} from '../../../prisma/generated/sqlite/enums.ts';
import { isNotReused } from '../../inventory/lineage/sql.ts';
import type { RowRef } from '../../store/sql/row-ref.ts';
import { all, sql, type Sql } from '../../store/sql/sql.ts';

/** What is the case for an original on a node. */
export type PlacementStatus =
  | 'PRESENT'
  | 'SHARED'
  | 'WAITING'
  | 'BEING_MADE'
  | 'MISSING'
  | 'OUTDATED'
  | 'FAILED'
  | 'NOT_POSSIBLE'
  | 'NOT_WANTED'
  | 'UNKNOWN'
  | 'ORPHANED';

/** What the status follows from. */
export interface PlacementFacts {
  readonly nodeState: NodeState;
  /** Why the node, or what is on it, was not seen by the last scan. */
  readonly nodeErrorCode: string | null;
  /** The state of the original or replica that is there, as it was last seen; null where none is. */
  readonly guest: TemplateState | null;
  /** Of the last step that copies it there; null where there was none. */
  readonly phase: StepPhase | null;
  /** What the last plan says where no current replica is; null where it knows of no reason. */
  readonly verdict: PlanVerdictStatus | null;
  readonly verdictCode: string | null;
}

/** What the last scan says of a node that it could see nothing of. */
export const noGuestsVisibleCode = 'NO_GUESTS_VISIBLE';
/** What it says of a node that the cluster no longer has. */
export const formerMemberCode = 'NODE_NOT_A_MEMBER';

/** Works out the status of an original on a node of its cluster. What is known later stands over what a plan said. */
export function computePlacementStatus(facts: PlacementFacts): PlacementStatus {
  const { guest, phase, verdict, nodeState } = facts;
  const isSeen = nodeState !== 'UNKNOWN' && facts.nodeErrorCode !== noGuestsVisibleCode;
  if (guest !== null && guest !== 'OUTDATED') return isSeen ? 'PRESENT' : 'UNKNOWN';
  if (phase === 'PLANNED') return 'WAITING';
  if (phase !== null && !finishedPhases.has(phase)) return 'BEING_MADE';
  if (guest === 'OUTDATED') return isSeen ? 'OUTDATED' : 'UNKNOWN';
  if (!isSeen) return facts.nodeErrorCode === formerMemberCode ? 'NOT_POSSIBLE' : 'UNKNOWN';
  if (verdict === 'NOT_WANTED' || verdict === 'SHARED') {
    // It was copied because somebody asked for it: what came of that says more than that nobody has to.
    return phase === 'FAILED' && facts.verdictCode === 'ON_DEMAND' ? 'FAILED' : verdict;
  }
  if (nodeState === 'OFFLINE' || verdict === 'NOT_POSSIBLE') return 'NOT_POSSIBLE';
  return phase === 'FAILED' || verdict === 'FAILED' ? 'FAILED' : 'MISSING';
}

const finishedPhases: ReadonlySet<StepPhase> = new Set(['DONE', 'FAILED', 'CANCELLED']);

/** What originals (and bases of classes) fulfil that have a place on every node of their cluster. */
export function hasPlacements(original: RowRef): Sql {
  return all([sql`${original.column('isReplica')} = FALSE`, sql`${original.column('state')} <> 'MISSING'`]);
}

/** What nodes fulfil that an original has a place on. */
export function isPlacementNode(node: RowRef, original: RowRef): Sql {
  return sql`${node.column('clusterId')} = ${original.column('clusterId')}`;
}

/** Writes something of the replica of an original that is on a node, as it was last seen; null where none is. */
export function selectReplica(
  { original, node }: { original: RowRef; node: RowRef },
  write: (replica: RowRef) => Sql,
): Sql {
  const replica = node.sibling('Template');
  const isThere = all([
    sql`${replica.column('clusterId')} = ${original.column('clusterId')}`,
    sql`${replica.column('sourceVmid')} = ${original.column('vmid')}`,
    // Written so that no index fits: SQLite would go through all templates of the node, for each original.
    sql`(${replica.column('node')} || '') = ${node.column('name')}`,
    sql`${replica.column('isReplica')}`,
    sql`NOT ${replica.column('isClassTemplate')} <> ${original.column('isClassTemplate')}`,
    sql`${replica.column('state')} <> 'MISSING'`,
    isNotReused(original, replica),
  ]);
  // A current one before one that is outdated.
  const order = sql`${replica.column('state')} = 'OUTDATED', ${replica.column('id')}`;
  return sql`(SELECT ${write(replica)} FROM ${replica.from} WHERE ${isThere} ORDER BY ${order} LIMIT 1)`;
}

/** Writes something of the last step that copies an original to a node; null where there was none. */
export function selectLatestStep(
  { original, node }: { original: RowRef; node: RowRef },
  write: (step: RowRef) => Sql,
): Sql {
  const step = node.sibling('ReplicationStep');
  const copiesThere = all([
    sql`${step.column('clusterId')} = ${original.column('clusterId')}`,
    sql`${step.column('sourceVmid')} = ${original.column('vmid')}`,
    sql`${step.column('targetNode')} = ${node.column('name')}`,
    sql`${step.column('kind')} = 'REPLICA'`,
  ]);
  return sql`(SELECT ${write(step)} FROM ${step.from} WHERE ${copiesThere} ORDER BY ${step.column('id')} DESC LIMIT 1)`;
}

/** Writes something of what the last plan says of an original on a node; null where it knows of no reason. */
export function selectDecision(
  { original, node }: { original: RowRef; node: RowRef },
  write: (verdict: RowRef) => Sql,
): Sql {
  const verdict = node.sibling('PlanVerdict');
  const isAbout = all([
    sql`${verdict.column('clusterId')} = ${original.column('clusterId')}`,
    sql`${verdict.column('sourceVmid')} = ${original.column('vmid')}`,
    sql`${verdict.column('node')} = ${node.column('name')}`,
  ]);
  return sql`(SELECT ${write(verdict)} FROM ${verdict.from} WHERE ${isAbout})`;
}
