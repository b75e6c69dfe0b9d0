import { expect, test } from 'vitest';
import {
  connectionStatus,
  dataUpdatedAt,
  disconnectedSince,
  lastResponseAt,
  now,
} from '../../../src/dashboard/live/connection.ts';

/** Sets the state of the connection. The arguments are times in seconds. */
function setTimes(times: { disconnected: number | undefined; response: number; now: number }): void {
  disconnectedSince.value = times.disconnected === undefined ? undefined : times.disconnected * 1000;
  lastResponseAt.value = times.response * 1000;
  now.value = times.now * 1000;
}

test.each([
  ['the stream is connected but quiet', { disconnected: undefined, response: 0, now: 600 }, 'live'],
  ['the stream has only just ended', { disconnected: 600, response: 599, now: 601 }, 'live'],
  ['the stream has ended', { disconnected: 600, response: 599, now: 603 }, 'reconnecting'],
  [
    'a stream has ended after ten quiet minutes',
    { disconnected: 600, response: 0, now: 603 },
    'reconnecting',
  ],
  ['queries succeed without the stream', { disconnected: 600, response: 605, now: 609 }, 'polling'],
  ['a poll was missed', { disconnected: 600, response: 605, now: 616 }, 'reconnecting'],
  ['nothing has responded since the stream ended', { disconnected: 600, response: 0, now: 616 }, 'offline'],
  ['several polls were missed', { disconnected: 600, response: 605, now: 621 }, 'offline'],
])('the connection status if %s', (_, times, expected) => {
  setTimes(times);
  expect(connectionStatus.value).toBe(expected);
});

test.each([
  [undefined, 0, 700],
  [600, 0, 600],
  [600, 650, 650],
])(
  'the data is current until the stream ends (%s) or the last response (%s)',
  (disconnected, response, expected) => {
    setTimes({ disconnected, response, now: 700 });
    expect(dataUpdatedAt.value).toBe(expected * 1000);
  },
);
