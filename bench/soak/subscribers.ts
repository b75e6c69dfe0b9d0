import { setTimeout as delay } from 'node:timers/promises';
import { describeError } from '../../src/lib/hub-error.ts';

/** A pool of subscribers in which each one that disconnects is replaced. */
export interface Subscribers {
  /** Disconnects all subscribers. Returns how many connections were attempted and answered, and the error messages. */
  stop(): Promise<{ connections: number; answered: number; failures: readonly string[] }>;
}

const maxDurationSeconds = 120;
const query = 'subscription { templateChanged { databaseId } }';

/** Keeps `count` subscriptions to template changes open, each for up to two minutes. */
export function startSubscribers(url: string, count: number): Subscribers {
  const shutdown = new AbortController();
  const failures: string[] = [];
  let connections = 0;
  let answered = 0;
  const onResponse = (): void => {
    answered += 1;
  };
  const reconnectLoop = async (): Promise<void> => {
    // Stagger the connections.
    await delay(Math.random() * 10_000);
    while (!shutdown.signal.aborted) {
      connections += 1;
      const failure = await subscribe(url, shutdown.signal, onResponse);
      if (failure === undefined) continue;
      failures.push(failure);
      await delay(1000);
    }
  };
  const all = Array.from({ length: count }, reconnectLoop);
  return {
    stop: async () => {
      shutdown.abort();
      await Promise.all(all);
      return { connections, answered, failures };
    },
  };
}

/** Reads a subscription for a random time. Returns an error message if it ends early. */
async function subscribe(
  url: string,
  shutdown: AbortSignal,
  onResponse: () => void,
): Promise<string | undefined> {
  const signal = AbortSignal.any([
    shutdown,
    AbortSignal.timeout(Math.ceil(Math.random() * maxDurationSeconds * 1000)),
  ]);
  try {
    const response = await fetch(`${url}/graphql`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', accept: 'text/event-stream' },
      body: JSON.stringify({ query }),
      signal,
    });
    onResponse();
    const text = await response.text();
    return `A stream ended early with HTTP ${response.status}: ${text.slice(-200)}`;
  } catch (error) {
    return signal.aborted ? undefined : describeError(error);
  }
}
