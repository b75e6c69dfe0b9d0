import type { Random } from './clock.ts';

export interface Backoff {
  /** Delay after the first failure, in milliseconds, before jitter. */
  readonly firstMs: number;
  /** Maximum delay, in milliseconds, before jitter. */
  readonly maxMs: number;
  /** Factor by which the delay grows after each failure. Default: 2. */
  readonly factor?: number;
  /** Range of the random factor by which each delay is multiplied. Default: 0.5 to 1. */
  readonly jitter?: readonly [min: number, max: number];
}

/**
 * Computes an exponential backoff delay in milliseconds.
 *
 * @param failures - Number of consecutive failures, starting at 1.
 * @param random - Source of jitter. If omitted, the delay is exact.
 */
export function computeBackoff(failures: number, backoff: Backoff, random?: Random): number {
  const { firstMs, maxMs, factor = 2, jitter: [min, max] = [0.5, 1] } = backoff;
  const delayMs = Math.min(maxMs, firstMs * factor ** Math.min(30, Math.max(0, failures - 1)));
  return Math.round(random ? delayMs * (min + (max - min) * random()) : delayMs);
}
