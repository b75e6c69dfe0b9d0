import { print } from '@0no-co/graphql.web';
import { activityDocument, listActivityKinds } from './activity.ts';
import { disconnectedSince, lastResponseAt, isSignedOut } from './connection.ts';
import { refetchAll, scheduleRefetchAll, notifyQueries } from './queries.ts';
import type { TabMessage } from './stream-worker.ts';
import type { StreamEvent } from './stream.ts';
import { withBasePath } from './urls.ts';

/** Interval for refetching all queries while the stream is disconnected. */
const pollIntervalMs = 5000;

/** Prepares live updates from the activity stream, with polling as a fallback. `reopen` starts the stream. */
export function startLiveUpdates(): Feed {
  setInterval(() => {
    if (disconnectedSince.peek() !== undefined && !isSignedOut.peek() && !document.hidden) refetchAll();
  }, pollIntervalMs);
  return openFeed(print(activityDocument), handleStreamEvent);
}

function handleStreamEvent(event: StreamEvent): void {
  if (event.kind === 'disconnected') {
    disconnectedSince.value ??= Date.now();
    if (event.isSignedOut) isSignedOut.value = true;
    return;
  }
  if (event.kind === 'connected') {
    disconnectedSince.value = undefined;
    return;
  }
  lastResponseAt.value = Date.now();
  const { activity } = event;
  if (activity.complete) notifyQueries(activity, listActivityKinds(activity));
  else scheduleRefetchAll();
}

export interface Feed {
  /** Reconnects immediately if the stream is disconnected. */
  reopen(): void;
}

/** Opens the activity stream in a web worker. Tabs share the worker if `SharedWorker` is supported. */
function openFeed(query: string, emit: (event: StreamEvent) => void): Feed {
  installTrustedTypesPolicy();
  const port = startWorker();
  port.addEventListener('message', (event: Event) => {
    if (event instanceof MessageEvent) emit(event.data);
  });
  const post = (message: TabMessage) => port.postMessage(message);
  const reopen = () => post({ url: withBasePath('/graphql'), query });
  addEventListener('pagehide', () => post('bye'));
  // A page restored from the back/forward cache is no longer registered with the worker.
  addEventListener('pageshow', ({ persisted }) => {
    if (persisted) location.reload();
  });
  return { reopen };
}

function startWorker(): MessagePort | Worker {
  if (!('SharedWorker' in globalThis)) {
    return new Worker(new URL('./stream-worker.ts', import.meta.url), { type: 'module' });
  }
  const { port } = new SharedWorker(new URL('./stream-worker.ts', import.meta.url), { type: 'module' });
  port.start();
  return port;
}

/** The subset of the Trusted Types API that the dashboard uses. */
interface TrustedTypes {
  createPolicy(name: string, rules: { createScriptURL(url: string): string }): unknown;
}

declare global {
  /** The Trusted Types API, or undefined if the browser does not support it. */
  var trustedTypes: TrustedTypes | undefined;
}

/** Installs the Trusted Types policy required by the CSP. Only same-origin assets may load as scripts. */
function installTrustedTypesPolicy(): void {
  globalThis.trustedTypes?.createPolicy('default', {
    createScriptURL: (url) => {
      const { origin, pathname } = new URL(url, location.href);
      if (origin !== location.origin || !pathname.startsWith(withBasePath('/assets/')))
        throw new TypeError('Blocked a script URL outside /assets/ on this origin');
      return url;
    },
  });
}
