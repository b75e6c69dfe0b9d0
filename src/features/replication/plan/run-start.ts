/**
 * Decides when the server starts a replication run by itself. Everything here is pure, and times are in epoch
 * milliseconds. Startup and people's requests do not pass through this file: their runs start at once.
 *
 * Outstanding work is a copy, update or transfer that is needed, or a surplus replica (see `outstanding.ts`).
 *
 * | Trigger  | The run starts                                                                                   |
 * | -------- | ------------------------------------------------------------------------------------------------ |
 * | CHANGE   | when outstanding work is ready, or when a build or a link has delivered a template               |
 * | RETRY    | when the backoff of failed work has ended                                                        |
 * | INTERVAL | one interval after the last automatic run or cancellation. This run also makes the due removals  |
 * | SCHEDULE | at each time of the policy's schedule, and again when the work that it had to postpone is ready  |
 *
 * A schedule replaces the other three triggers. With an interval of 0, only a delivery starts a run. Nothing but a
 * delivery queues a run during a pause or quiet hours, and the queue holds that run back until they end.
 *
 * Work is ready once all four waits below have ended. If an automatic run starts earlier for another reason, it
 * leaves out ("postpones") the copies that are still in wait 1 or 2.
 * 1. The debounce, or "quiet minute": the work's fingerprint has been unchanged for a minute. People and Packer
 *    keep editing a template after its conversion, and their edits would fail while a clone holds the template's
 *    lock (`clone_vm` in qemu-server, `src/PVE/API2/Qemu.pm`).
 * 2. One interval since someone cancelled a run, unless the original has changed since.
 * 3. The retry backoff, if the last attempt has failed (see `placements/retries.ts`).
 * 4. The repetition backoff, if the same work has already started a run and is still outstanding.
 */
import { computeBackoff } from '../../../lib/backoff.ts';
import { isInFuture } from '../../../lib/clock.ts';
import {
  findNextRunTime,
  findQuietEnd,
  formatWorkKey,
  type DueWork,
  type ReplicationPolicy,
} from '../../placements/index.ts';
import type { OutstandingWork } from './outstanding.ts';

export const automaticTriggers = ['CHANGE', 'RETRY', 'INTERVAL', 'SCHEDULE'] as const;

const debounceMs = 60_000;
/** The upper limit of the debounce, so that an original that is edited continuously is still copied. */
const maxDebounceMs = 30 * 60_000;
/**
 * The wait before the same work may start another run: 1, 4, 16 minutes and so on. It prevents an endless series of
 * runs if a run neither does the work nor reports it as blocked, or if something undoes the work after each run.
 */
const repetitionBackoff = { firstMs: 60_000, factor: 4, maxMs: 24 * 3_600_000 };
/** How long finished work is remembered, so that the repetition backoff applies if it comes back. */
const retentionMs = 3_600_000;
/**
 * For this long after a run has started, ready work queues no further run, because the run in progress may be about
 * to do that work. After this time, the work queues another run. The job engine lets that run go first if the run
 * in progress is only waiting, for example for a retry (see `jobs/step-scheduler.ts`).
 */
const shortRunMs = 60_000;

/** Outstanding work, with what a server remembers about it. */
export interface TrackedWork extends OutstandingWork {
  /** When the work became outstanding. */
  readonly since: number;
  /** When its fingerprint last changed. */
  readonly changedAt: number;
  /** When the server noticed that the work was no longer outstanding. Undefined while it is outstanding. */
  readonly endedAt?: number;
  /** The number of runs that the work has started since it last changed, and when it started the last one. */
  readonly starts: number;
  readonly startedAt: number;
  /** Whether an automatic run has left the work out because it was not ready. */
  readonly isPostponed: boolean;
}

