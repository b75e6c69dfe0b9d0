/** Adds to a plan's removals the replicas that are replaced because of their access (see `inventory/exposure.ts`). */
import { isExposed, isMisplaced } from '../../../inventory/exposure.ts';
import { formatWorkKey, type SnapshotTemplate } from '../../placements/index.ts';
import type { PlanContext } from './context.ts';
import { planCopyRemovals } from './removals.ts';
import type { PlannedRemoval, PlannedStep } from './types.ts';

/**
 * Works like `planCopyRemovals`. A misplaced replica that still serves waits for its successor, if this plan makes that or
 * leaves it to the next run. Otherwise an exposed one goes at once. Each such removal names the accounts concerned.
 */
export function planRemovalsWithMisplaced(
  context: PlanContext,
  steps: readonly PlannedStep[],
): ReturnType<typeof planCopyRemovals> {
  const { evaluation, postponed } = context;
  const misplaced = new Map(evaluation.currentReplicas.filter(isMisplaced).map((row) => [row.vmid, row]));
  const awaitsSuccessor = ({ integrity, sourceVmid, node }: SnapshotTemplate) =>
    integrity === 'VERIFIED' &&
    (steps.some((step) => step.sourceVmid === sourceVmid && step.targetNode === node) ||
      postponed?.has(formatWorkKey({ vmid: sourceVmid ?? 0, node: node ?? undefined })));
  const waiting = [...misplaced.values()].filter(awaitsSuccessor);
  const replaced = [...evaluation.replaced, ...waiting, ...misplaced.values().filter(isExposed)];
  const { now, later, deferred } = planCopyRemovals(
    { ...context, evaluation: { ...evaluation, replaced } },
    steps,
  );
  const mustWait = ({ vmid, cause }: PlannedRemoval) =>
    cause === 'REPLACED' && waiting.some((row) => row.vmid === vmid);
  const addDetail = (removal: PlannedRemoval): PlannedRemoval => {
    const detail = misplaced.get(removal.vmid)?.integrityDetail;
    return detail ? { ...removal, detail } : removal;
  };
  return {
    now: now.filter((removal) => !mustWait(removal)).map(addDetail),
    later: [...later, ...now.filter(mustWait)].map(addDetail),
    deferred,
  };
}
