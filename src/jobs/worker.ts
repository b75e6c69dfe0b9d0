import { computeBackoff } from '../lib/backoff.ts';
import { sleepUnlessAborted } from '../lib/clock.ts';
import { withSpan } from '../telemetry/tracing.ts';
import type { Engine, RunContext } from './handlers.ts';
import { withHeartbeat } from './heartbeat.ts';
import { createJournal, createProgressTracker } from './journal.ts';
import { acquireLease, clusterLeaseName } from './lease.ts';
import { type JoinOptions, joinServers } from './membership.ts';
import { findNextRun } from './queue.ts';
import type { RunRow } from './rows.ts';
import { executeRun } from './run-executor.ts';
import type { EngineCluster } from './runtime.ts';

/**
 * Starts one worker per cluster. The workers run until `signal` is aborted.
 *
 * @returns A function to call after aborting: it waits for the workers and hands the clusters over to other servers.
 */
export async function startWorkers(engine: Engine, options: JoinOptions): Promise<() => Promise<void>> {
  const leave = await joinServers(engine, options);
  const workers = [...engine.clusters.values()].map((cluster) => runWorker(engine, cluster, options.signal));
  workers.push(watchRequests(engine, options.signal));
  return async () => {
    await Promise.all(workers);
    await leave();
  };
}

/** Maximum time that an idle worker sleeps before checking its cluster again. */
const maxIdleMs = 60_000;

/**
 * Executes a cluster's runs one at a time while the cluster is assigned to this server and its lease is
 * available. After an error, such as a database outage, backs off and resumes. Returns when `signal` is
 * aborted.
 */
async function runWorker(engine: Engine, cluster: EngineCluster, signal: AbortSignal): Promise<void> {
  const { intervals, logger, random, step } = engine;
  let failures = 0;
  while (!signal.aborted) {
    try {
      const hasTimers = cluster.isAssigned();
      const nextDueAt = hasTimers ? await engine.scheduler.runTimers(cluster, signal) : Infinity;
      // Another server may have taken the cluster over during a scan.
      const isAssigned = hasTimers && cluster.isAssigned();
      // A policy change is handled even if the cluster is assigned to another server, because only the server that
      // received the change knows that the plan must be refreshed.
      const worked = (isAssigned || cluster.hasNewPolicy) && (await processNextRun(engine, cluster, signal));
      failures = 0;
      if (worked) continue;
      const idleMs = Math.min(nextDueAt - engine.clock.now(), maxIdleMs);
      const canIdle = isAssigned && !cluster.hasNewPolicy;
      await cluster.wakeSignal.wait(canIdle ? Math.max(idleMs, intervals.pollMs) : intervals.pollMs, signal);
    } catch (error) {
      if (signal.aborted) return;
      failures += 1;
      const pause = computeBackoff(failures, step.backOff, random);
      logger.error(
        { err: error, clusterId: cluster.id, pause },
        'The worker that executes runs for this cluster failed; retrying after a delay',
      );
      await engine.clock.sleep(pause, signal).catch(() => undefined);
    }
  }
}

/** Executes the cluster's next run. Returns false if no run is ready or another server holds the lease. */
async function processNextRun(engine: Engine, cluster: EngineCluster, signal: AbortSignal): Promise<boolean> {
  const isIdle = !cluster.hasNewPolicy && (await findNextRun(engine, cluster)) === undefined;
  if (isIdle) return false;
  const { store, clock, owner, intervals } = engine;
  const name = clusterLeaseName(cluster.id);
  const lease = await acquireLease({ store, clock, name, owner, leaseMs: intervals.leaseMs });
  if (lease === undefined) return false;
  cluster.isExecutingRun = true;
  try {
    if (cluster.hasNewPolicy) {
      cluster.hasNewPolicy = false;
      await withRunContext(engine, { cluster, lease, signal }, engine.scheduler.onPolicyChanged);
    }
    // Check again under the lease: another server may have just finished the run.
    const run = await findNextRun(engine, cluster);
    if (run !== undefined)
      await withTimers(engine, { cluster, signal }, () =>
        withRunContext(engine, { cluster, lease, signal }, (context) => traceRun(context, run)),
      );
    return run !== undefined;
  } finally {
    cluster.isExecutingRun = false;
    await lease.release();
  }
}

/**
 * Keeps the cluster's timers running during `work`, which can take hours. A scan that is in progress is not
 * interrupted.
 */
