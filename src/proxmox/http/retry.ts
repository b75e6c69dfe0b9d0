import { computeBackoff, type Backoff } from '../../lib/backoff.ts';
import type { Clock, Random } from '../../lib/clock.ts';

export interface RetryOptions {
  clock: Clock;
  random: Random;
  signal?: AbortSignal;
  /** Tries in all. */
  attempts: number;
  /** Whether this failure is worth another try. */
  repeatable: (error: unknown) => boolean;
}

const requestBackoff: Backoff = { firstMs: 500, maxMs: 10_000, jitter: [0.5, 1.5] };

/** Tries until it works, the failure is not repeatable or the attempts are used up; pauses grow and are jittered. */
export async function withRetries<Result>(
  options: RetryOptions,
  attempt: () => Promise<Result>,
): Promise<Result> {
  for (let tried = 1; ; tried += 1) {
    try {
      return await attempt();
    } catch (error) {
      if (tried >= options.attempts || options.signal?.aborted || !options.repeatable(error)) throw error;
    }
    await options.clock.sleep(computeRetryDelay(tried, options.random), options.signal);
  }
}

/** Milliseconds to pause after the given number of tries: 0.5 s doubling up to 10 s, give or take a half. */
export function computeRetryDelay(tried: number, random: Random): number {
  return computeBackoff(tried, requestBackoff, random);
}
