/**
 * One stream for all tabs of a browser: it opens six connections to a server at most, and a stream keeps one. What was
 * told last of the stream is told to each tab that comes later. Where tabs can share no worker, each has one of its own.
 */
import { subscribeToActivity, type StreamEvent } from './stream.ts';

/** What a tab says: how the stream is to be asked for (again, at once), or that it goes. */
export type TabMessage = { readonly query: string } | 'bye';

/** A tab that listens. */
interface Port {
  postMessage(notice: StreamEvent): void;
}

const ports = new Set<Port>();
let state: StreamEvent | undefined;
let reopen: (() => void) | undefined;

self.addEventListener('connect', (event) => {
  const port = event instanceof MessageEvent ? event.ports[0] : undefined;
  port?.addEventListener('message', ({ data }: MessageEvent<TabMessage>) => handleMessage(data, port));
  port?.start();
});
/** The tab that started this worker for itself. */
const ownerPort: Port = { postMessage: (notice) => postMessage(notice) };
self.addEventListener('message', ({ data }: MessageEvent<TabMessage>) => handleMessage(data, ownerPort));

function handleMessage(word: TabMessage, port: Port): void {
  if (word === 'bye') return void ports.delete(port);
  if (state && !ports.has(port)) port.postMessage(state);
  ports.add(port);
  if (reopen) reopen();
  else reopen = subscribeToActivity(word.query, broadcast);
}

function broadcast(notice: StreamEvent): void {
  if (notice.kind !== 'told') state = notice;
  for (const port of ports) port.postMessage(notice);
}
