import { computeBackoff, type Backoff } from '../../lib/backoff.ts';
import type { Clock, Random } from '../../lib/clock.ts';
import { retry } from '../../lib/retry.ts';
import { getRetryAfterMs } from '../errors.ts';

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
 * The longest Retry-After delay that a request waits for. For longer delays, the caller must schedule the
 * retry.
 */
const maxWaitMs = 60_000;
/** The upper limit for Retry-After, so that an incorrect header cannot suspend a step for days. */
export const maxRetryAfterMs = 15 * 60_000;

/**
 * Retries with exponential backoff and jitter until the operation succeeds, fails permanently or runs out of
 * attempts.
 */
export function withRetries<Result>(options: RetryOptions, attempt: () => Promise<Result>): Promise<Result> {
  const { clock, random, signal, attempts, repeatable } = options;
  const delayAfter = (error: unknown, failures: number): number | undefined => {
    if (failures >= attempts || signal?.aborted || !repeatable(error)) return undefined;
    const delayMs = Math.max(computeRetryDelay(failures, random), getRetryAfterMs(error));
    return delayMs > maxWaitMs ? undefined : delayMs;
  };
  return retry({ clock, signal, delayAfter }, attempt);
}

/** Returns the retry delay in milliseconds: 0.5 s, doubling up to 10 s, with ±50% jitter. */
export function computeRetryDelay(tried: number, random: Random): number {
  return computeBackoff(tried, requestBackoff, random);
}
