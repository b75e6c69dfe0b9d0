/**
 * Polls each cluster and scans it when it has changed, has stopped responding or responds again. The watch only decides
 * when to scan. It stores and logs nothing, and the periodic scan finds whatever it misses.
 */
import type { EngineCluster } from '../../jobs/index.ts';
import { computeBackoff } from '../../lib/backoff.ts';
import { sleepUnlessAborted } from '../../lib/clock.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import type { ReplicationRuntime } from './runtime.ts';
import { scanIfAssigned } from './timers.ts';

const pollsPerScanInterval = 20;

/**
 * The cost of a poll grows with the rows of the resource list. All of a server's polls together fetch at most this many
 * rows per second, so one cluster with 7,500 guests is polled every 15 seconds, and ten of them every 150 seconds.
 */
const maxRowsPerSecond = 500;

/** A token bucket limits the scans that changes start: bursts of four, refilled at one scan per four polls. */
const bucketSize = 4;
const tokensPerPoll = 1 / 4;

/** One failed poll may only be a restart of the API. */
const failedPollsPerOutage = 2;

/** A refused connection costs nothing. With the client's retries, this delay keeps polls less than 30 seconds apart. */
const maxRefusedDelayMs = 15_000;

/** `REFUSED` means that a host refused the connection. `FAILED` covers all other errors. */
type PollResult = 'UNCHANGED' | 'CHANGED' | 'REFUSED' | 'FAILED';

/**
 * Returns the time until the next poll, in milliseconds. The time is at most `scanMs`, the scan interval.
 *
 * @param load.failures - The number of consecutive failures other than refused connections. Each doubles the time.
 * @param load.rows - The total length of the resource lists of the clusters that this server watches.
 * @param load.isRefused - Whether the last poll's connection was refused.
 */
export function computePollDelay(
  scanMs: number,
  { failures, rows, isRefused }: { failures: number; rows: number; isRefused?: boolean },
): number {
  const firstMs = Math.max(scanMs / pollsPerScanInterval, (rows / maxRowsPerSecond) * 1000);
  const delayMs = computeBackoff(failures + 1, { firstMs, maxMs: scanMs });
  return isRefused ? Math.min(delayMs, maxRefusedDelayMs) : delayMs;
}

/**
 * Returns why a poll calls for a scan, if it does. `AVAILABILITY` means that the polls have seen an outage start or
 * end, and that no scan has recorded this yet. `CHANGE` is any other difference from the last scan.
 *
 * @param before.failedPolls - The number of consecutive polls that failed before this one, for any reason.
 * @param before.isUnreachable - Whether the last scan recorded the cluster as unreachable.
 */
export function findScanReason(
  result: PollResult,
  { failedPolls, isUnreachable }: { failedPolls: number; isUnreachable: boolean },
): 'AVAILABILITY' | 'CHANGE' | undefined {
  if (isFailure(result))
    return !isUnreachable && failedPolls + 1 >= failedPollsPerOutage ? 'AVAILABILITY' : undefined;
  if (isUnreachable && failedPolls > 0) return 'AVAILABILITY';
  return isUnreachable || result === 'CHANGED' ? 'CHANGE' : undefined;
}

function isFailure(result: PollResult): boolean {
  return result === 'REFUSED' || result === 'FAILED';
}

async function poll({ reader }: EngineCluster, pollIndex: number, signal: AbortSignal): Promise<PollResult> {
  try {
    return (await reader.poll(pollIndex, signal)) ? 'CHANGED' : 'UNCHANGED';
  } catch (error) {
    signal.throwIfAborted();
    // The error is not logged here. If it persists, a scan gets the same error and reports it.
    return isProxmoxError(error) && error.isConnectionRefused ? 'REFUSED' : 'FAILED';
  }
}

/** Reads the database rather than the cache, because a command or another server may have made the last scan. */
async function isRecordedUnreachable({ store }: ReplicationRuntime, id: string): Promise<boolean> {
  const row = await store.prisma.cluster.findUnique({ where: { id }, select: { status: true } });
  return row?.status === 'UNREACHABLE';
}

function countWatchedRows({ clusters }: ReplicationRuntime): number {
  return [...clusters.values()]
    .filter((cluster) => cluster.isAssigned())
    .reduce((sum, { reader }) => sum + reader.listLength, 0);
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
  let tokens = bucketSize;
  let failedPolls = 0;
  let backoff = { failures: 0, isRefused: false };
  for (let pollIndex = 0; !signal.aborted; pollIndex += 1) {
    const delayMs = computePollDelay(intervals.scanMs, { ...backoff, rows: countWatchedRows(engine) });
    await sleepUnlessAborted(clock, delayMs, signal);
    tokens = Math.min(bucketSize, tokens + tokensPerPoll);
    if (signal.aborted || !cluster.isAssigned() || cluster.reader.isScanning) continue;
    try {
      const result = await poll(cluster, pollIndex, signal);
      if (!isFailure(result)) engine.events.emit('poll', cluster.id);
      const isUnreachable = await isRecordedUnreachable(engine, cluster.id);
      const reason = findScanReason(result, { failedPolls, isUnreachable });
      failedPolls = isFailure(result) ? failedPolls + 1 : 0;
      // Earlier changes must not delay the report of an outage, which takes only one scan at each end.
      const cost = reason === 'CHANGE' ? 1 : 0;
      if (reason !== undefined && tokens >= cost) {
        tokens -= cost;
        await scanIfAssigned(engine, cluster, signal);
        // Wake the cluster's worker, because the scan may have made a check for a new cloud image due.
        cluster.wakeSignal.notify();
      }
      backoff = { failures: result === 'FAILED' ? backoff.failures + 1 : 0, isRefused: result === 'REFUSED' };
    } catch {
      // The database or the scan has failed. If that persists, the next periodic scan reports it.
      backoff = { failures: backoff.failures + 1, isRefused: false };
    }
  }
}
