import type { StepRow } from '../rows.ts';
import { readMakeState } from '../step-state.ts';

/** Whether a copy for another cluster is on its way there, or there: nothing of its own cluster is busy with it. */
export function hasLeft({ kind, phase }: Pick<StepRow, 'kind' | 'phase'>): boolean {
  return kind === 'TRANSFER' && (phase === 'MIGRATING' || phase === 'CONVERTING' || phase === 'REGISTERING');
}

/** Whether all that a step does is to wait for a task of Proxmox's that sends it to another cluster. */
export function isAway(step: Pick<StepRow, 'kind' | 'phase' | 'upid'>): boolean {
  return step.phase === 'MIGRATING' && step.upid !== null && hasLeft(step);
}

/** The ready steps without copies for clusters that as many others are under way to as their link allows. Pure. */
export function limitTransfers(ready: readonly StepRow[], running: readonly StepRow[]): StepRow[] {
  const active = running.filter(({ kind }) => kind === 'TRANSFER');
  return ready.filter((step) => {
    if (step.kind !== 'TRANSFER') return true;
    const others = active.filter(({ remoteClusterId }) => remoteClusterId === step.remoteClusterId);
    if (others.length >= (readMakeState(step).recipe.crossing?.atOnce ?? 1)) return false;
    active.push(step);
    return true;
  });
}
