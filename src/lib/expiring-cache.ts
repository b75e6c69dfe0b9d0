import { LRUCache } from 'lru-cache';
import type { Clock } from './clock.ts';

/** Loads a value, given the expired one. A result of undefined is not cached, and neither is an error. */
export type Load<Value> = (expired: Value | undefined) => Promise<Value | undefined>;

/** Read it with `fetch(key, { context: load })`. Callers of the same key share a pending load. */
export type ExpiringCache<Value extends {}> = LRUCache<string, Value, Load<Value>>;

/** Creates a cache whose values expire `maxAgeMs` after they were loaded, or never if that is omitted. */
export function createExpiringCache<Value extends {}>(
  clock: Pick<Clock, 'now'>,
  maxAgeMs?: number,
): ExpiringCache<Value> {
  return new LRUCache({
    max: 1000,
    // lru-cache still returns a value whose age equals `ttl`.
    ttl: maxAgeMs && maxAgeMs - 1,
    perf: measureElapsedTime(clock),
    // Otherwise, lru-cache would reuse a time until a real timer fires.
    ttlResolution: 0,
    // Those who wait for a load still get its result if the key is deleted meanwhile.
    ignoreFetchAbort: true,
    fetchMethod: (_key, expired, { context: load }) => load(expired),
  });
}

/** Returns a time that only grows. Setting the clock back counts as elapsed time, so that values still expire. */
function measureElapsedTime(clock: Pick<Clock, 'now'>): Pick<Clock, 'now'> {
  let last = clock.now();
  let elapsedMs = 0;
  return {
    now: () => {
      const now = clock.now();
      elapsedMs += Math.abs(now - last);
      last = now;
      return elapsedMs;
    },
  };
}
