import { parseCron } from './cron.ts';
import type { ReplicationPolicy } from './policy.ts';

/** When the next pass of the policy's schedule is due after `after`, epoch milliseconds; undefined without a schedule. */
export function nextDue(
  policy: Pick<ReplicationPolicy, 'schedule' | 'timezone'>,
  after: number,
): number | undefined {
  if (policy.schedule === undefined) return undefined;
  return parseCron(policy.schedule, policy.timezone)?.nextRun(new Date(after))?.getTime();
}

/** When a pass last began, what the clock says, and how far passes are apart where the policy has no schedule. */
export interface DueInput {
  /** Epoch milliseconds; undefined when there was none yet. */
  lastStartedAt: number | undefined;
  now: number;
  intervalMs: number;
}

/** How far ahead the clock of another server may be, milliseconds. */
const toleratedMs = 60_000;

/** Whether a moment that is over lies ahead: the clock was set back since, and it says nothing about what is due. Pure. */
function liesAhead(moment: number, now: number): boolean {
  return moment > now + toleratedMs;
}

/** When scans were, what the clock says, and how far they are apart. */
export interface ScanDueInput {
  /** End of the last one, or of the last try; epoch milliseconds, 0 when there was none yet. */
  readonly last: number;
  readonly now: number;
  readonly intervalMs: number;
}

/** When the next scan is due, epoch milliseconds; a moment that is over means now. Pure. */
export function findNextScan({ last, now, intervalMs }: ScanDueInput): number {
  return liesAhead(last, now) ? now : last + intervalMs;
}

/** When the timer begins the next pass, epoch milliseconds: the first one now. Undefined when the schedule has none. Pure. */
export function findNextPass(
  policy: Pick<ReplicationPolicy, 'schedule' | 'timezone'>,
  { lastStartedAt, now, intervalMs }: DueInput,
): number | undefined {
  if (lastStartedAt === undefined || liesAhead(lastStartedAt, now)) return now;
  return policy.schedule === undefined ? lastStartedAt + intervalMs : nextDue(policy, lastStartedAt);
}
