import type { PausePolicy } from '../../../jobs/index.ts';
import { isInFuture } from '../../../lib/clock.ts';
import { parseCron } from '../../../lib/cron.ts';
import type { ReplicationPolicy } from './policy.ts';

/**
 * Returns the first scheduled time later than `after`, in epoch milliseconds, or undefined if there is no
 * schedule.
 */
export function findNextCronTime(
  policy: Pick<ReplicationPolicy, 'schedule' | 'timezone'>,
  after: number,
): number | undefined {
  if (policy.schedule === undefined) return undefined;
  return parseCron(policy.schedule, policy.timezone)?.nextRun(new Date(after))?.getTime();
}

export interface RunDueInput {
  /** When the last run started, in epoch milliseconds. Undefined before the first run. */
  lastStartedAt: number | undefined;
  now: number;
  intervalMs: number;
}

export interface ScanDueInput {
  /** End of the last scan attempt in epoch milliseconds, or 0 before the first attempt. */
  readonly last: number;
  readonly now: number;
  readonly intervalMs: number;
}

/** Returns the due time of the next scan in epoch milliseconds, which may be in the past. */
export function findNextScanTime({ last, now, intervalMs }: ScanDueInput): number {
  return isInFuture(last, now) ? now : last + intervalMs;
}

/**
 * Returns the due time of the next run in epoch milliseconds, or undefined if the schedule has ended. The
 * first run is due now.
 */
export function findNextRunTime(
  policy: Pick<ReplicationPolicy, 'schedule' | 'timezone'>,
  { lastStartedAt, now, intervalMs }: RunDueInput,
): number | undefined {
  if (lastStartedAt === undefined || isInFuture(lastStartedAt, now)) return now;
  return policy.schedule === undefined ? lastStartedAt + intervalMs : findNextCronTime(policy, lastStartedAt);
}

const minuteMs = 60_000;
const dayMinutes = 24 * 60;
const weekdays = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat'];

type QuietHoursPolicy = Pick<ReplicationPolicy, 'quietHours' | 'timezone'>;

/** Returns whether `now` (epoch milliseconds) is within quiet hours in the policy's time zone. */
export function inQuietHours(policy: QuietHoursPolicy, now: number): boolean {
  return createQuietHoursPredicate(policy)(now);
}

/**
 * Returns when the current quiet hours end. Returns `now` if quiet hours are not in effect, and undefined if
 * they never end.
 */
export function findQuietEnd(policy: QuietHoursPolicy, now: number): number | undefined {
  const isQuiet = createQuietHoursPredicate(policy);
  if (!isQuiet(now)) return now;
  const first = Math.floor(now / minuteMs) + 1;
  // Step by minute to handle daylight saving changes. Eight days cover every weekday.
  for (let step = 0; step <= 8 * dayMinutes; step += 1) {
    const moment = (first + step) * minuteMs;
    if (!isQuiet(moment)) return moment;
  }
  return undefined;
}

/** Returns the start of the current quiet hours, or undefined if they are not in effect or are permanent. */
export function findQuietStart(policy: QuietHoursPolicy, now: number): number | undefined {
  const isQuiet = createQuietHoursPredicate(policy);
  if (!isQuiet(now)) return undefined;
  const last = Math.floor(now / minuteMs);
  for (let step = 0; step <= 8 * dayMinutes; step += 1) {
    if (!isQuiet((last - step - 1) * minuteMs)) return (last - step) * minuteMs;
  }
  return undefined;
}

/** Converts a policy to the form in which the job engine explains why a run is waiting. */
export function toPausePolicy(policy: ReplicationPolicy): PausePolicy {
  return {
    paused: policy.paused,
    timezone: policy.timezone,
    findQuietPeriod: (now) =>
      inQuietHours(policy, now)
        ? { since: findQuietStart(policy, now), until: findQuietEnd(policy, now) }
        : undefined,
  };
}

function createQuietHoursPredicate({ quietHours, timezone }: QuietHoursPolicy): (now: number) => boolean {
  if (quietHours.length === 0) return () => false;
  const week = markQuietMinutes(quietHours);
  if (!week.includes(0)) return () => true;
  const readWallClock = createWallClock(timezone);
  return (now) => {
    const { day, minutes } = readWallClock(now);
    return week[day * dayMinutes + minutes] === 1;
  };
}

/** Returns 1 for each quiet minute of the week and 0 for the others, starting on Sunday. */
function markQuietMinutes(quietHours: QuietHoursPolicy['quietHours']): Uint8Array {
  const week = new Uint8Array(7 * dayMinutes);
  const mark = (day: number, begin: number, end: number) =>
    week.fill(1, day * dayMinutes + begin, day * dayMinutes + end);
  for (const { from, to, days } of quietHours) {
    const [begin, end] = [toMinutes(from), toMinutes(to)];
    for (const day of new Set(days)) {
      mark(day, begin, begin < end ? end : dayMinutes);
      if (begin >= end) mark((day + 1) % 7, 0, end);
    }
  }
  return week;
}

function createWallClock(timeZone: string): (now: number) => { day: number; minutes: number } {
  const format = new Intl.DateTimeFormat('en-GB', {
    timeZone,
    weekday: 'short',
    hour: '2-digit',
    minute: '2-digit',
    hourCycle: 'h23',
  });
  return (now) => {
    const parts = new Map(format.formatToParts(now).map(({ type, value }) => [type, value]));
    const minutes = Number(parts.get('hour')) * 60 + Number(parts.get('minute'));
    return { day: weekdays.indexOf(String(parts.get('weekday'))), minutes };
  };
}

/** Converts `HH:MM` to minutes since midnight. */
function toMinutes(time: string): number {
  return Number(time.slice(0, 2)) * 60 + Number(time.slice(3));
}
