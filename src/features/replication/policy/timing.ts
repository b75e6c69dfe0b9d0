import { parseCron } from '../../../lib/cron.ts';
import type { ReplicationPolicy } from './policy.ts';

/** When the next pass of the policy's schedule is due after `after`, epoch milliseconds; undefined without a schedule. */
export function findNextCronTime(
  policy: Pick<ReplicationPolicy, 'schedule' | 'timezone'>,
  after: number,
): number | undefined {
  if (policy.schedule === undefined) return undefined;
  return parseCron(policy.schedule, policy.timezone)?.nextRun(new Date(after))?.getTime();
}

/** When a pass last began, what the clock says, and how far passes are apart where the policy has no schedule. */
export interface RunDueInput {
  /** Epoch milliseconds; undefined when there was none yet. */
  lastStartedAt: number | undefined;
  now: number;
  intervalMs: number;
}

/** How far ahead the clock of another server may be, milliseconds. */
const maxClockSkewMs = 60_000;

/** Whether a moment that is over lies ahead: the clock was set back since, and it says nothing about what is due. Pure. */
function isInFuture(moment: number, now: number): boolean {
  return moment > now + maxClockSkewMs;
}

/** When scans were, what the clock says, and how far they are apart. */
export interface ScanDueInput {
  /** End of the last one, or of the last try; epoch milliseconds, 0 when there was none yet. */
  readonly last: number;
  readonly now: number;
  readonly intervalMs: number;
}

/** When the next scan is due, epoch milliseconds; a moment that is over means now. Pure. */
export function findNextScanTime({ last, now, intervalMs }: ScanDueInput): number {
  return isInFuture(last, now) ? now : last + intervalMs;
}

/** When the timer begins the next pass, epoch milliseconds: the first one now. Undefined when the schedule has none. Pure. */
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

/** Whether no copy may be begun at `now` (epoch milliseconds), by the clocks of the policy's time zone. */
export function inQuietHours(policy: QuietHoursPolicy, now: number): boolean {
  return createQuietHoursPredicate(policy)(now);
}

/** The first whole minute after `now` outside the quiet hours, `now` itself if it is; undefined when they never end. */
export function findQuietEnd(policy: QuietHoursPolicy, now: number): number | undefined {
  const isQuiet = createQuietHoursPredicate(policy);
  if (!isQuiet(now)) return now;
  const first = Math.floor(now / minuteMs) + 1;
  // By the minute: clocks are put forward and back, and a week shows every combination of days.
  for (let step = 0; step <= 8 * dayMinutes; step += 1) {
    const moment = (first + step) * minuteMs;
    if (!isQuiet(moment)) return moment;
  }
  return undefined;
}

/** The first whole minute of the quiet hours that `now` is in; undefined when it is not, or they never began. */
export function findQuietStart(policy: QuietHoursPolicy, now: number): number | undefined {
  const isQuiet = createQuietHoursPredicate(policy);
  if (!isQuiet(now)) return undefined;
  const last = Math.floor(now / minuteMs);
  for (let step = 0; step <= 8 * dayMinutes; step += 1) {
    if (!isQuiet((last - step - 1) * minuteMs)) return (last - step) * minuteMs;
  }
  return undefined;
}

function createQuietHoursPredicate({ quietHours, timezone }: QuietHoursPolicy): (now: number) => boolean {
  if (quietHours.length === 0) return () => false;
  const readWallClock = createWallClock(timezone);
  return (now) => {
    const { day, minutes } = readWallClock(now);
    const yesterday = (day + 6) % 7;
    return quietHours.some(({ from, to, days }) => {
      const [begin, end] = [toMinutes(from), toMinutes(to)];
      if (begin < end) return days.includes(day) && minutes >= begin && minutes < end;
      return (days.includes(day) && minutes >= begin) || (days.includes(yesterday) && minutes < end);
    });
  };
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

/** Of a time of day such as 22:30. */
function toMinutes(time: string): number {
  return Number(time.slice(0, 2)) * 60 + Number(time.slice(3));
}
