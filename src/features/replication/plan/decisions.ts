import type { PlanVerdict } from '../../../../prisma/generated/sqlite/client.ts';
import type { ReasonCode } from '../../../guests/index.ts';
import type { PlannedPlacement, Plan } from './types.ts';

/** Why an original has no current replica on a node, as a plan says it. */
export type PlacementDecision = Omit<PlanVerdict, 'clusterId'>;

/** What a plan changes about the verdicts that are known. */
export interface DecisionChanges {
  /** New ones, and those that are others by now. */
  readonly written: readonly PlacementDecision[];
  /** Those that hold no longer; changed ones are among them. */
  readonly taken: readonly PlacementDecision[];
}

/** What the state of a node says, which is kept with the node and may be another at any time. */
const nodeStateCodes: ReadonlySet<ReasonCode> = new Set(['NODE_OFFLINE', 'NODE_UNKNOWN']);

/**
 * Compares what is known with a plan. One that could not see its cluster changes nothing; where it did not look as far as
 * storage and space, what stood in the way there still counts. Pure.
 */
export function diffPlacementDecisions(known: readonly PlacementDecision[], plan: Plan): DecisionChanges {
  if (plan.blocker !== undefined && plan.blocker.code !== 'PAUSED') return { written: [], taken: [] };
  const left = new Map(known.map((verdict) => [formatKey(verdict), verdict]));
  const steps = new Set(plan.steps.map((step) => formatKey({ ...step, node: step.targetNode })));
  const written: PlacementDecision[] = [];
  for (const placement of plan.placements) {
    const key = formatKey(placement);
    const before = left.get(key);
    const verdict = toDecision(placement, { before, hasStep: steps.has(key) });
    if (before && verdict && isSame(before, verdict)) left.delete(key);
    else if (verdict) written.push(verdict);
  }
  return { written, taken: [...left.values()] };
}

function toDecision(
  { sourceVmid, node, status, reason }: PlannedPlacement,
  { before, hasStep }: { before: PlacementDecision | undefined; hasStep: boolean },
): PlacementDecision | undefined {
  if (status === 'PRESENT' || status === 'BEING_MADE' || hasStep) return undefined;
  const isOpen = reason === undefined || reason.code === 'NOT_REQUESTED' || nodeStateCodes.has(reason.code);
  if (isOpen || status === 'WANTED')
    return before?.status === 'NOT_WANTED' || before?.status === 'SHARED' ? undefined : before;
  return {
    sourceVmid,
    node,
    status: reason.code === 'SHARED_STORAGE' && status === 'NOT_WANTED' ? 'SHARED' : status,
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
