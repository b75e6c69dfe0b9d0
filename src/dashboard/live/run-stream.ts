import type { Activity } from './activity.ts';
import { readEvents } from './read-events.ts';

/** What is told of the stream: how it is, or what came by it. */
export type Notice =
  | { readonly kind: 'standing' }
  | { readonly kind: 'away'; readonly isSignedOut: boolean }
  | { readonly kind: 'told'; readonly activity: Activity };

/** Pauses before the next try, milliseconds. */
const pauses = { first: 1000, longest: 30_000 };

/**
 * Keeps the subscription `activity` open, asked by the text `query`, and goes on after the last cursor whenever it was cut.
 * Returns what opens it again at once, for instance after signing in.
 */
export function runStream(query: string, tell: (notice: Notice) => void): () => void {
  let after: string | null = null;
  let pause = pauses.first;
  let wake = (): void => undefined;
  void (async () => {
    for (;;) {
      let isSignedOut = false;
      try {
        const response = await openStream({ query, variables: { after } });
        isSignedOut = response.status === 401;
        for await (const activity of readActivities(response)) {
          after = activity.cursor;
          pause = pauses.first;
          tell({ kind: 'standing' });
          tell({ kind: 'told', activity });
        }
      } catch {
        // Cut, or nobody there: both are told as being away.
      }
      tell({ kind: 'away', isSignedOut });
      // Many pages lose the same server at once: they do not all come back at once.
      const wait = pause * (0.5 + Math.random());
      await new Promise<void>((resolve) => {
        wake = resolve;
        setTimeout(resolve, wait);
      });
      pause = Math.min(pause * 2, pauses.longest);
    }
  })();
  return () => {
    pause = pauses.first;
    wake();
  };
}

function openStream(question: object): Promise<Response> {
  const headers = { accept: 'text/event-stream', 'content-type': 'application/json' };
  return fetch('/graphql', { method: 'POST', headers, body: JSON.stringify(question) });
}

/** What comes until the stream ends, or tells of an error instead. */
async function* readActivities({ ok, body }: Response): AsyncGenerator<Activity> {
  if (!ok || !body) return;
  for await (const { event, data } of readEvents(body)) {
    if (event !== 'next') return;
    const told: { data?: { activity: Activity } | null } = JSON.parse(data);
    if (!told.data) return;
    yield told.data.activity;
  }
}
