/**
 * Shares one activity stream between all tabs, because browsers allow only six connections per server. New
 * tabs receive the latest connection state. Without `SharedWorker`, each tab runs its own worker.
 */
import { subscribeToActivity, type StreamEvent } from './stream.ts';

/** A tab sends the subscription query to connect or reconnect, and `bye` when it closes. */
export type TabMessage = { readonly query: string } | 'bye';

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
/** The owning tab, when running as a dedicated worker. */
const ownerPort: Port = { postMessage: (event) => postMessage(event) };
self.addEventListener('message', ({ data }: MessageEvent<TabMessage>) => handleMessage(data, ownerPort));

function handleMessage(message: TabMessage, port: Port): void {
  if (message === 'bye') return void ports.delete(port);
  if (state && !ports.has(port)) port.postMessage(state);
  ports.add(port);
  if (reopen) reopen();
  else reopen = subscribeToActivity(message.query, broadcast);
}

function broadcast(event: StreamEvent): void {
  if (event.kind !== 'activity') state = event;
  for (const port of ports) port.postMessage(event);
}
