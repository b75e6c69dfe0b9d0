/** Reports runs that have stopped making progress, whatever the cause. `jobs/advance.ts` defines progress. */
import { isCode } from '../../domain/problem-codes.ts';
import { createProblem, type Problem } from '../../domain/problem.ts';
import { mutationStep } from '../../domain/remedy.ts';
import { finalPhases, readRunWaits, type RunRow, type RunWait, type StepRow } from '../../jobs/index.ts';
import { inQuietHours, readEvaluation, toPausePolicy, type ReplicationPolicy } from '../placements/index.ts';
import { addSentence, type ProblemSource } from './problem.ts';

const minuteMs = 60_000;
const stallMinutes = 60;
const stallMs = stallMinutes * minuteMs;

/** Times are in epoch milliseconds. */
export interface StallFacts {
  now: number;
  run: Pick<RunRow, 'id' | 'clusterId' | 'status' | 'createdAt' | 'startedAt' | 'advancedAt'>;
  /** The run's unfinished steps. */
  steps: readonly Pick<StepRow, 'name' | 'targetNode' | 'phase' | 'notBefore' | 'errorCode'>[];
  wait: RunWait | undefined;
  /** When a run last occupied the cluster: `now` while one is executing, and 0 if there has been none. */
  occupiedAt: number;
  policy: Pick<ReplicationPolicy, 'quietHours' | 'timezone'> | undefined;
}

/** Waits that a user has requested, or that another run is responsible for. */
const excusedWaits: ReadonlySet<RunWait['reason']> = new Set(['PAUSED', 'QUIET_HOURS', 'OTHER_RUN']);

/** Returns a warning if an unfinished run could have made progress for an hour, but has made none. */
export function findStall(facts: StallFacts): Problem | undefined {
  const { now, run, steps, wait } = facts;
  if (wait !== undefined && excusedWaits.has(wait.reason)) return undefined;
  if (now - findIdleStart(facts) < stallMs || wasHeldByQuietHours(facts)) return undefined;
  const { id, clusterId, status } = run;
  const step = steps.find(({ phase }) => phase !== 'PLANNED');
  const activity = step && `${step.name} → ${step.targetNode} is in phase ${step.phase}`;
  const summary = `Run ${id} has made no progress for over an hour`;
  return createProblem(
    { clusterId },
    {
      kind: 'DEGRADED',
      code: 'RUN_STALLED',
      subject: 'runs',
      // Whatever keeps one run from starting on a free cluster holds up the whole queue.
      discriminator: status === 'QUEUED' ? 'queue' : id,
      title: 'Run stalled',
      message: addSentence(
        summary,
        wait?.message ?? activity ?? 'It has started no step. Check that a server is running, and its log',
      ),
      summary,
      remedies: [
        {
          label: 'Cancel run',
          caution:
            'This discards its unfinished work. First check that a server is running, and read its log',
          steps: [mutationStep('cancelReplicationRun', { id: String(id) })],
        },
      ],
    },
  );
}

/** Returns the time since which the run has been free to make progress without making any. */
function findIdleStart({ run, steps, occupiedAt }: StallFacts): number {
  const since = (run.advancedAt ?? run.startedAt ?? run.createdAt).getTime();
  if (run.status === 'QUEUED') return Math.max(since, occupiedAt);
  if (steps.some(({ phase }) => phase !== 'PLANNED')) return since;
  // A transfer waits for the quiet hours of its link without leaving the cluster to the queue.
  const deferred = steps.filter(({ errorCode }) => isCode(errorCode, 'QUIET_HOURS'));
  return Math.max(since, ...deferred.map(({ notBefore }) => Number(notBefore)));
}

function wasHeldByQuietHours({ run, policy, now }: StallFacts): boolean {
  if (run.status !== 'QUEUED' || policy === undefined) return false;
  const lastHour = Array.from({ length: stallMinutes }, (_, minutes) => now - minutes * minuteMs);
  return lastHour.some((moment) => inQuietHours(policy, moment));
}

export const readStalledRuns: ProblemSource = async (store, clusterIds, clock) => {
  const { replicationRun } = store.prisma;
  const now = clock.now();
  const runs = await replicationRun.findMany({
    where: {
      clusterId: { in: clusterIds },
      status: { in: ['QUEUED', 'RUNNING'] },
    },
    orderBy: { id: 'asc' },
  });
  const oldIds = runs.flatMap(({ id, createdAt }) => (now - createdAt.getTime() >= stallMs ? id : []));
  if (oldIds.length === 0) return [];
  const { clusters } = await readEvaluation({ store, clock });
  const policies = new Map(clusters.map((cluster) => [cluster.id, cluster]));
  const pauses = new Map(clusters.map(({ id, policy }) => [id, toPausePolicy(policy)]));
  const [waits, steps, releases] = await Promise.all([
    readRunWaits({ store, clock, policies: pauses }, oldIds),
    store.prisma.replicationStep.findMany({
      where: { runId: { in: oldIds }, phase: { notIn: [...finalPhases] } },
      orderBy: { id: 'asc' },
    }),
    replicationRun.groupBy({
      by: ['clusterId'],
      where: { clusterId: { in: clusterIds } },
      _max: { finishedAt: true, requeuedAt: true },
    }),
  ]);
  const findOccupiedAt = (id: string) => {
    if (runs.some(({ clusterId, status }) => clusterId === id && status === 'RUNNING')) return now;
    const { finishedAt, requeuedAt } = releases.find(({ clusterId }) => clusterId === id)?._max ?? {};
    return Math.max(finishedAt?.getTime() ?? 0, requeuedAt?.getTime() ?? 0);
  };
  return runs.flatMap(
    (run) =>
      findStall({
        now,
        run,
        steps: steps.filter(({ runId }) => runId === run.id),
        wait: waits.get(run.id),
        occupiedAt: findOccupiedAt(run.clusterId),
        policy: policies.get(run.clusterId)?.policy,
      }) ?? [],
  );
};
