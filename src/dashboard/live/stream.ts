import { EventSourceParserStream, type EventSourceMessage } from 'eventsource-parser/stream';
import type { Activity } from './activity.ts';

/** What is told of the stream: how it is, or what came by it. */
export type StreamEvent =
  | { readonly kind: 'standing' }
  | { readonly kind: 'away'; readonly isSignedOut: boolean }
  | { readonly kind: 'told'; readonly activity: Activity };

/** Pauses before the next try, milliseconds. */
const reconnectDelaysMs = { first: 1000, longest: 30_000 };

/**
 * Keeps the subscription `activity` open, asked by the text `query`, and goes on after the last cursor whenever it was cut.
 * Returns what opens it again at once, for instance after signing in.
 */
export function subscribeToActivity(query: string, tell: (notice: StreamEvent) => void): () => void {
  let after: string | null = null;
  let pause = reconnectDelaysMs.first;
  let wake = (): void => undefined;
  void (async () => {
    for (;;) {
      let isSignedOut = false;
      try {
        const response = await openStream({ query, variables: { after } });
        isSignedOut = response.status === 401;
        for await (const activity of readActivities(response)) {
          after = activity.cursor;
          pause = reconnectDelaysMs.first;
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
      pause = Math.min(pause * 2, reconnectDelaysMs.longest);
    }
  })();
  return () => {
    pause = reconnectDelaysMs.first;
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

/** Yields the server-sent events of a response body. Uses a reader because Safari cannot iterate over streams. */
export async function* readEvents(body: NonNullable<Response['body']>): AsyncGenerator<EventSourceMessage> {
  const reader = body
    .pipeThrough(new TextDecoderStream())
    .pipeThrough(new EventSourceParserStream())
    .getReader();
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) yield next.value;
  } finally {
    await reader.cancel();
  }
}
