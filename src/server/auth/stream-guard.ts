import { accessScopeKey } from '../../access/caller.ts';
import type { Clock } from '../../lib/clock.ts';
import type { AuthRequest, Authenticator } from './authenticator.ts';

interface GuardedStream {
  readonly request: AuthRequest;
  readonly scopeKey: string;
  readonly end: () => void;
}

/** Ends streams whose credentials have become invalid or whose permissions have changed. */
export interface StreamGuard {
  /** Starts monitoring a stream. Returns a function that stops monitoring it. */
  watch(stream: GuardedStream): () => void;
}

const checkIntervalMs = 1000;

/** Creates a guard that periodically revalidates the credentials of open streams. */
export function createStreamGuard({
  clock,
  authenticate,
}: {
  clock: Clock;
  authenticate: Authenticator;
}): StreamGuard {
  const watched = new Set<GuardedStream>();
  let isPolling = false;
  async function check(stream: GuardedStream): Promise<void> {
    try {
      const result = await authenticate(stream.request);
      if ('caller' in result && accessScopeKey(result.caller) === stream.scopeKey) return;
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      // If the database is unavailable, the stream stays open until the next check.
      return;
    }
    watched.delete(stream);
    stream.end();
  }
  async function poll(): Promise<void> {
    isPolling = true;
    while (watched.size > 0) {
      await clock.sleep(checkIntervalMs);
      for (const stream of watched) await check(stream);
    }
    isPolling = false;
  }
  return {
    watch: (stream) => {
      watched.add(stream);
      if (!isPolling) void poll();
      return () => watched.delete(stream);
    },
  };
}
