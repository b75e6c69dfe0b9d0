/** Caches a value for one iteration of the event loop. */
export interface TickCache<Value> {
  current(): Value;
  /** Discards the cached value if this is the first request of the current event loop iteration. */
  onRequest(): void;
}

/**
 * Creates a cache that shares one `read` result among the requests of an event loop iteration. It is used for
 * the database revision, which is the slowest part of a response cache hit. Sharing is safe: all requests in
 * an iteration were sent before the value was read.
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
