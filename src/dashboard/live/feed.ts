import { print } from '@0no-co/graphql.web';
import { activityDocument, listActivityKinds } from './activity.ts';
import { disconnectedSince, lastResponseAt, isSignedOut } from './connection.ts';
import { refetchAll, scheduleRefetchAll, notifyQueries } from './queries.ts';
import type { TabMessage } from './stream-worker.ts';
import type { StreamEvent } from './stream.ts';

/** Without the stream everything on the page is asked again so often, milliseconds. */
const pollIntervalMs = 5000;

/** Keeps the page up to date from now on: by the stream, and by asking where that does not pass. */
export function startLiveUpdates(): Feed {
  setInterval(() => {
    if (disconnectedSince.peek() !== undefined && !isSignedOut.peek() && !document.hidden) refetchAll();
  }, pollIntervalMs);
  return openFeed(print(activityDocument), handleStreamEvent);
}

function handleStreamEvent(notice: StreamEvent): void {
  if (notice.kind === 'away') {
    disconnectedSince.value ??= Date.now();
    if (notice.isSignedOut) isSignedOut.value = true;
    return;
  }
  if (notice.kind === 'standing') {
    disconnectedSince.value = undefined;
    return;
  }
  lastResponseAt.value = Date.now();
  const { activity } = notice;
  if (activity.complete) notifyQueries(activity, listActivityKinds(activity));
  else scheduleRefetchAll();
}

/** Where notices come from. */
export interface Feed {
  /** Tries again at once where the stream is away. */
  reopen(): void;
}

/** Opens the stream: one for all tabs where the browser lets them share a worker, else one of this tab. */
function openFeed(query: string, tell: (notice: StreamEvent) => void): Feed {
  installTrustedTypesPolicy();
  const port = startWorker();
  port.addEventListener('message', (event: Event) => {
    if (event instanceof MessageEvent) tell(event.data);
  });
  const say = (word: TabMessage) => port.postMessage(word);
  const reopen = () => say({ query });
  reopen();
  addEventListener('pagehide', () => say('bye'));
  // Back from the browser's store of pages: the worker has forgotten this tab.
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

/** What browsers know as trusted types, as far as it is used here. */
interface TrustedTypes {
  createPolicy(name: string, rules: { createScriptURL(url: string): string }): unknown;
}

declare global {
  /** Not in every browser. */
  var trustedTypes: TrustedTypes | undefined;
}

/** Has the browser load this server's own files as scripts, and refuse all others: the page's policy asks for that. */
function installTrustedTypesPolicy(): void {
  globalThis.trustedTypes?.createPolicy('default', {
    createScriptURL: (url) => {
      const { origin, pathname } = new URL(url, location.href);
      if (origin !== location.origin || !pathname.startsWith('/assets/'))
        throw new TypeError('a foreign script');
      return url;
    },
  });
}
