import { Cron } from 'croner';

/** Parses a cron expression without scheduling it. Returns undefined if it is invalid. */
export function parseCron(expression: string, timezone?: string): Cron | undefined {
  try {
    return new Cron(expression, { timezone });
  } catch (error) {
    if (error instanceof Error) return undefined;
    throw error;
  }
}

/** Later than the year of any schedule that ends, and earlier than the last year that the library supports. */
const farFuture = new Date('2500-01-01');

/** Returns whether a schedule keeps firing. A date, a fixed year and February 30 are valid, but do not. */
export function isRecurring(expression: string): boolean {
  return parseCron(expression)?.nextRun(farFuture) !== null;
}

export const notRecurringMessage =
  'must recur, but names a single date, a fixed year or a day that does not exist';
