import type { Activity } from './activity.ts';
import type { RunRow } from './fragments.ts';

/**
 * The runs that are not over, after what the stream told. Undefined where they have to be asked again: what holds a run
 * is worked out when it is asked, and changes with other runs and with its cluster.
 */
export function patchActiveRuns(
  known: readonly RunRow[],
  { runs, clusters }: Pick<Activity, 'runs' | 'clusters'>,
): readonly RunRow[] | undefined {
  const before = new Map(known.map((run) => [run.id, run]));
  const isTurning = clusters.length > 0 || runs.some(({ id, status }) => before.get(id)?.status !== status);
  if (isTurning && known.some(({ waitingFor }) => waitingFor !== null)) return undefined;
  if (runs.length === 0) return known;
  const newest = new Map([...before, ...runs.map((run) => [run.id, run] as const)]);
  return [...newest.values()].filter(({ status }) => status !== 'FINISHED');
}
