import { toNewStep } from '../../guests/index.ts';
import { expireCache } from '../../inventory/scan/cache.ts';
import {
  cancelRun,
  getCluster,
  retryRun,
  startWorkers,
  Stopped,
  submitRun,
  waitForRun,
  waitUntilSettled,
  withClusterLease,
  type ClusterScanned,
  type ClusterScheduler,
  type Engine,
  type JobHandlers,
} from '../../jobs/index.ts';
import { getDefaultClusterLimit } from '../placements/index.ts';
import { adoptTemplate, restoreTemplate } from './adoption.ts';
import { createWorkStarter } from './automatic-runs.ts';
import { recordDelivery } from './deliveries.ts';
import { isPausedOrQuiet, readPolicies, readPolicy } from './effective-policy.ts';
import { previewPlan } from './plan-preview.ts';
import { resetPolicy, setPaused, setPolicy } from './policy-changes.ts';
import { removeReplicas } from './removal-requests.ts';
import { requestReplication } from './requests.ts';
import { readRunWaits, type RunWait } from './run-waits.ts';
import type { ReplicationRuntime } from './runtime.ts';
import { readSchedule, runTimers } from './timers.ts';
import type { Replicator } from './types.ts';
import { watchCluster } from './watch.ts';

/** The parts of the replicator that other features implement. */
interface ReplicatorParts extends Pick<Replicator, 'approveRemovals'> {
  readonly handlers: JobHandlers;
  /** Queues the periodic work of other features. Returns the next due time in epoch milliseconds, or Infinity. */
  runTimers(clusterId: string): Promise<number>;
}

/** Creates the replication service. It executes no runs until `start` is called. */
export function createReplicator(runtime: ReplicationRuntime, parts: ReplicatorParts): Replicator {
  const engine = { ...runtime, handlers: parts.handlers, scheduler: createScheduler(runtime, parts) };
  const lifecycle = createLifecycle(engine);
  return {
    events: engine.events,
    start: lifecycle.start,
    stop: lifecycle.stop,
    scan: (clusterId) => scanClusters(engine, clusterId),
    request: (request) => requestReplication(engine, request),
    startOutstandingWork: createWorkStarter(engine),
    recordDelivery: (clusterId) => recordDelivery(engine, clusterId),
    plan: (request) => previewPlan(engine, request),
    cancel: (runId) => cancelRun(engine, runId),
    retry: (runId, trigger) => retryRun(engine, runId, trigger),
    pause: (clusterId, by) => setPaused(engine, clusterId, { by }),
    resume: (clusterId) => setPaused(engine, clusterId, null),
    withLease: (request, work) => withClusterLease(engine, request, work),
    readPolicies: (clusterIds) => readPolicies(engine, clusterIds),
    readSchedule: (clusterIds) => readSchedule(engine, clusterIds),
    setPolicy: (change) => setPolicy(engine, change),
    resetPolicy: (clusterId) => resetPolicy(engine, clusterId),
    removeReplicas: (request) => removeReplicas(engine, request),
    adoptTemplate: (request) => adoptTemplate(engine, request),
    restoreTemplate: (request) => restoreTemplate(engine, request),
    approveRemovals: async (request) =>
      parts.approveRemovals({ ...request, clusterId: getCluster(engine, request.clusterId).id }),
    submit: async (run) => submitRun(engine, { ...run, steps: run.steps.map(toNewStep) }),
    findRunWaits: (runIds) => findRunWaits(engine, runIds),
    finished: (runId, options) => waitForRun(engine, runId, options),
    steps: (runId) =>
      engine.store.prisma.replicationStep.findMany({ where: { runId }, orderBy: { id: 'asc' } }),
    settled: (options) => waitUntilSettled(engine, options),
  };
}

function createScheduler(engine: ReplicationRuntime, parts: ReplicatorParts): ClusterScheduler {
  return {
    isPaused: (clusterId) => isPausedOrQuiet(engine, clusterId),
    readReservePercent: async (clusterId) => (await readPolicy(engine, clusterId)).reservePercent,
    readLimits: async (clusterId) => {
      const { limits } = await readPolicy(engine, clusterId);
      const perCluster =
        limits.perCluster ??
        getDefaultClusterLimit(await engine.store.prisma.node.count({ where: { clusterId } }));
      return { ...limits, perCluster };
    },
    runTimers: async (cluster, signal) =>
      Math.min(await runTimers(engine, cluster, signal), await parts.runTimers(cluster.id)),
    onPolicyChanged: async ({ cluster, lease, signal }) =>
      void (await engine.stages.scanAndRefresh({ engine, cluster, lease, signal })),
  };
}

function findRunWaits(engine: ReplicationRuntime, runIds: readonly number[]): Promise<Map<number, RunWait>> {
  const { store, clock, owner } = engine;
  const worker = { owner, readPolicies: (ids: readonly string[]) => readPolicies(engine, ids) };
  return readRunWaits({ store, clock, worker }, runIds);
}

/**
 * Queues the startup runs. Errors are logged rather than thrown, so that a database outage does not prevent
 * the workers from starting.
 */
async function requestAtStart(engine: ReplicationRuntime): Promise<void> {
  try {
    await requestReplication(engine, { trigger: 'BOOT' });
  } catch (error) {
    engine.logger.error(
      { err: error },
      'Failed to queue a replication run at startup; request a run manually or wait for the next scheduled run',
    );
  }
}

function createLifecycle(engine: Engine & ReplicationRuntime): Pick<Replicator, 'start' | 'stop'> {
  const stopping = new AbortController();
  const { runAtStart } = engine;
  let joinWorkers: (() => Promise<void>) | undefined;
  let watches: Promise<void>[] = [];
  return {
    start: async ({ shares = false } = {}) => {
      if (joinWorkers !== undefined) return;
      engine.process.isServer = shares;
      const clusters = [...engine.clusters.keys()];
      engine.logger.info({ clusters, trigger: 'BOOT', runAtStart }, 'Template replication startup');
      if (runAtStart) await requestAtStart(engine);
      joinWorkers = await startWorkers(engine, { shares, signal: stopping.signal });
      watches = [...engine.clusters.values()].map((cluster) =>
        watchCluster(engine, cluster, stopping.signal),
      );
    },
    stop: async () => {
      stopping.abort(new Stopped('The server is shutting down'));
      await Promise.all(watches);
      await joinWorkers?.();
    },
  };
}

function scanClusters(engine: ReplicationRuntime, clusterId?: string): Promise<ClusterScanned[]> {
  const clusters = clusterId === undefined ? [...engine.clusters.values()] : [getCluster(engine, clusterId)];
  return Promise.all(
    clusters.map(async (cluster) => {
      expireCache(cluster.cache);
      const observation = await engine.stages.scanAndRefresh({ engine, cluster });
      return {
        clusterId: cluster.id,
        reached: observation.reachable && !observation.guestsHidden,
        templates: observation.templates.length,
        errorCode: observation.failure?.code,
        errorMessage: observation.failure?.message,
      };
    }),
  );
}
