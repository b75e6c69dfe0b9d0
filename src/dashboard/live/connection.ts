import { computed, signal } from '@preact/signals';

/** State of the server connection. `polling` means that the stream is down but queries succeed. */
export type ConnectionStatus = 'live' | 'polling' | 'reconnecting' | 'offline' | 'signed-out';

/** How long to wait before reporting that the stream is lost or that the server is offline. */
const timeoutsMs = { stream: 2000, response: 15_000 };

/** Current time in epoch milliseconds, updated every second for relative timestamps. */
export const now = signal(Date.now());
setInterval(() => (now.value = Date.now()), 1000);

/** When the stream disconnected, in epoch milliseconds. Undefined while the stream is connected. */
export const disconnectedSince = signal<number | undefined>(Date.now());
/** Time of the last server response, in epoch milliseconds. */
export const lastResponseAt = signal(Date.now());
/** Whether the user must sign in to continue. */
export const isSignedOut = signal(false);

export const connectionStatus = computed<ConnectionStatus>(() => {
  if (isSignedOut.value) return 'signed-out';
  const since = disconnectedSince.value;
  if (since === undefined || now.value - since < timeoutsMs.stream) return 'live';
  if (now.value - lastResponseAt.value > timeoutsMs.response) return 'offline';
  return lastResponseAt.value > since + timeoutsMs.stream ? 'polling' : 'reconnecting';
});

/** When the displayed data was last known to be current, in epoch milliseconds. */
export const dataUpdatedAt = computed(() =>
  disconnectedSince.value === undefined ? now.value : lastResponseAt.value,
);
