/**
 * Polls each cluster and scans it when it has changed. The watch only decides when to scan. It stores and logs nothing,
 * and the periodic scan finds whatever it misses.
 */
import { detectChange } from '../../inventory/scan/watch.ts';
import type { EngineCluster } from '../../jobs/index.ts';
import { computeBackoff } from '../../lib/backoff.ts';
import { sleepUnlessAborted } from '../../lib/clock.ts';
import type { ReplicationRuntime } from './runtime.ts';
import { scanIfAssigned } from './timers.ts';

const pollsPerScanInterval = 20;

/**
 * The cost of a poll grows with the rows of the resource list. All of a server's polls together fetch at most this many
 * rows per second, so one cluster with 7,500 guests is polled every 15 seconds, and ten of them every 150 seconds.
 */
const maxRowsPerSecond = 500;

/** A token bucket limits the scans that the watch starts: bursts of four, refilled at one scan per four polls. */
const bucketSize = 4;
const tokensPerPoll = 1 / 4;

/**
 * Returns the time until the next poll, in milliseconds. The time is at most `scanMs`, the scan interval.
 *
 * @param load.failures - The number of consecutive polls that have failed. Each doubles the time.
 * @param load.rows - The total length of the resource lists of the clusters that this server watches.
 */
export function computePollDelay(
  scanMs: number,
  { failures, rows }: { failures: number; rows: number },
): number {
  const firstMs = Math.max(scanMs / pollsPerScanInterval, (rows / maxRowsPerSecond) * 1000);
  return computeBackoff(failures + 1, { firstMs, maxMs: scanMs });
}

function countWatchedRows({ clusters }: ReplicationRuntime): number {
  return [...clusters.values()]
    .filter((cluster) => cluster.isAssigned())
    .reduce((sum, { cache }) => sum + (cache.lastScan?.rows ?? 0), 0);
}

/**
 * Watches a cluster whenever it is assigned to this server, until `signal` aborts. Does nothing if periodic scans
 * are disabled.
 */
export async function watchCluster(
  engine: ReplicationRuntime,
  cluster: EngineCluster,
  signal: AbortSignal,
): Promise<void> {
  const { clock, intervals } = engine;
  if (intervals.scanMs === 0) return;
  const { client, cache } = cluster;
  let tokens = bucketSize;
  let failures = 0;
  for (let pollIndex = 0; !signal.aborted; pollIndex += 1) {
    const delayMs = computePollDelay(intervals.scanMs, { failures, rows: countWatchedRows(engine) });
    await sleepUnlessAborted(clock, delayMs, signal);
    tokens = Math.min(bucketSize, tokens + tokensPerPoll);
    if (signal.aborted || !cluster.isAssigned() || cache.activeScans > 0) continue;
    try {
      if ((await detectChange(client, { cache, pollIndex, signal })) && tokens >= 1) {
        tokens -= 1;
        await scanIfAssigned(engine, cluster, signal);
        // Wake the cluster's worker, because the scan may have made a check for a new cloud image due.
        cluster.wakeSignal.notify();
      }
      failures = 0;
    } catch {
      // The error is not logged here. If it persists, the next periodic scan gets the same error and reports it.
      failures += 1;
    }
  }
}
