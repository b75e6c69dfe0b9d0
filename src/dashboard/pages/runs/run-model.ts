import type { Activity } from '../../live/activity.ts';
import { runFields, stepFields, type RunRow, type StepRow } from '../../live/fragments.ts';
import { graphql, type ResultOf } from '../../live/graphql.ts';

export const runDocument = graphql(
  `
    query Run($id: ID!) {
      replicationRun(id: $id) {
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
export type RunView = NonNullable<RunData['replicationRun']>;

/**
 * Applies a stream event to a run and its steps. Returns undefined if the run must be refetched, because it
 * has a new step or its reason for waiting may have changed.
 */
export function patchRun(
  { replicationRun: run }: RunData,
  activity: Pick<Activity, 'runs' | 'steps' | 'clusters'>,
): RunData | undefined {
  if (run === null) return undefined;
  const newest = activity.runs.find(({ id }) => id === run.id);
  const hasOtherChanges = activity.clusters.length > 0 || activity.runs.some(({ id }) => id !== run.id);
  if (run.waitingFor !== null && hasOtherChanges) return undefined;
  const updates = new Map(
    activity.steps.filter((step) => step.run.id === run.id).map((step) => [step.id, step]),
  );
  if (!newest && updates.size === 0) return { replicationRun: run };
  const steps = run.steps.map((step) => {
    const changed = updates.get(step.id) ?? step;
    updates.delete(step.id);
    return changed;
  });
  return updates.size > 0 ? undefined : { replicationRun: { ...run, ...newest, steps } };
}

/** Returns the role that is required to cancel or retry a run. */
export function getControlRole({ kind }: Pick<RunRow, 'kind'>): 'TEACHER' | 'OPERATOR' | 'ADMIN' {
  if (kind.startsWith('CLASS_')) return 'TEACHER';
  return kind === 'REMOVAL' ? 'ADMIN' : 'OPERATOR';
}

/** Counts the failed and cancelled steps. */
export function countRetryableSteps(steps: readonly Pick<StepRow, 'phase'>[]): number {
  return steps.filter(({ phase }) => phase === 'FAILED' || phase === 'CANCELLED').length;
}

/** Returns whether a run has finished with retryable steps and the user is allowed to retry them. */
export function canRetry(
  run: Pick<RunRow, 'status' | 'kind'> & { readonly steps: readonly Pick<StepRow, 'phase'>[] },
  hasRole: (role: ReturnType<typeof getControlRole>) => boolean,
): boolean {
  const isRetryable = run.status === 'FINISHED' && countRetryableSteps(run.steps) > 0;
  return isRetryable && hasRole(getControlRole(run));
}

/** Returns whether retrying a run can delete guests. */
export function isRetryDestructive(
  run: Pick<RunRow, 'kind'> & { readonly steps: readonly Pick<StepRow, 'kind' | 'phase' | 'vmid'>[] },
): boolean {
  // A failed build keeps its VMID only if it has left a guest behind, which a retry removes.
  const removals = run.steps.filter(
    ({ kind, vmid }) => kind === 'REMOVE' || (kind === 'BUILD' && vmid !== null),
  );
  return run.kind === 'CLASS_RESET' || countRetryableSteps(removals) > 0;
}

export type RoutedStep = Pick<
  StepRow,
  'kind' | 'startedAt' | 'sourceNode' | 'cloneSourceNode' | 'targetNode' | 'remoteNode' | 'remoteClusterId'
>;

/** The kinds of step that work on one node. */
const localKinds: ReadonlySet<StepRow['kind']> = new Set(['UPDATE', 'REMOVE', 'BUILD']);

/**
 * Returns the node that a step works on and, if another node sends it the disks, that node. A copy gets its sender only
 * when it starts, because it may then use a replica that the run has made.
 */
export function findRoute(step: RoutedStep): { sender?: string; receiver: string } {
  const { kind, startedAt, sourceNode, cloneSourceNode, targetNode, remoteNode, remoteClusterId } = step;
  // Over a link, the target node is the one in the sending cluster. Nodes of two clusters can have the same name.
  if (kind === 'TRANSFER' || remoteClusterId !== null) {
    const receiver = [remoteClusterId ?? 'Other cluster', remoteNode].filter(Boolean).join(' / ');
    return kind === 'TRANSFER' ? { sender: targetNode, receiver } : { receiver };
  }
  const sender = localKinds.has(kind) || startedAt === null ? null : (cloneSourceNode ?? sourceNode);
  return sender === null || sender === targetNode
    ? { receiver: targetNode }
    : { sender, receiver: targetNode };
}

const phaseRanks: Partial<Record<StepRow['phase'], number>> = {
  FAILED: 0,
  PLANNED: 2,
  CANCELLED: 3,
  DONE: 4,
};

/** Returns a sort key that puts failed steps first, followed by active steps. */
export function rankStep({ phase }: Pick<StepRow, 'phase'>): number {
  return phaseRanks[phase] ?? 1;
}

/** Groups the failed steps by their error code, largest group first. */
export function groupFailures<Step extends Pick<StepRow, 'phase' | 'errorCode'>>(
  steps: readonly Step[],
): Step[][] {
  const failed = steps.filter(({ phase, errorCode }) => phase === 'FAILED' && errorCode !== null);
  const groups = Map.groupBy(failed, ({ errorCode }) => errorCode);
  return [...groups.values()].sort((a, b) => b.length - a.length);
}
