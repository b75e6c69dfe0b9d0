import { accessScopeKey } from '../../access/caller.ts';
import type { Clock } from '../../lib/clock.ts';
import type { AuthRequest, Authenticator } from './authenticator.ts';

/** A stream that goes on as long as whoever asked for it may see the same. */
interface GuardedStream {
  readonly request: AuthRequest;
  readonly scopeKey: string;
  readonly end: () => void;
}

/** Ends streams whose token or session is no longer good, or good for something else now. */
export interface StreamGuard {
  /** Calls `end` then. Returns what ends the watch. */
  watch(stream: GuardedStream): () => void;
}

/** How often all streams are looked at, milliseconds. */
const checkIntervalMs = 1000;

/** Makes the watch over the streams of a server; while there are none it sleeps for good. */
export function createStreamGuard({
  clock,
  authenticate,
}: {
  clock: Clock;
  authenticate: Authenticator;
}): StreamGuard {
  const watched = new Set<GuardedStream>();
  let looking = false;
  async function lookAt(stream: GuardedStream): Promise<void> {
    if (await isStillAuthorized(stream, authenticate)) return;
    watched.delete(stream);
    stream.end();
  }
  async function look(): Promise<void> {
    looking = true;
    while (watched.size > 0) {
      await clock.sleep(checkIntervalMs);
      for (const stream of watched) await lookAt(stream);
    }
    looking = false;
  }
  return {
    watch: (stream) => {
      watched.add(stream);
      if (!looking) void look();
      return () => watched.delete(stream);
    },
  };
}

/** Where the tokens cannot be read nothing is known to be another: the next look tells. */
async function isStillAuthorized(
  { request, scopeKey }: GuardedStream,
  authenticate: Authenticator,
): Promise<boolean> {
  try {
    const judged = await authenticate(request);
    return 'caller' in judged && accessScopeKey(judged.caller) === scopeKey;
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return true;
  }
}
