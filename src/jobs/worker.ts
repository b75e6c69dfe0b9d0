import { computeBackoff } from '../lib/backoff.ts';
import type { Engine, RunContext } from './handlers.ts';
import { withHeartbeat } from './heartbeat.ts';
import { createJournal, createProgressTracker } from './journal.ts';
import { acquireLease, clusterLeaseName, type Lease } from './lease.ts';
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

/** Without a ring each cluster is looked at so often, milliseconds. */
const maxIdleMs = 60_000;

/**
 * Works on one cluster's runs until `signal` is aborted: one run at a time, begun or adopted, as long as the cluster is this
 * server's share and no other server holds its lease. A fault of the store ends nothing: what was begun is adopted after a pause.
 */
async function runWorker(engine: Engine, cluster: EngineCluster, signal: AbortSignal): Promise<void> {
  const { intervals, logger, random, step } = engine;
  let failures = 0;
  while (!signal.aborted) {
    try {
      const isOurs = cluster.isAssigned();
      const nextTurn = isOurs ? await engine.scheduler.runTimers(cluster, signal) : Infinity;
      // Only the server that was told of a new policy knows that there is a plan to be made.
      const worked = (isOurs || cluster.hasNewPolicy) && (await processNextRun(engine, cluster, signal));
      failures = 0;
      if (worked) continue;
      const rest = Math.min(nextTurn - engine.clock.now(), maxIdleMs);
      const isKnown = isOurs && !cluster.hasNewPolicy;
      await cluster.wakeSignal.wait(isKnown ? Math.max(rest, intervals.pollMs) : intervals.pollMs, signal);
    } catch (error) {
      if (signal.aborted) return;
      failures += 1;
      const pause = computeBackoff(failures, step.backOff, random);
      logger.error(
        { err: error, clusterId: cluster.id, pause },
        'work on the cluster broke off and is taken up again',
      );
      await engine.clock.sleep(pause, signal).catch(() => undefined);
    }
  }
}

/** One run, if there is one and its cluster is free; false when there was nothing to do. */
async function processNextRun(engine: Engine, cluster: EngineCluster, signal: AbortSignal): Promise<boolean> {
  const isIdle = !cluster.hasNewPolicy && (await findNextRun(engine, cluster)) === undefined;
  if (isIdle) return false;
  const { store, clock, owner, intervals } = engine;
  const name = clusterLeaseName(cluster.id);
  const lease = await acquireLease({ store, clock, name, owner, leaseMs: intervals.leaseMs });
  if (lease === undefined) return false;
  try {
    if (cluster.hasNewPolicy) {
      cluster.hasNewPolicy = false;
      await withRunContext(engine, { cluster, lease, signal }, engine.scheduler.onPolicyChanged);
    }
    // Only who holds the lease knows what is left to do: the other server may just have finished it.
    const run = await findNextRun(engine, cluster);
    if (run !== undefined)
      await withRunContext(engine, { cluster, lease, signal }, (context) => traceRun(context, run));
    return run !== undefined;
  } finally {
    await lease.release();
  }
}

interface LeasedCluster {
  cluster: EngineCluster;
  lease: Lease;
  signal: AbortSignal;
}

/** Does work on a cluster while its lease is kept alive. */
function withRunContext(
  engine: Engine,
  { cluster, lease, signal }: LeasedCluster,
  work: (context: RunContext) => Promise<void>,
): Promise<void> {
  const journal = createJournal({ store: engine.store, lease, events: engine.events });
  const progress = createProgressTracker({ journal, clock: engine.clock, logger: engine.logger });
  return withHeartbeat(engine, { lease, signal }, (working) =>
    work({ engine, cluster, lease, journal, progress, signal: working }),
  );
}

/** Whoever asked for a run does not wait for it: it is followed by itself. */
async function traceRun(context: RunContext, run: RunRow): Promise<void> {
  const { engine, cluster } = context;
  const { id, kind } = run;
  const span = { name: `run ${kind}`, isRoot: true, about: { run: id, cluster: cluster.id } };
  await engine.tracing.withSpan(span, async (tell) => {
    const { status, outcome } = await executeRun(context, run);
    tell({ details: { 'template_hub.outcome': outcome ?? status } });
  });
}

/**
 * Rings where somebody wants something of a cluster, until `signal` is aborted: it was told, but what is told may be lost, and
 * another process on a SQLite file tells nothing. One look for all clusters, however many there are.
 */
async function watchRequests(engine: Engine, signal: AbortSignal): Promise<void> {
  const { clock, intervals, clusters } = engine;
  let known: SettingsVersions | undefined;
  for (;;) {
    await clock.sleep(intervals.pollMs, signal).catch(() => undefined);
    if (signal.aborted) return;
    try {
      const [waiting, wishes] = [await findWaiting(engine), await readSettingsVersions(engine)];
      const changed = [...clusters.keys()].filter((id) => known && known.get(id) !== wishes.get(id));
      known = wishes;
      for (const id of new Set([...waiting, ...changed])) clusters.get(id)?.wakeSignal.notify();
    } catch {
      // Each cluster's worker then looks by itself, and says what is wrong.
      for (const { wakeSignal } of clusters.values()) wakeSignal.notify();
    }
  }
}

/** Clusters with runs that are not finished. */
async function findWaiting({ store, clusters }: Engine): Promise<string[]> {
  const runs = await store.prisma.replicationRun.findMany({
    // By their ids as well: the index begins with them, and there are far more finished runs.
    where: { clusterId: { in: [...clusters.keys()] }, status: { in: ['QUEUED', 'RUNNING'] } },
    distinct: ['clusterId'],
    select: { clusterId: true },
  });
  return runs.map(({ clusterId }) => clusterId);
}

/** What people have said of each cluster, as a text that changes with it: whether it is paused, and its policy. */
type SettingsVersions = ReadonlyMap<string, string>;

async function readSettingsVersions({ store }: Engine): Promise<SettingsVersions> {
  const [paused, policies] = await Promise.all([
    store.prisma.cluster.findMany({ where: { paused: true }, select: { id: true } }),
    store.prisma.replicationPolicy.findMany({ select: { clusterId: true, updatedAt: true } }),
  ]);
  const wishes = new Map(policies.map((row) => [row.clusterId, row.updatedAt.toISOString()]));
  for (const { id } of paused) wishes.set(id, `${wishes.get(id) ?? ''} paused`);
  return wishes;
}
