import type { Plan } from './policy-form.ts';

type Line = Plan['lines'][number];
type Removal = Plan['remove'][number];

/** The status that a plan gives one template on one node. `COPIED` means that a replica would be created. */
type Outcome = Line['state'] | 'COPIED';

interface PlanDifference {
  readonly placements: readonly {
    readonly line: Line;
    readonly before: Outcome | null;
    readonly after: Outcome;
  }[];
  /** Replicas that the new plan removes but the old plan keeps. */
  readonly removed: readonly Removal[];
  /** Replicas that the old plan removes but the new plan keeps. */
  readonly retained: readonly Removal[];
}

/** Returns the placements and removals that differ between two plans. */
export function comparePlans(before: Plan, after: Plan): PlanDifference {
  const previousStates = new Map(before.lines.map((line) => [placementKey(line), getOutcome(line)]));
  const placements = after.lines
    .map((line) => ({
      line,
      before: previousStates.get(placementKey(line)) ?? null,
      after: getOutcome(line),
    }))
    .filter((placement) => placement.before !== placement.after);
  return {
    placements,
    removed: subtractRemovals(after.remove, before.remove),
    retained: subtractRemovals(before.remove, after.remove),
  };
}

function placementKey({ sourceVmid, targetNode }: Line): string {
  return `${sourceVmid} ${targetNode}`;
}

function getOutcome({ method, state }: Line): Outcome {
  return method === null ? state : 'COPIED';
}

function subtractRemovals(removals: readonly Removal[], others: readonly Removal[]): Removal[] {
  const vmids = new Set(others.map(({ vmid }) => vmid));
  return removals.filter(({ vmid }) => !vmids.has(vmid));
}
