/**
 * Defines what moves a run's `advancedAt`, from which a stall is measured: a step finishes or reaches its next
 * phase, or a task reports something new (`Journal.writeProgress`). Time in the queue does not count.
 */
import { isFinal, type RunRow, type StepRow } from './rows.ts';

/** Returns whether a step has made progress by entering its phase. Repeating failed work is no progress. */
export function isAdvance(step: Pick<StepRow, 'phase' | 'errorCode'>): boolean {
  if (isFinal(step)) return true;
  if (step.phase === 'PLANNED' || step.phase === 'ROLLING_BACK') return false;
  return step.errorCode === null || step.errorCode === 'QUIET_HOURS';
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
