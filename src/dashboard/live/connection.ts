import { computed, signal } from '@preact/signals';

/** How current a page is: told by the stream, asking by itself, trying to, without a server, or without a right to ask. */
export type ConnectionStatus = 'live' | 'asking' | 'reconnecting' | 'offline' | 'signed-out';

/** Milliseconds without the stream before that is said, and without any answer before figures are greyed. */
const timeoutsMs = { stream: 2000, answers: 15_000 };

/** The time, told once a second, epoch milliseconds: what shows ages depends on it. */
export const now = signal(Date.now());
setInterval(() => (now.value = Date.now()), 1000);

/** Since when the stream is away, epoch milliseconds; undefined while it stands. */
export const disconnectedSince = signal<number | undefined>(Date.now());
/** When the server last answered anything, epoch milliseconds. */
export const lastResponseAt = signal(Date.now());
/** Whether the server wants to know who asks before it answers. */
export const isSignedOut = signal(false);

export const connectionStatus = computed<ConnectionStatus>(() => {
  if (isSignedOut.value) return 'signed-out';
  const since = disconnectedSince.value;
  if (since === undefined || now.value - since < timeoutsMs.stream) return 'live';
  if (now.value - lastResponseAt.value > timeoutsMs.answers) return 'offline';
  return lastResponseAt.value > since + timeoutsMs.stream ? 'asking' : 'reconnecting';
});

/** When what is shown was true, epoch milliseconds. */
export const dataUpdatedAt = computed(() =>
  disconnectedSince.value === undefined ? now.value : lastResponseAt.value,
);
