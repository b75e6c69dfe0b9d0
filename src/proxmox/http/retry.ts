import { computeBackoff, type Backoff } from '../../lib/backoff.ts';
import type { Clock, Random } from '../../lib/clock.ts';

export interface RetryOptions {
  clock: Clock;
  random: Random;
  signal?: AbortSignal;
  /** Total attempts, including the first. */
  attempts: number;
  /** Returns whether the operation should be retried after the given error. */
  repeatable: (error: unknown) => boolean;
}

const requestBackoff: Backoff = { firstMs: 500, maxMs: 10_000, jitter: [0.5, 1.5] };

/**
 * Retries with exponential backoff and jitter until the operation succeeds, fails permanently or runs out of
 * attempts.
 */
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

/** Returns the retry delay in milliseconds: 0.5 s, doubling up to 10 s, with ±50% jitter. */
export function computeRetryDelay(tried: number, random: Random): number {
  return computeBackoff(tried, requestBackoff, random);
}
