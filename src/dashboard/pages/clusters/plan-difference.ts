import type { Plan } from './policy-form.ts';

type Line = Plan['lines'][number];
type Removal = Plan['remove'][number];

/** What is the case at a place in a plan: its state, or that it is copied. */
export type PlanState = Line['state'] | 'COPIED';

/** What another policy would make of a plan. */
export interface PlanDifference {
  readonly places: readonly {
    readonly line: Line;
    readonly before: PlanState | null;
    readonly after: PlanState;
  }[];
  /** Replicas that would go and did not before. */
  readonly removed: readonly Removal[];
  /** Replicas that would stay and were to go before. */
  readonly spared: readonly Removal[];
}

/** Compares what two policies would lead to. */
export function comparePlans(before: Plan, after: Plan): PlanDifference {
  const words = new Map(before.lines.map((line) => [placementKey(line), getPlanState(line)]));
  const places = after.lines
    .map((line) => ({ line, before: words.get(placementKey(line)) ?? null, after: getPlanState(line) }))
    .filter((place) => place.before !== place.after);
  return {
    places,
    removed: subtractRemovals(after.remove, before.remove),
    spared: subtractRemovals(before.remove, after.remove),
  };
}

function placementKey({ sourceVmid, targetNode }: Line): string {
  return `${sourceVmid} ${targetNode}`;
}

function getPlanState({ way, state }: Line): PlanState {
  return way === null ? state : 'COPIED';
}

function subtractRemovals(some: readonly Removal[], others: readonly Removal[]): Removal[] {
  const known = new Set(others.map(({ vmid }) => vmid));
  return some.filter(({ vmid }) => !known.has(vmid));
}
