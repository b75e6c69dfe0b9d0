import type { Plan } from './policy-form.ts';

type Line = Plan['lines'][number];

/** The status that a plan gives one template on one node. `COPIED` means that a replica would be created. */
type Outcome = Line['state'] | 'COPIED';

interface PlanDifference {
  readonly line: Line;
  readonly before: Outcome | null;
  readonly after: Outcome;
}

/** Returns the placements that differ between two plans. */
export function comparePlans(before: Plan, after: Plan): PlanDifference[] {
  const previousStates = new Map(before.lines.map((line) => [placementKey(line), getOutcome(line)]));
  return after.lines
    .map((line) => ({
      line,
      before: previousStates.get(placementKey(line)) ?? null,
      after: getOutcome(line),
    }))
    .filter((placement) => placement.before !== placement.after);
}

function placementKey({ sourceVmid, targetNode }: Line): string {
  return `${sourceVmid} ${targetNode}`;
}

function getOutcome({ method, state }: Line): Outcome {
  return method === null ? state : 'COPIED';
}
