import { describe, expect, test } from 'vitest';
import {
  decideRetry,
  findRetryTime,
  parseAttemptInputs,
  measureAfterRollback,
  type FailedAttempt,
} from '../../../src/features/placements/retries.ts';
import { failedAttempt } from '../../support/failed-attempt.ts';

const minute = 60_000;
const day = 24 * 60 * minute;
const gibibyte = 2 ** 30;
const inputs = { template: 'a', rights: 'b' };
const failure = failedAttempt({ inputs });

test('the wait starts at 5 minutes and grows fourfold, up to a day', () => {
  const waits: number[] = [];
  let last = failure;
  while (waits.length < 7) {
    const now = findRetryTime(last);
    waits.push((now - last.failedAt) / minute);
    expect(decideRetry(last, { inputs, now: now - 1 }).wait?.code).toBe('PREVIOUSLY_REJECTED');
    const due = decideRetry(last, { inputs, now });
    expect(due.wait).toBeUndefined();
    last = failedAttempt({ failedAt: now, inputs: due.inputs });
  }
  expect(waits).toEqual([5, 20, 80, 320, 1280, 1440, 1440]);
});

test('a changed input skips the wait and restarts the count, but an unknown one does not', () => {
  const third = failedAttempt({ inputs: { ...inputs, failures: 2 } });
  const changed = { ...inputs, rights: 'c' };
  expect(decideRetry(third, { inputs: changed, now: 0 })).toEqual({ canRetryEarly: true, inputs: changed });
  expect(decideRetry(third, { inputs: { template: 'a' }, now: 0 }).wait).toBeDefined();
});

test('a request skips the wait, and does not lengthen the next one', () => {
  const third = failedAttempt({ inputs: { ...inputs, failures: 2 } });
  const forced = decideRetry(third, { inputs, now: 0, isForced: true });
  expect(forced).toEqual({ canRetryEarly: false, inputs: { ...inputs, failures: 3, forced: 1 } });
  expect(findRetryTime({ ...third, inputs: forced.inputs })).toBe(findRetryTime(third));
});

test('a failure that a clock recorded while it was ahead holds nothing up', () => {
  expect(decideRetry({ ...failure, failedAt: 365 * day }, { inputs, now: 0 }).wait).toBeUndefined();
});

test.each([
  [null, {}],
  [
    '{"template":"a","policy":"b","storages":"c","method":"d","room":7}',
    { template: 'a', policy: 'b', storages: 'c', method: 'd' },
  ],
])('the stored inputs %s can be read', (text, expected) => {
  expect(parseAttemptInputs(text)).toEqual(expected);
});

describe('a copy that ran out of space', () => {
  const rooms = (source: number, target: number) => [
    { clusterId: 'lab', node: 'pve1', storage: 'thin', bytes: source * gibibyte },
    { clusterId: 'lab', node: 'pve2', storage: 'thin', bytes: target * gibibyte },
  ];
  const cause = { type: 'storage', storage: 'thin', node: 'pve2' } as const;
  const full = (settled = measureAfterRollback(rooms(100, 300), rooms(100, 20))) =>
    failedAttempt({ code: 'STORAGE_FULL', cause, inputs: { rooms: settled, failures: 1 } });
  const waits = (past: FailedAttempt, now: number, current: ReturnType<typeof rooms>) =>
    decideRetry(past, { inputs: { rooms: current }, now }).wait !== undefined;

  test('is tried again like any other the first time, because the storage may have been full only briefly', () => {
    const first = { ...full(), inputs: { rooms: rooms(100, 300) } };
    expect(waits(first, 5 * minute - 1, rooms(100, 300))).toBe(true);
    expect(waits(first, 5 * minute, rooms(100, 300))).toBe(false);
  });

  test('waits a day the second time', () => {
    expect(waits(full(), day - 1, rooms(100, 20.5))).toBe(true);
    expect(waits(full(), day, rooms(100, 20))).toBe(false);
  });

  test('is tried again once the full storage has more room than after the rollback', () => {
    expect(waits(full(), minute, rooms(100, 21))).toBe(false);
    expect(waits(full(), minute, rooms(500, 20))).toBe(true);
    expect(waits(full(), minute, [])).toBe(true);
  });

  test('does not take the room that its own rollback has made for a gain', () => {
    expect(waits(full(rooms(100, 300)), 1000, rooms(100, 300))).toBe(true);
  });

  test('measures that room only once', () => {
    const settled = measureAfterRollback(rooms(100, 300), rooms(100, 20));
    expect(measureAfterRollback(settled, rooms(90, 5))).toEqual(settled);
  });
});
