/**
 * Polls each cluster and scans it when it has changed. The watch only decides when to scan. It stores and logs nothing,
 * and the timers find whatever it misses.
 */
import { detectChange } from '../../inventory/scan/watch.ts';
import type { EngineCluster } from '../../jobs/index.ts';
import { computeBackoff } from '../../lib/backoff.ts';
import { sleepUnlessAborted } from '../../lib/clock.ts';
import type { ReplicationRuntime } from './runtime.ts';
import { scanIfAssigned } from './timers.ts';

const pollsPerScanInterval = 20;

/** The watch may start this many scans in a row. After that, it earns one with every few polls. */
const maxBurst = 4;
const pollsPerScan = 4;

/** Returns the number of scans that the watch may start at its next poll, given what the last one left. */
function refillScanBudget(budget: number): number {
  return Math.min(maxBurst, budget + 1 / pollsPerScan);
}

/**
 * Returns the time until the next poll, in milliseconds.
 *
 * @param failures - The number of polls in a row that have failed.
 */
export function computePollDelay(scanMs: number, failures: number): number {
  return computeBackoff(failures + 1, { firstMs: scanMs / pollsPerScanInterval, maxMs: scanMs });
}

/** Watches a cluster whenever it is assigned to this server, until `signal` aborts. Does nothing without a scan timer. */
export async function watchCluster(
  engine: ReplicationRuntime,
  cluster: EngineCluster,
  signal: AbortSignal,
): Promise<void> {
  const { clock, intervals } = engine;
  if (intervals.scanMs === 0) return;
  const { client, cache } = cluster;
  let budget = maxBurst;
  let failures = 0;
  for (let turn = 0; !signal.aborted; turn += 1) {
    await sleepUnlessAborted(clock, computePollDelay(intervals.scanMs, failures), signal);
    budget = refillScanBudget(budget);
    if (signal.aborted || !cluster.isAssigned() || cache.activeScans > 0) continue;
    // A scan that the watch started would only wait, and polling takes CPU time from the scans that are due.
    if (engine.scanLimiter.isFull()) continue;
    try {
      if ((await detectChange(client, { cache, turn, signal })) && budget >= 1) {
        budget -= 1;
        await scanIfAssigned(engine, cluster, signal);
        // The scan may have made an image check due.
        cluster.wakeSignal.notify();
      }
      failures = 0;
    } catch {
      // The next timed scan meets the same error, and reports it.
      failures += 1;
    }
  }
}
