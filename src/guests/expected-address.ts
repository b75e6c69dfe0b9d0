/** Decides on which node a step first looks for a guest (see `inspectVmid`). */
import { fromRowKind } from '../inventory/template-rows.ts';
import type { StepRow } from '../jobs/index.ts';
import type { GuestLookup } from './inspection.ts';
import { readCloneState, requireVmid } from './step-state.ts';

/** Returns where a step expects the guest that it creates or removes, once its current task has ended. */
export function getOwnGuestLookup(step: StepRow): GuestLookup {
  return toLookup(step, requireVmid(step), getExpectedNode(step));
}

/** Returns where a step expects the guest that it clones. */
export function getSourceLookup(step: StepRow): GuestLookup {
  return toLookup(step, step.cloneSourceVmid ?? step.sourceVmid, step.cloneSourceNode ?? step.sourceNode);
}

function getExpectedNode(step: StepRow): string | null {
  const { phase, upid, cloneSourceNode, targetNode } = step;
  // A rollback can follow any phase, often because a node has failed, so no node is expected. The whole cluster is
  // searched instead.
  if (phase === 'ROLLING_BACK') return null;
  const isBeforeMigration =
    phase === 'CLONING' || phase === 'PREPARING' || (phase === 'MIGRATING' && upid === null);
  const isBesideSource = isBeforeMigration && !readCloneState(step).recipe.cloneTarget;
  return isBesideSource ? (cloneSourceNode ?? targetNode) : targetNode;
}

function toLookup({ guestKind }: StepRow, vmid: number, node: string | null): GuestLookup {
  return node ? { kind: fromRowKind(guestKind), node, vmid } : vmid;
}