export interface StartConditions {
  readonly now: number;
  /** `REPLICATION_INTERVAL` in milliseconds. */
  readonly intervalMs: number;
  readonly policy: Pick<ReplicationPolicy, 'paused' | 'schedule' | 'quietHours' | 'timezone'>;
  /** When the last replication run that nobody requested was queued. Without such a run, when this server started. */
  readonly lastAutomaticAt: number;
  /** When someone last cancelled a replication run of the cluster. */
  readonly cancelledAt?: number;
  /** The cluster's queued and running runs. A run that has yet to be planned has no `startedAt`. */
  readonly unfinishedRuns: readonly { isReplication: boolean; isRunning: boolean; startedAt?: number }[];
  /** Whether a build or a link has delivered a template since the last automatic run was queued. */
  readonly hasDelivery: boolean;
  /**
   * Whether any configured cluster has never been scanned. Outstanding work then starts no run, unless the policy
   * has a schedule, because after a loss of the database retired versions look current until all clusters are
   * scanned.
   */
  readonly hasUnscannedCluster: boolean;
}

export interface StartDecision {
  /** Set if a run must be queued now. */
  readonly trigger?: (typeof automaticTriggers)[number];
  /** The work that is ready. If a run is queued, pass this list to `recordRunStart`. */
  readonly ready: readonly TrackedWork[];
  /** The work that will start by itself, with its expected start. Omits work that has failed or keeps coming back. */
  readonly planned: readonly DueWork[];
  /** The next time at which the decision can change merely because time has passed, or Infinity. */
  readonly changesAt: number;
}

/** Decides whether the server queues a replication run for a cluster now. */
export function decideRunStart(tracked: readonly TrackedWork[], conditions: StartConditions): StartDecision {
  const { now, policy, unfinishedRuns, hasDelivery } = conditions;
  const quietEnd = findQuietEnd(policy, now) ?? Infinity;
  const allowedAt = policy.paused ? Infinity : quietEnd > now ? quietEnd : -Infinity;
  const periodicAt = Math.max(findPeriodicRunTime(conditions), allowedAt);
  const starts = tracked
    .filter(({ isPossible }) => isPossible)
    .map((work) => ({ work, startsAt: Math.max(findStartTime(work, conditions, periodicAt), allowedAt) }))
    .filter(({ startsAt }) => Number.isFinite(startsAt));
  const ready = starts.filter(({ startsAt }) => startsAt <= now).map(({ work }) => work);
  const mayQueueAt = findEarliestQueueTime(unfinishedRuns);

  const isScheduled = policy.schedule !== undefined;
  let trigger: StartDecision['trigger'];
  if (periodicAt <= now && !unfinishedRuns.some(({ isReplication }) => isReplication))
    trigger = isScheduled ? 'SCHEDULE' : 'INTERVAL';
  else if (hasDelivery && !isScheduled) trigger = 'CHANGE';
  else if (ready.length > 0 && mayQueueAt <= now)
    trigger = isScheduled
      ? 'SCHEDULE'
      : ready.every(({ retryAt }) => retryAt !== undefined)
        ? 'RETRY'
        : 'CHANGE';

  const times = [periodicAt, ...starts.flatMap(({ startsAt }) => [startsAt, mayQueueAt])];
  return {
    trigger,
    ready,
    planned: starts
      .filter(({ work }) => (work.retryAt ?? now) <= now && !isRecurring(work))
      .map(({ work, startsAt }) => {
        const isDeferred = isScheduled || allowedAt > now || findCancellationEnd(work, conditions) > now;
        return { ...work.target, startsAt, ...(isDeferred && { isDeferred }) };
      }),
    changesAt: times.reduce((next, time) => (time > now ? Math.min(next, time) : next), Infinity),
  };
}

type PeriodicConditions = Pick<
  StartConditions,
  'now' | 'intervalMs' | 'policy' | 'lastAutomaticAt' | 'cancelledAt'
>;

/** Returns when the run of the interval or the schedule is due, or Infinity. Ignores pauses and quiet hours. */
export function findPeriodicRunTime(conditions: PeriodicConditions): number {
  const { now, intervalMs, policy, lastAutomaticAt, cancelledAt = -Infinity } = conditions;
  if (policy.schedule === undefined && intervalMs === 0) return Infinity;
  const lastStartedAt =
    policy.schedule === undefined ? Math.max(lastAutomaticAt, cancelledAt) : lastAutomaticAt;
  return findNextRunTime(policy, { lastStartedAt, now, intervalMs }) ?? Infinity;
}

