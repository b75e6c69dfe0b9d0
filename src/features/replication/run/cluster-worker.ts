import { computePause } from '../../../lib/back-off.ts';
import type { Engine, EngineCluster } from '../engine.ts';
import { acquireLease, nameLease, type Lease } from '../lease.ts';
import type { RunRow } from '../rows.ts';
import { createProgressBook } from '../progress/progress-book.ts';
import { createJournal } from '../step/journal.ts';
import { requestIfDue } from './due-run.ts';
import type { RunContext } from './context.ts';
import { executeRun } from './execute-run.ts';
import { holdLease } from './hold-lease.ts';
import { findNextRun } from './next-run.ts';
import { planByNewPolicy } from './plan-by-new-policy.ts';

/** Without a ring each cluster is looked at so often, milliseconds. */
const longestRestMs = 60_000;

/**
 * Works on one cluster's runs until `signal` is aborted: one run at a time, begun or adopted, as long as the cluster is this
 * server's share and no other server holds its lease. A fault of the store ends nothing: what was begun is adopted after a pause.
 */
export async function workOnCluster(
  engine: Engine,
  cluster: EngineCluster,
  signal: AbortSignal,
): Promise<void> {
  const { intervals, logger, random, step } = engine;
  let failures = 0;
  while (!signal.aborted) {
    try {
      const isOurs = engine.roster?.holds(cluster.id) ?? true;
      const nextTurn = isOurs ? await requestIfDue(engine, cluster, signal) : Infinity;
      // Only the server that was told of a new policy knows that there is a plan to be made.
      const worked = (isOurs || cluster.hasNewPolicy) && (await workOnce(engine, cluster, signal));
      failures = 0;
      if (worked) continue;
      const rest = Math.min(nextTurn - engine.clock.now(), longestRestMs);
      const isKnown = isOurs && !cluster.hasNewPolicy;
      await cluster.bell.wait(isKnown ? Math.max(rest, intervals.pollMs) : intervals.pollMs, signal);
    } catch (error) {
      if (signal.aborted) return;
      failures += 1;
      const pause = computePause(failures, step.backOff, random);
      logger.error(
        { err: error, clusterId: cluster.id, pause },
        'work on the cluster broke off and is taken up again',
      );
      await engine.clock.sleep(pause, signal).catch(() => undefined);
    }
  }
}

/** One run, if there is one and its cluster is free; false when there was nothing to do. */
async function workOnce(engine: Engine, cluster: EngineCluster, signal: AbortSignal): Promise<boolean> {
  const isIdle = !cluster.hasNewPolicy && (await findNextRun(engine, cluster)) === undefined;
  if (isIdle) return false;
  const { store, clock, owner, intervals } = engine;
  const name = nameLease(cluster.id);
  const lease = await acquireLease({ store, clock, name, owner, leaseMs: intervals.leaseMs });
  if (lease === undefined) return false;
  try {
    if (cluster.hasNewPolicy) await workUnder(engine, { cluster, lease, signal }, planByNewPolicy);
    // Only who holds the lease knows what is left to do: the other server may just have finished it.
    const run = await findNextRun(engine, cluster);
    if (run !== undefined)
      await workUnder(engine, { cluster, lease, signal }, (context) => serve(context, run));
    return run !== undefined;
  } finally {
    await lease.release();
  }
}

interface Held {
  cluster: EngineCluster;
  lease: Lease;
  signal: AbortSignal;
}

/** Does work on a cluster while its lease is kept alive. */
function workUnder(
  engine: Engine,
  { cluster, lease, signal }: Held,
  work: (context: RunContext) => Promise<void>,
): Promise<void> {
  const journal = createJournal({ store: engine.store, lease, events: engine.events });
  const progress = createProgressBook({ journal, clock: engine.clock, logger: engine.logger });
  return holdLease(engine, { lease, signal }, (working) =>
    work({ engine, cluster, lease, journal, progress, signal: working }),
  );
}

/** Whoever asked for a run does not wait for it: it is followed by itself. */
async function serve(context: RunContext, run: RunRow): Promise<void> {
  const { engine, cluster } = context;
  const { id, kind } = run;
  const span = { name: `run ${kind}`, isRoot: true, about: { run: id, cluster: cluster.id } };
  await engine.tracing.follow(span, async (tell) => {
    const { status, outcome } = await executeRun(context, run);
    tell({ details: { 'template_hub.outcome': outcome ?? status } });
  });
}
