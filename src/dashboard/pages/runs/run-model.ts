import type { Activity } from '../../live/activity.ts';
import { runFields, stepFields, type RunRow, type StepRow } from '../../live/fragments.ts';
import { graphql, type ResultOf } from '../../live/graphql.ts';

export const runDocument = graphql(
  `
    query Run($number: Int!) {
      replicationRun(databaseId: $number) {
        ...RunRow
        class {
          databaseId
          name
        }
        steps {
          ...StepRow
        }
      }
    }
  `,
  [runFields, stepFields],
);

type RunData = ResultOf<typeof runDocument>;
/** A run with its steps. */
export type RunView = NonNullable<RunData['replicationRun']>;

/** Takes over how far the run and its steps are. Undefined where it has to be asked again: a step is new, or others changed what holds it. */
export function patchRun(
  { replicationRun: run }: RunData,
  activity: Pick<Activity, 'runs' | 'steps' | 'clusters'>,
): RunData | undefined {
  if (run === null) return undefined;
  const newest = activity.runs.find(({ id }) => id === run.id);
  const isElsewhere = activity.clusters.length > 0 || activity.runs.some(({ id }) => id !== run.id);
  if (run.waitingFor !== null && isElsewhere) return undefined;
  const told = new Map(
    activity.steps.filter((step) => step.run.id === run.id).map((step) => [step.id, step]),
  );
  if (!newest && told.size === 0) return { replicationRun: run };
  const steps = run.steps.map((step) => {
    const changed = told.get(step.id) ?? step;
    told.delete(step.id);
    return changed;
  });
  return told.size > 0 ? undefined : { replicationRun: { ...run, ...newest, steps } };
}

/** Runs that remove guests: who has them done again needs the role that removes. */
const removalKinds: readonly RunRow['kind'][] = ['REMOVAL', 'CLASS_DELETE'];

/** How many steps a retry would do: those that failed or were cancelled. */
export function countRetryableSteps(steps: readonly Pick<StepRow, 'phase'>[]): number {
  return steps.filter(({ phase }) => phase === 'FAILED' || phase === 'CANCELLED').length;
}

/** Whether a run that is over left something undone, and whoever looks may have it done again. */
export function canRetry(
  run: Pick<RunRow, 'status' | 'kind'> & { readonly steps: readonly Pick<StepRow, 'phase'>[] },
  may: (role: 'OPERATOR' | 'ADMIN') => boolean,
): boolean {
  const isLeft = run.status === 'FINISHED' && countRetryableSteps(run.steps) > 0;
  return isLeft && may(removalKinds.includes(run.kind) ? 'ADMIN' : 'OPERATOR');
}
