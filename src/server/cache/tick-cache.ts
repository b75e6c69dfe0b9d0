/** Caches a value for one iteration of the event loop. */
export interface TickCache<Value> {
  current(): Value;
  /** Signals a new request. The first request of each iteration discards the cached value. */
  onRequest(): void;
}

/**
 * Shares one read among the requests of an event loop iteration, because reading the database revision
 * dominates the cost of a cache hit. This is safe because those requests were sent before any write that
 * commits while they are handled.
 */
export function createTickCache<Value>(read: () => Value): TickCache<Value> {
  let cached: Value | undefined;
  let hasSeenRequest = false;
  return {
    current: () => {
      if (cached === undefined) {
        cached = read();
        setImmediate(() => {
          cached = undefined;
        });
      }
      return cached;
    },
    onRequest: () => {
      if (hasSeenRequest) return;
      // A value read after the previous batch of requests may predate this request.
      cached = undefined;
      hasSeenRequest = true;
      setImmediate(() => {
        hasSeenRequest = false;
      });
    },
  };
}
