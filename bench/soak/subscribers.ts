import { setTimeout as delay } from 'node:timers/promises';
import { describeError } from '../../src/lib/hub-error.ts';

/** Subscribers of whom one comes for each that goes. */
export interface Subscribers {
  /** Ends them all. Answers how many came, and in words what went wrong. */
  stop(): Promise<{ came: number; faults: readonly string[] }>;
}

/** Seconds that one stays at most. */
const longestStay = 120;
const query = 'subscription { templateChanged { databaseId } }';

/** Lets so many subscribe to the changes of templates at a time, each for up to two minutes. */
export function startSubscribers(url: string, count: number): Subscribers {
  const over = new AbortController();
  const faults: string[] = [];
  let came = 0;
  const comeAndGo = async (): Promise<void> => {
    // Not all at the same moment.
    await delay(Math.random() * 10_000);
    while (!over.signal.aborted) {
      came += 1;
      const fault = await subscribe(url, over.signal);
      if (fault === undefined) continue;
      faults.push(fault);
      await delay(1000);
    }
  };
  const all = Array.from({ length: count }, comeAndGo);
  return {
    stop: async () => {
      over.abort();
      await Promise.all(all);
      return { came, faults };
    },
  };
}

/** Reads a stream for some seconds; answers what went wrong. */
async function subscribe(url: string, over: AbortSignal): Promise<string | undefined> {
  const signal = AbortSignal.any([over, AbortSignal.timeout(Math.ceil(Math.random() * longestStay * 1000))]);
  try {
    const response = await fetch(`${url}/graphql`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', accept: 'text/event-stream' },
      body: JSON.stringify({ query }),
      signal,
    });
    const text = await response.text();
    return `a stream was ended with ${response.status}: ${text.slice(-200)}`;
  } catch (error) {
    return signal.aborted ? undefined : describeError(error);
  }
}
