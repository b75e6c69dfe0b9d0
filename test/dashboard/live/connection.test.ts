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
  ['the stream is connected but quiet', undefined, 0, 600, 'live'],
  ['the stream has only just ended', 600, 599, 601, 'live'],
  ['the stream has ended', 600, 599, 603, 'reconnecting'],
  ['a stream has ended after ten quiet minutes', 600, 0, 603, 'reconnecting'],
  ['queries succeed without the stream', 600, 605, 609, 'polling'],
  ['a poll was missed', 600, 605, 616, 'reconnecting'],
  ['nothing has responded since the stream ended', 600, 0, 616, 'offline'],
  ['several polls were missed', 600, 605, 621, 'offline'],
])('the connection status if %s', (_, disconnected, response, time, expected) => {
  setTimes({ disconnected, response, now: time });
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