/** Returns when the given work may start a run, or Infinity if it cannot start one automatically. */
function findStartTime(work: TrackedWork, conditions: StartConditions, periodicAt: number): number {
  const { policy, intervalMs, hasUnscannedCluster } = conditions;
  const { isUpdate, changedAt, retryAt = -Infinity, starts, startedAt, isPostponed } = work;
  const readyAt = Math.max(
    // An update in place clones nothing, so it needs no debounce.
    isUpdate ? changedAt : findDebounceEnd(work),
    findCancellationEnd(work, conditions),
    retryAt,
    starts === 0 ? -Infinity : startedAt + computeBackoff(starts, repetitionBackoff),
  );
  if (policy.schedule !== undefined) return isPostponed ? readyAt : Math.max(readyAt, periodicAt);
  return intervalMs === 0 || hasUnscannedCluster ? Infinity : readyAt;
}

function findDebounceEnd({ needsDebounce, changedAt, since }: TrackedWork): number {
  return needsDebounce ? Math.min(changedAt + debounceMs, since + maxDebounceMs) : changedAt;
}

type Cancellation = Pick<StartConditions, 'intervalMs' | 'cancelledAt'>;

function findCancellationEnd(
  { changedAt }: TrackedWork,
  { intervalMs, cancelledAt = -Infinity }: Cancellation,
) {
  return changedAt <= cancelledAt ? cancelledAt + intervalMs : -Infinity;
}

/**
 * Returns the earliest time at which ready work may queue a run. Returns Infinity if a replication run is queued
 * but not planned yet, because that run's plan will include the work.
 */
function findEarliestQueueTime(runs: StartConditions['unfinishedRuns']): number {
  if (runs.some(({ isReplication, startedAt }) => isReplication && startedAt === undefined)) return Infinity;
  return (runs.find(({ isRunning }) => isRunning)?.startedAt ?? -Infinity) + shortRunMs;
}

/**
 * Returns whether work has started more runs than it should need. A copy needs one run. An update may need two, if
 * the first run finds that the replica must be replaced instead.
 */
function isRecurring({ isUpdate, starts }: TrackedWork): boolean {
  return starts > (isUpdate ? 2 : 1);
}

/** Records that a run was queued while the work in `ready` was ready. */
export function recordRunStart(
  tracked: readonly TrackedWork[],
  ready: readonly TrackedWork[],
  now: number,
): TrackedWork[] {
  const started = new Set(ready);
  return tracked.map((work) =>
    started.has(work) ? { ...work, starts: work.starts + 1, startedAt: now } : work,
  );
}

/** Marks the work that an automatic run must leave out if it is planned at `now`. */
export function postponeWork(
  tracked: readonly TrackedWork[],
  { now, ...cancellation }: Cancellation & Pick<StartConditions, 'now'>,
): TrackedWork[] {
  return tracked.map((work) => {
    const isPostponed = Math.max(findDebounceEnd(work), findCancellationEnd(work, cancellation)) > now;
    return { ...work, isPostponed: isPostponed && work.endedAt === undefined };
  });
}

/**
 * Merges the work that is outstanding at `now` into the tracked work. Work that is no longer outstanding is kept
 * for `retentionMs` if it has started a run.
 */
export function trackWork(
  before: readonly TrackedWork[],
  outstanding: readonly OutstandingWork[],
  now: number,
): TrackedWork[] {
  // Forget entries dated in the future, which were recorded by a clock that was ahead.
  const plausible = before.filter(
    ({ changedAt, startedAt }) => !isInFuture(Math.max(changedAt, startedAt), now),
  );
  const known = new Map(plausible.map((work) => [formatWorkKey(work.target), work]));
  const open = outstanding.map((work): TrackedWork => {
    const key = formatWorkKey(work.target);
    const last = known.get(key);
    known.delete(key);
    const isSame = last?.fingerprint === work.fingerprint;
    const isContinued = last !== undefined && last.endedAt === undefined;
    return {
      ...work,
      since: isContinued ? last.since : now,
      changedAt: isContinued && isSame ? last.changedAt : now,
      starts: isSame ? last.starts : 0,
      startedAt: isSame ? last.startedAt : 0,
      isPostponed: isContinued && last.isPostponed,
    };
  });
  const ended = [...known.values()]
    .map((work) => ({ ...work, isPossible: false, endedAt: work.endedAt ?? now }))
    .filter(({ starts, endedAt }) => starts > 0 && now - endedAt < retentionMs);
  return [...open, ...ended];
}
