import { createClient, NetworkError } from 'graphql-sse';
import type { Activity } from './activity.ts';

/** A connection state change or an activity event. */
export type StreamEvent =
  | { readonly kind: 'connected' }
  | { readonly kind: 'disconnected'; readonly isSignedOut: boolean }
  | { readonly kind: 'activity'; readonly activity: Activity };

/** The GraphQL endpoint and the text of the subscription. */
export interface StreamRequest {
  readonly url: string;
  readonly query: string;
}

/** The initial and maximum delay between reconnection attempts. The delay grows exponentially. */
const reconnectDelaysMs = { first: 1000, longest: 30_000 };

/**
 * Keeps the `activity` subscription open and resumes from the last cursor after a disconnect, except
 * after HTTP 401.
 *
 * @returns A function that skips the backoff and reconnects immediately, for example after sign-in.
 */
export function subscribeToActivity(
  { url, query }: StreamRequest,
  emit: (event: StreamEvent) => void,
): () => void {
  // The client's own retries would repeat the first cursor, and would stop when a server shuts down cleanly.
  const client = createClient({ url, retryAttempts: 0, fetchFn: fetchStream });
  let after: string | null = null;
  let delay = reconnectDelaysMs.first;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isOpen = false;
  const onEnd = (error?: unknown) => {
    const isSignedOut = error instanceof NetworkError && error.response?.status === 401;
    isOpen = false;
    emit({ kind: 'disconnected', isSignedOut });
    // Only a sign-in can help, and every denied attempt would be written to the audit log.
    if (isSignedOut) return;
    // Jitter prevents all clients from reconnecting at the same time.
    timer = setTimeout(connect, delay * (0.5 + Math.random()));
    delay = Math.min(delay * 2, reconnectDelaysMs.longest);
  };
  const connect = () => {
    clearTimeout(timer);
    isOpen = true;
    const close = client.subscribe<{ activity: Activity }>(
      { query, variables: { after } },
      {
        next: ({ data }) => {
          if (!data) {
            close();
            return;
          }
          after = data.activity.cursor;
          delay = reconnectDelaysMs.first;
          emit({ kind: 'connected' });
          emit({ kind: 'activity', activity: data.activity });
        },
        error: onEnd,
        complete: onEnd,
      },
    );
  };
  connect();
  return () => {
    delay = reconnectDelaysMs.first;
    if (!isOpen) connect();
  };
}

/**
 * Fetches a stream and reports its end as an error. Otherwise, graphql-sse waits forever if the response ends
 * directly after an event, without a `complete` message.
 */
async function fetchStream(url: string, options: RequestInit): Promise<Response> {
  const response = await fetch(url, options);
  const failAtEnd = new TransformStream({ flush: (stream) => stream.error(new Error('The stream ended')) });
  return new Response(response.body?.pipeThrough(failAtEnd), response);
}
