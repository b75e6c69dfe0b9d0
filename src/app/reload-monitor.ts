import type { Config } from '../config/config.ts';
import type { JobService } from '../jobs/index.ts';
import { sleepUnlessAborted, type Clock } from '../lib/clock.ts';
import type { Logger } from '../telemetry/logger.ts';

const checkIntervalMs = 60_000;
/** The time that an administrator has to finish an edit, preview it and reload. */
const gracePeriodMs = 5 * 60_000;

interface ReloadMonitorOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly getConfig: () => Config;
  readonly getJobs: () => Pick<JobService, 'recordReload'> | undefined;
}

/**
 * Reports `RELOAD_REJECTED` after a failed reload, or if the clusters file has long differed from what was loaded. It
 * never reloads: half a file is often valid, and an edit may still be previewed.
 */
export function createReloadMonitor({ clock, logger, getConfig, getJobs }: ReloadMonitorOptions) {
  const stopping = new AbortController();
  let running: Promise<void> | undefined;
  let isReported = false;
  let differsSince = Infinity;
  const recordReload = async (isRejected: boolean) => {
    isReported = isRejected;
    if (!isRejected) differsSince = Infinity;
    await getJobs()?.recordReload({ isRejected });
  };
  /** Counting from `dueAt` includes the time for which the process was suspended, or the clock has skipped. */
  const check = async ({ offline, findFileChanges }: Config, dueAt: number) => {
    if (offline || !findFileChanges) return;
    const changes = findFileChanges();
    differsSince = changes.length > 0 ? Math.min(differsSince, dueAt, clock.now()) : Infinity;
    if (isReported && changes.length === 0) await recordReload(false);
    if (isReported || clock.now() - differsSince < gracePeriodMs) return;
    logger.warn({ changes }, 'The clusters file has changed, but was not reloaded');
    await recordReload(true);
  };
  const run = async () => {
    while (!stopping.signal.aborted) {
      const dueAt = clock.now() + checkIntervalMs;
      await sleepUnlessAborted(clock, checkIntervalMs, stopping.signal);
      if (!stopping.signal.aborted) await check(getConfig(), dueAt);
    }
  };
  return {
    recordReload,
    start: () => void (running ??= run()),
    stop: async () => {
      stopping.abort();
      await running;
    },
  };
}
