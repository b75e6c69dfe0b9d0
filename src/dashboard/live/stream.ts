import { EventSourceParserStream, type EventSourceMessage } from 'eventsource-parser/stream';
import type { Activity } from './activity.ts';

/** A connection state change or an activity event. */
export type StreamEvent =
  | { readonly kind: 'connected' }
  | { readonly kind: 'disconnected'; readonly isSignedOut: boolean }
  | { readonly kind: 'activity'; readonly activity: Activity };

/** The initial and maximum delay between reconnection attempts. The delay grows exponentially. */
const reconnectDelaysMs = { first: 1000, longest: 30_000 };

/**
 * Keeps the `activity` subscription open and resumes from the last cursor after a disconnect.
 *
 * @returns A function that skips the backoff and reconnects immediately, for example after sign-in.
 */
export function subscribeToActivity(query: string, emit: (event: StreamEvent) => void): () => void {
  let after: string | null = null;
  let delay = reconnectDelaysMs.first;
  let wake = (): void => undefined;
  void (async () => {
    for (;;) {
      let isSignedOut = false;
      try {
        const response = await openStream({ query, variables: { after } });
        isSignedOut = response.status === 401;
        for await (const activity of readActivities(response)) {
          after = activity.cursor;
          delay = reconnectDelaysMs.first;
          emit({ kind: 'connected' });
          emit({ kind: 'activity', activity });
        }
      } catch {
        // Failed and dropped connections are both reported as a disconnect below.
      }
      emit({ kind: 'disconnected', isSignedOut });
      // Jitter prevents all clients from reconnecting at the same time.
      const wait = delay * (0.5 + Math.random());
      await new Promise<void>((resolve) => {
        wake = resolve;
        setTimeout(resolve, wait);
      });
      delay = Math.min(delay * 2, reconnectDelaysMs.longest);
    }
  })();
  return () => {
    delay = reconnectDelaysMs.first;
    wake();
  };
}

function openStream(request: object): Promise<Response> {
  const headers = { accept: 'text/event-stream', 'content-type': 'application/json' };
  return fetch('/graphql', { method: 'POST', headers, body: JSON.stringify(request) });
}

/** Yields activity events until the stream ends or reports an error. */
async function* readActivities({ ok, body }: Response): AsyncGenerator<Activity> {
  if (!ok || !body) return;
  for await (const { event, data } of readEvents(body)) {
    if (event !== 'next') return;
    const payload: { data?: { activity: Activity } | null } = JSON.parse(data);
    if (!payload.data) return;
    yield payload.data.activity;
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
