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
