import type {
  NodeState,
  PlanVerdictStatus,
  StepPhase,
  TemplateState,
} from '../../../../prisma/generated/sqlite/enums.ts';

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
export const blindCode = 'NO_GUESTS_VISIBLE';
/** What it says of a node that the cluster no longer has. */
export const formerMemberCode = 'NODE_NOT_A_MEMBER';

/** Works out the status of an original on a node of its cluster. What is known later stands over what a plan said. */
export function judgePlacement(facts: PlacementFacts): PlacementStatus {
  const { guest, phase, verdict, nodeState } = facts;
  const isSeen = nodeState !== 'UNKNOWN' && facts.nodeErrorCode !== blindCode;
  if (guest !== null && guest !== 'OUTDATED') return isSeen ? 'PRESENT' : 'UNKNOWN';
  if (phase === 'PLANNED') return 'WAITING';
  if (phase !== null && !ended.has(phase)) return 'BEING_MADE';
  if (guest === 'OUTDATED') return isSeen ? 'OUTDATED' : 'UNKNOWN';
  if (!isSeen) return facts.nodeErrorCode === formerMemberCode ? 'NOT_POSSIBLE' : 'UNKNOWN';
  if (verdict === 'NOT_WANTED' || verdict === 'SHARED') {
    // It was copied because somebody asked for it: what came of that says more than that nobody has to.
    return phase === 'FAILED' && facts.verdictCode === 'ON_DEMAND' ? 'FAILED' : verdict;
  }
  if (nodeState === 'OFFLINE' || verdict === 'NOT_POSSIBLE') return 'NOT_POSSIBLE';
  return phase === 'FAILED' || verdict === 'FAILED' ? 'FAILED' : 'MISSING';
}

const ended: ReadonlySet<StepPhase> = new Set(['DONE', 'FAILED', 'CANCELLED']);
