/** Asks for a value once in a turn of Node's event loop. */
export interface TickCache<Value> {
  current(): Value;
  /** A request was taken in. What was asked for before the first one of this turn is asked for anew. */
  onRequest(): void;
}

/**
 * Asks once for all requests that Node found waiting at the same moment: the revision of the store costs more than the
 * rest of a known answer. Those requests were sent before any write that is committed while they are being answered.
 */
export function createTickCache<Value>(read: () => Value): TickCache<Value> {
  let known: Value | undefined;
  let isTakingIn = false;
  return {
    current: () => {
      if (known === undefined) {
        known = read();
        setImmediate(() => {
          known = undefined;
        });
      }
      return known;
    },
    onRequest: () => {
      if (isTakingIn) return;
      // What was asked for after the end of the last turn's requests may be older than these.
      known = undefined;
      isTakingIn = true;
      setImmediate(() => {
        isTakingIn = false;
      });
    },
  };
}
