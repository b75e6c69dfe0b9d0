import { computed, signal } from '@preact/signals';

/** State of the server connection. `polling` means that the stream is down but queries succeed. */
export type ConnectionStatus = 'live' | 'polling' | 'reconnecting' | 'offline' | 'signed-out';

/** How long to wait before reporting that the stream is lost, that polling fails, or that the server is offline. */
const timeoutsMs = { stream: 2000, poll: 10_000, response: 15_000 };

/** Current time in epoch milliseconds, updated every second for relative timestamps. */
export const now = signal(Date.now());
setInterval(() => (now.value = Date.now()), 1000);

/** When the stream disconnected, in epoch milliseconds. Undefined while the stream is connected. */
export const disconnectedSince = signal<number | undefined>(Date.now());
/** Time of the last server response, in epoch milliseconds. */
export const lastResponseAt = signal(Date.now());
/** Whether the user must sign in to continue. */
export const isSignedOut = signal(false);

/** When the displayed data was last known to be current, in epoch milliseconds. An open stream may be quiet. */
export const dataUpdatedAt = computed(() =>
  disconnectedSince.value === undefined ? now.value : Math.max(disconnectedSince.value, lastResponseAt.value),
);

export const connectionStatus = computed<ConnectionStatus>(() => {
  if (isSignedOut.value) return 'signed-out';
  const since = disconnectedSince.value;
  if (since === undefined || now.value - since < timeoutsMs.stream) return 'live';
  const age = now.value - dataUpdatedAt.value;
  if (age > timeoutsMs.response) return 'offline';
  return lastResponseAt.value > since + timeoutsMs.stream && age <= timeoutsMs.poll
    ? 'polling'
    : 'reconnecting';
});
