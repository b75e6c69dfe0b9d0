/** Starts a run when a cluster has work that is possible. `plan/outstanding.ts` has the rules. */
import { isDeepStrictEqual } from 'node:util';
import type { Store } from '../../store/store.ts';
import {
  formatWorkKey,
  inQuietHours,
  readEvaluation,
  recordDueWork,
  type Evaluation,
} from '../placements/index.ts';
import { readPolicy } from './effective-policy.ts';
import {
  countStart,
  decideStart,
  findSettleTime,
  listOutstandingWork,
  trackWork,
  type StartConditions,
  type Timing,
} from './plan/outstanding.ts';
import { queueReplication } from './requests.ts';
import type { ReplicationRuntime, WorkMemory } from './runtime.ts';

/**
 * Queues a run if a cluster's outstanding work calls for one, and stores which work is on its way.
 *
 * @returns When to call again if nothing else changes, in epoch milliseconds, or Infinity.
 */
export function startOutstandingWork(engine: ReplicationRuntime, clusterId: string): Promise<number> {
  return withMemory(engine, clusterId, async (memory, evaluation) => {
    const { store, clock } = engine;
    const {
      starting = [],
      due = [],
      changesAt = Infinity,
    } = memory.tracked.some(({ isPossible }) => isPossible)
      ? decideStart(memory.tracked, await readConditions(engine, clusterId))
      : {};
    const targets = due.map(({ target }) => target);
    const stored = evaluation.clusters.find(({ id }) => id === clusterId)?.dueWork ?? [];
    if (!isDeepStrictEqual(targets, stored)) await recordDueWork(store, clusterId, targets);
    if (starting.length > 0) {
      await queueReplication(engine, { clusterId, request: { trigger: 'TIMER' }, settledOnly: true });
      memory.tracked = countStart(memory.tracked, starting, clock.now());
    }
    return changesAt;
  });
}

/**
 * Returns a function that starts the outstanding work of this server's clusters, if anything has changed since its last
 * call. The timers take care of what only the passing of time makes due.
 */
export function createWorkStarter(engine: ReplicationRuntime): () => Promise<void> {
  const seen = new WeakSet<Evaluation>();
  return async () => {
    const evaluation = await readEvaluation(engine);
    if (seen.has(evaluation)) return;
    for (const cluster of engine.clusters.values())
      if (cluster.isAssigned()) await startOutstandingWork(engine, cluster.id);
    seen.add(evaluation);
  };
}

/** Returns the keys of a cluster's work whose original must not be cloned yet (see `formatWorkKey`). */
export function readUnsettledWork(engine: ReplicationRuntime, clusterId: string): Promise<Set<string>> {
  return withMemory(engine, clusterId, async ({ tracked }) => {
    const timing = await readTiming(engine, clusterId);
    const unsettled = tracked.filter((work) => findSettleTime(work, timing) > engine.clock.now());
    return new Set(unsettled.map(({ target }) => formatWorkKey(target)));
  });
}

/** Brings a cluster's memory up to date, and lends it to one caller at a time. */
function withMemory<Result>(
  engine: ReplicationRuntime,
  clusterId: string,
  use: (memory: WorkMemory, evaluation: Evaluation) => Promise<Result>,
): Promise<Result> {
  const memory = engine.workMemories.get(clusterId);
  if (memory === undefined) throw new TypeError(`Cluster ${clusterId} is not configured`);
  return memory.lock.run(async () => {
    const evaluation = await readEvaluation(engine);
    const cluster = evaluation.clusters.find(({ id }) => id === clusterId);
    const isEnabled = cluster !== undefined && engine.intervals.runMs > 0;
    const hasLinks = evaluation.links.some(({ fromId }) => fromId === clusterId);
    const paused = hasLinks
      ? await engine.store.prisma.cluster.findMany({ where: { paused: true }, select: { id: true } })
      : [];
    const pausedIds = paused.map(({ id }) => id);
    const now = engine.clock.now();
    const outstanding = isEnabled ? listOutstandingWork(cluster, evaluation, { pausedIds, now }) : [];
    memory.tracked = trackWork(memory.tracked, outstanding, now);
    return use(memory, evaluation);
  });
}

async function readTiming(
  { store, clock, intervals }: ReplicationRuntime,
  clusterId: string,
): Promise<Timing> {
  const { _max: latest } = await store.prisma.replicationRun.aggregate({
    // A time in the future comes from a clock that was ahead.
    where: { clusterId, kind: 'REPLICATION', cancelRequestedAt: { lte: new Date(clock.now()) } },
    _max: { cancelRequestedAt: true },
  });
  return { runMs: intervals.runMs, cancelledAt: latest.cancelRequestedAt?.getTime() };
}

async function readConditions(engine: ReplicationRuntime, clusterId: string): Promise<StartConditions> {
  const { prisma } = engine.store;
  const policy = await readPolicy(engine, clusterId);
  const unfinished = await prisma.replicationRun.findMany({
    where: { clusterId, status: { in: ['QUEUED', 'RUNNING'] } },
    select: { kind: true, status: true, startedAt: true },
  });
  // After the loss of the database, retired versions look current until every cluster has been scanned.
  const unscanned = await prisma.cluster.count({
    where: { id: { in: [...engine.clusters.keys()] }, status: 'NEVER_SCANNED' },
  });
  const now = engine.clock.now();
  const isHalted = policy.paused || inQuietHours(policy, now) || unscanned > 0;
  return {
    now,
    ...(await readTiming(engine, clusterId)),
    isAutomatic: policy.schedule === undefined && !isHalted,
    isQueued: unfinished.some(({ kind, startedAt }) => kind === 'REPLICATION' && startedAt === null),
    busySince: unfinished.find(({ status }) => status === 'RUNNING')?.startedAt?.getTime(),
  };
}

/** Returns the IDs of the clusters that are not paused and have a queued or running replication run. */
export async function readReplicatingClusters({ prisma }: Store, clusterIds: string[]): Promise<Set<string>> {
  const runs = await prisma.replicationRun.findMany({
    where: {
      clusterId: { in: clusterIds },
      kind: 'REPLICATION',
      status: { in: ['QUEUED', 'RUNNING'] },
      cluster: { paused: false },
    },
    select: { clusterId: true },
  });
  return new Set(runs.map(({ clusterId }) => clusterId));
}
