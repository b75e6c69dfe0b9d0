/**
 * Shares one activity stream between all tabs, because browsers allow only six connections per server. New
 * tabs receive the latest connection state. Without `SharedWorker`, each tab runs its own worker.
 */
import { subscribeToActivity, type StreamEvent, type StreamRequest } from './stream.ts';

/** A message from a tab: the subscription query when the tab connects, or `bye` when it closes. */
export type TabMessage = StreamRequest | 'bye';

interface Port {
  postMessage(event: StreamEvent): void;
}

const ports = new Set<Port>();
let state: StreamEvent | undefined;
let reopen: (() => void) | undefined;

self.addEventListener('connect', (event) => {
  const port = event instanceof MessageEvent ? event.ports[0] : undefined;
  port?.addEventListener('message', ({ data }: MessageEvent<TabMessage>) => handleMessage(data, port));
  port?.start();
});
/** Sends events to the tab that created this worker. Used only if the worker is not shared. */
const ownerPort: Port = { postMessage: (event) => postMessage(event) };
self.addEventListener('message', ({ data }: MessageEvent<TabMessage>) => handleMessage(data, ownerPort));

function handleMessage(message: TabMessage, port: Port): void {
  if (message === 'bye') {
    ports.delete(port);
    return;
  }
  if (state && !ports.has(port)) port.postMessage(state);
  ports.add(port);
  if (reopen) reopen();
  else reopen = subscribeToActivity(message, broadcast);
}

function broadcast(event: StreamEvent): void {
  if (event.kind !== 'activity') state = event;
  for (const port of ports) port.postMessage(event);
}
