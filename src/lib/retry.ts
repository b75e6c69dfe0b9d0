import type { Clock } from './clock.ts';

export interface RetryPolicy {
  readonly clock: Pick<Clock, 'sleep'>;
  /** Interrupts the wait between two attempts. */
  readonly signal?: AbortSignal;
  /**
   * Returns the delay before the next attempt in milliseconds, or undefined to give up.
   *
   * @param failures - Number of failed attempts so far, starting at 1.
   */
  readonly delayAfter: (error: unknown, failures: number) => number | undefined;
}

/** Calls `attempt` until it succeeds. Throws its last error if the policy gives up. */
export async function retry<Result>(policy: RetryPolicy, attempt: () => Promise<Result>): Promise<Result> {
  for (let failures = 1; ; failures += 1) {
    try {
      return await attempt();
    } catch (error) {
      const delayMs = policy.delayAfter(error, failures);
      if (delayMs === undefined) throw error;
      if (delayMs > 0) await policy.clock.sleep(delayMs, policy.signal);
    }
  }
}
