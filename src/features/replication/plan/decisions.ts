import type { PlacementDecision as DecisionRow } from '../../../../prisma/generated/sqlite/client.ts';
import type { ReasonCode } from '../../../guests/index.ts';
import type { PlannedPlacement, Plan } from './types.ts';

/** A plan's explanation of why an original has no current replica on a node. */
export type PlacementDecision = Omit<DecisionRow, 'clusterId'>;

export interface DecisionChanges {
  /** New and changed decisions to insert. */
  readonly toInsert: readonly PlacementDecision[];
  /** Obsolete decisions to delete, including the old versions of changed decisions. */
  readonly toDelete: readonly PlacementDecision[];
}

/** Reason codes for node problems. They are not stored per template because the node row is more current. */
const nodeStateCodes: ReadonlySet<ReasonCode> = new Set(['NODE_OFFLINE', 'NODE_UNKNOWN']);

/**
 * Returns the rows to insert and delete so that the stored placement decisions match a new plan.
 *
 * Returns no changes if the cluster could not be read. If the plan did not evaluate a placement, for example
 * because its node is offline, the stored reason why that placement is blocked is kept.
 */
export function diffPlacementDecisions(stored: readonly PlacementDecision[], plan: Plan): DecisionChanges {
  if (plan.blocker !== undefined && plan.blocker.code !== 'PAUSED') return { toInsert: [], toDelete: [] };
  const obsolete = new Map(stored.map((decision) => [formatKey(decision), decision]));
  const steps = new Set(plan.steps.map((step) => formatKey({ ...step, node: step.targetNode })));
  const toInsert: PlacementDecision[] = [];
  for (const placement of plan.placements) {
    const key = formatKey(placement);
    const before = obsolete.get(key);
    const decision = toDecision(placement, {
      before,
      hasStep: steps.has(key) || placement.method === 'UPDATE',
    });
    if (before && decision && isSame(before, decision)) obsolete.delete(key);
    else if (decision) toInsert.push(decision);
  }
  return { toInsert, toDelete: [...obsolete.values()] };
}

function toDecision(
  { sourceVmid, node, status, reason }: PlannedPlacement,
  { before, hasStep }: { before: PlacementDecision | undefined; hasStep: boolean },
): PlacementDecision | undefined {
  if (status === 'PRESENT' || status === 'IN_PROGRESS' || hasStep) return undefined;
  const isUndecided =
    reason === undefined || reason.code === 'NOT_REQUESTED' || nodeStateCodes.has(reason.code);
  if (isUndecided || status === 'PLANNED')
    return before?.status === 'EXCLUDED' || before?.status === 'SHARED' ? undefined : before;
  return {
    sourceVmid,
    node,
    status: reason.code === 'SHARED_STORAGE' && status === 'EXCLUDED' ? 'SHARED' : status,
    reasonCode: reason.code,
    reason: reason.message,
  };
}

function formatKey({ sourceVmid, node }: { sourceVmid: number; node: string }): string {
  return `${sourceVmid} ${node}`;
}

function isSame(a: PlacementDecision, b: PlacementDecision): boolean {
  return a.status === b.status && a.reasonCode === b.reasonCode && a.reason === b.reason;
}
