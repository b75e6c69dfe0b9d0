import type { Activity } from './activity.ts';
import type { RunRow } from './fragments.ts';

/**
 * Applies a stream event to the active runs. Returns undefined if a refetch is needed: `waitingFor` is
 * computed at query time and depends on other runs and on the cluster.
 */
export function patchActiveRuns(
  cached: readonly RunRow[],
  { runs, clusters }: Pick<Activity, 'runs' | 'clusters'>,
): readonly RunRow[] | undefined {
  const before = new Map(cached.map((run) => [run.id, run]));
  const hasStatusChange =
    clusters.length > 0 || runs.some(({ id, status }) => before.get(id)?.status !== status);
  if (hasStatusChange && cached.some(({ waitingFor }) => waitingFor !== null)) return undefined;
  if (runs.length === 0) return cached;
  const newest = new Map([...before, ...runs.map((run) => [run.id, run] as const)]);
  return [...newest.values()].filter(({ status }) => status !== 'FINISHED');
}

/** Keeps a query result during progress events, and requests a refetch when a run finishes. */
export function ignoreRunProgress<Data>(cached: Data, { runs }: Pick<Activity, 'runs'>): Data | undefined {
  return runs.some(({ status }) => status === 'FINISHED') ? undefined : cached;
}
