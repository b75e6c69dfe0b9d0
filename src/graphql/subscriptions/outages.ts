import type { Clock } from '../../lib/clock.ts';
import { retry } from '../../lib/retry.ts';
import { isDatabaseUnavailable } from '../../store/errors.ts';

const retryDelayMs = 1000;

/**
 * Repeats a subscription's read for as long as the database is unavailable. The stream stays open and keeps its
 * position, so the client neither misses nor repeats an event.
 *
 * @throws Any other error of `read`, or the reason of the signal if the subscription ends first.
 */
export function retryDuringOutage<Value>(
  { clock, signal }: { readonly clock: Clock; readonly signal?: AbortSignal },
  read: () => Promise<Value>,
): Promise<Value> {
  const delayAfter = (error: unknown) => (isDatabaseUnavailable(error) ? retryDelayMs : undefined);
  return retry({ clock, signal, delayAfter }, read);
}
