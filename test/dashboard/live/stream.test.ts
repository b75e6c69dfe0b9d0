import { afterEach, expect, test, vi } from 'vitest';
import { subscribeToActivity, type StreamEvent } from '../../../src/dashboard/live/stream.ts';

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

/** Subscribes to a server that sends `response` and leaves later requests pending. */
function subscribe(response: Response) {
  const request = vi
    .fn<typeof fetch>()
    .mockResolvedValueOnce(response)
    .mockReturnValue(new Promise(() => undefined));
  vi.stubGlobal('fetch', request);
  const events: StreamEvent[] = [];
  const reconnect = subscribeToActivity({ url: '/graphql', query: 'subscription' }, (event) =>
    events.push(event),
  );
  return { request, events, reconnect };
}

test.each([
  ['is dropped', ''],
  ['is completed by the server', 'event: complete\ndata:\n\n'],
])('the dashboard resumes live updates from the last cursor if the stream %s', async (_name, ending) => {
  const { request, events, reconnect } = subscribe(
    new Response(`:\n\nevent: next\ndata: {"data":{"activity":{"cursor":"7"}}}\n\n${ending}`),
  );
  await expect.poll(() => events.map(({ kind }) => kind)).toEqual(['connected', 'activity', 'disconnected']);
  reconnect();
  await expect.poll(() => request.mock.calls[1]?.[1]?.body).toContain('"after":"7"');
});

test('after HTTP 401, the live update stream reports the sign-out and waits for a sign-in', async () => {
  vi.useFakeTimers();
  const { request, events, reconnect } = subscribe(new Response('', { status: 401 }));
  await vi.waitFor(() => expect(events).toEqual([{ kind: 'disconnected', isSignedOut: true }]));
  await vi.advanceTimersByTimeAsync(120_000);
  expect(request).toHaveBeenCalledTimes(1);
  reconnect();
  await vi.waitFor(() => expect(request).toHaveBeenCalledTimes(2));
});
