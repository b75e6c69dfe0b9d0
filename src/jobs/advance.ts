/**
 * Defines when a run's `advancedAt` is updated. That column holds the time of the run's last progress, and is used to
 * detect stalled runs. A run makes progress when a step finishes or enters its next phase, or when a task reports
 * something new (`Journal.writeProgress`). Time that the run spends in the queue does not count toward a stall.
 */
import { isCode } from '../domain/problem-codes.ts';
import { isFinal, type RunRow, type StepRow } from './rows.ts';

/**
 * Returns whether a step has made progress by entering its current phase. A step that still has an error code is
 * repeating failed work, which does not count. `QUIET_HOURS` is exempt, because it marks a wait rather than a failure.
 */
export function hasMadeProgress(step: Pick<StepRow, 'phase' | 'errorCode'>): boolean {
  if (isFinal(step)) return true;
  if (step.phase === 'PLANNED' || step.phase === 'ROLLING_BACK') return false;
  return step.errorCode === null || isCode(step.errorCode, 'QUIET_HOURS');
}

/** Returns `advancedAt` for a run that starts or resumes at `now`, moved forward by its time in the queue. */
export function discountQueueTime(
  { advancedAt, requeuedAt }: Pick<RunRow, 'advancedAt' | 'requeuedAt'>,
  now: number,
): Date {
  if (advancedAt === null) return new Date(now);
  const queuedMs = requeuedAt === null ? 0 : now - requeuedAt.getTime();
  return new Date(Math.min(now, advancedAt.getTime() + queuedMs));
}
