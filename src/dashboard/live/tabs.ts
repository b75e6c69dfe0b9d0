/** Tells the browser's other tabs about a sign-in or sign-out, because they share its cookie. */

type SessionEvent = 'signed-in' | 'signed-out';

let channel: BroadcastChannel | undefined;

export function notifyTabs(event: SessionEvent): void {
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- A channel has no target origin.
  channel?.postMessage(event);
}

/** Call once at startup. */
export function listenToTabs(handlers: Readonly<Record<SessionEvent, () => void>>): void {
  // Several servers can share an origin.
  channel = new BroadcastChannel(`session ${document.baseURI}`);
  channel.addEventListener('message', ({ data }: MessageEvent<SessionEvent>) => handlers[data]());
}