async function withTimers(
  engine: Engine,
  { cluster, signal }: Pick<RunContext, 'cluster' | 'signal'>,
  work: () => Promise<void>,
): Promise<void> {
  const { clock, intervals, logger, scheduler } = engine;
  const finished = new AbortController();
  const runTimers = async () => {
    for (let idleMs = maxIdleMs; ;) {
      await sleepUnlessAborted(clock, Math.max(idleMs, intervals.pollMs), finished.signal);
      if (finished.signal.aborted || signal.aborted) return;
      idleMs = maxIdleMs;
      try {
        if (cluster.isAssigned())
          idleMs = Math.min((await scheduler.runTimers(cluster, signal)) - clock.now(), maxIdleMs);
      } catch (error) {
        if (!signal.aborted)
          logger.error({ err: error, clusterId: cluster.id }, 'A timer failed during a run; retrying');
      }
    }
  };
  const timers = runTimers();
  try {
    await work();
  } finally {
    finished.abort();
    await timers;
  }
}

function withRunContext(
  engine: Engine,
  { cluster, lease, signal }: Pick<RunContext, 'cluster' | 'lease' | 'signal'>,
  work: (context: RunContext) => Promise<void>,
): Promise<void> {
  const journal = createJournal({ store: engine.store, lease, events: engine.events, clock: engine.clock });
  const progress = createProgressTracker({ journal, clock: engine.clock, logger: engine.logger });
  return withHeartbeat(engine, { lease, signal }, (workSignal) =>
    work({ engine, cluster, lease, journal, progress, signal: workSignal }),
  );
}

/** Executes a run in its own root span, because the run outlives the request that queued it. */
async function traceRun(context: RunContext, run: RunRow): Promise<void> {
  const { cluster } = context;
  const { id, kind } = run;
  const span = { name: `run ${kind}`, isRoot: true, about: { run: id, cluster: cluster.id } };
  await withSpan(span, async (annotate) => {
    const { status, outcome } = await executeRun(context, run);
    annotate({ details: { 'template_hub.outcome': outcome ?? status } });
  });
}

/**
 * Polls the database for pending runs and changed settings, and wakes the workers of the affected clusters.
 * Polling is required because notifications can be lost and SQLite cannot notify other processes.
 */
async function watchRequests(engine: Engine, signal: AbortSignal): Promise<void> {
  const { clock, intervals, clusters } = engine;
  let previous: SettingsVersions | undefined;
  for (;;) {
    await clock.sleep(intervals.databasePollMs, signal).catch(() => undefined);
    if (signal.aborted) return;
    try {
      const [waiting, versions] = [await findWaiting(engine), await readSettingsVersions(engine)];
      const changed = [...clusters.keys()].filter((id) => previous && previous.get(id) !== versions.get(id));
      // The first poll cannot determine whether a setting has changed since the start.
      if (!previous || changed.length > 0) engine.events.emit('settings');
      previous = versions;
      for (const id of new Set([...waiting, ...changed])) clusters.get(id)?.wakeSignal.notify();
    } catch {
      // Each worker will hit the same error and log it.
      for (const { wakeSignal } of clusters.values()) wakeSignal.notify();
    }
  }
}

/** Returns the IDs of clusters with unfinished runs. */
async function findWaiting({ store, clusters }: Engine): Promise<string[]> {
  const runs = await store.prisma.replicationRun.findMany({
    // Filter by cluster ID so that the query uses the index instead of scanning all finished runs.
    where: { clusterId: { in: [...clusters.keys()] }, status: { in: ['QUEUED', 'RUNNING'] } },
    distinct: ['clusterId'],
    select: { clusterId: true },
  });
  return runs.map(({ clusterId }) => clusterId);
}

/** For each cluster ID, a string that changes with the cluster's policy, its pause, or the pause of one of its links. */
type SettingsVersions = ReadonlyMap<string, string>;

async function readSettingsVersions({ store }: Engine): Promise<SettingsVersions> {
  const [paused, pausedLinks, policies] = await Promise.all([
    store.prisma.cluster.findMany({ where: { paused: true }, select: { id: true } }),
    store.prisma.linkState.findMany({ where: { pausedAt: { not: null } }, orderBy: { toId: 'asc' } }),
    store.prisma.replicationPolicy.findMany({ select: { clusterId: true, updatedAt: true } }),
  ]);
  const versions = new Map(policies.map((row) => [row.clusterId, row.updatedAt.toISOString()]));
  for (const { id } of paused) versions.set(id, `${versions.get(id) ?? ''} paused`);
  for (const { fromId, toId } of pausedLinks)
    versions.set(fromId, `${versions.get(fromId) ?? ''} to:${toId}`);
  return versions;
}
