import { describe, expect, test } from 'vitest';
import type { Blocker, FailedAttempt } from '../../../../src/features/placements/index.ts';
import {
  countStart,
  decideStart,
  findSettleTime,
  isHeldBack,
  trackWork,
  type OutstandingWork,
  type StartConditions,
  type TrackedWork,
} from '../../../../src/features/replication/plan/outstanding.ts';

const runMs = 1_800_000;
const copy: OutstandingWork = {
  target: { vmid: 9000, node: 'pve2' },
  fingerprint: 'first',
  isUpdate: false,
  isPossible: true,
};
const update = { ...copy, isUpdate: true };
const idle = { runMs, isAutomatic: true, isQueued: false };

/** Looks at the work every ten seconds, and returns the seconds at which a run starts. */
function listStarts(
  seconds: number,
  listWork: (second: number) => OutstandingWork[],
  conditions: Partial<StartConditions> = {},
): number[] {
  const starts: number[] = [];
  let tracked: TrackedWork[] = [];
  for (let second = 0; second <= seconds; second += 10) {
    const now = second * 1000;
    tracked = trackWork(tracked, listWork(second), now);
    const { starting } = decideStart(tracked, { ...idle, ...conditions, now });
    if (starting.length > 0) starts.push(second);
    tracked = countStart(tracked, starting, now);
  }
  return starts;
}

describe('a run starts', () => {
  test('at once for an update, and after a minute for a copy', () => {
    expect([listStarts(50, () => [update]), listStarts(110, () => [copy])]).toEqual([[0], [60]]);
  });

  test('a minute after the last edit', () => {
    expect(listStarts(200, (second) => [{ ...copy, fingerprint: `${Math.min(second, 100)}` }])).toEqual([
      160,
    ]);
  });

  test('no later than the timer would if the edits never end', () => {
    expect(listStarts(1800, (second) => [{ ...copy, fingerprint: `${second}` }])).toEqual([1800]);
  });

  test('as soon as the obstacle of an old gap has gone', () => {
    expect(listStarts(350, (second) => [{ ...copy, isPossible: second >= 300 }])).toEqual([300]);
  });

  test('ever more rarely for work that no run does', () => {
    expect(listStarts(6000, () => [update])).toEqual([0, 60, 300, 1260, 5100]);
  });

  test('ever more rarely for work that is undone after each run', () => {
    expect(listStarts(1300, (second) => (second % 20 === 0 ? [update] : []))).toEqual([0, 60, 300, 1260]);
  });

  test('for each new edit', () => {
    expect(listStarts(30, (second) => [{ ...update, fingerprint: `${second}` }])).toEqual([0, 10, 20, 30]);
  });

  test('behind a run that has become long', () => {
    expect(listStarts(100, () => [update], { busySince: 0 })).toEqual([60]);
  });

  test('after a cancellation only for a later change', () => {
    const listWork = (second: number) => [{ ...update, fingerprint: second < 200 ? 'first' : 'second' }];
    expect(listStarts(250, listWork, { cancelledAt: 5000 })).toEqual([200]);
  });
});

test.each([{ isAutomatic: false }, { isQueued: true }])('no run starts with %o', (conditions) => {
  expect(listStarts(600, () => [update], conditions)).toEqual([]);
});

test.each<[string, Partial<TrackedWork>, Partial<StartConditions>, boolean]>([
  ['settles', {}, {}, true],
  ['has started its first run', { starts: 1 }, { busySince: 0 }, true],
  ['has turned out to need a copy', { isUpdate: true, starts: 2 }, {}, true],
  ['has come back', { starts: 2 }, {}, false],
  ['is blocked', { isPossible: false }, {}, false],
  ['waits for a long run', {}, { busySince: -60_000 }, false],
  ['waits for a schedule', {}, { isAutomatic: false }, false],
])('work that %s (%o, %o) is on its way: %s', (_, change, conditions, expected) => {
  const tracked = trackWork([], [copy], 0).map((work) => ({ ...work, ...change }));
  expect(decideStart(tracked, { ...idle, ...conditions, now: 1000 }).due.length > 0).toBe(expected);
});

test('a clock that was set back holds no work for longer than a minute', () => {
  const tracked = trackWork(trackWork([], [copy], 86_400_000), [copy], 0);
  expect(tracked.map((work) => findSettleTime(work, { runMs }))).toEqual([60_000]);
});

const failure: FailedAttempt = {
  kind: 'REPLICA',
  code: 'FORBIDDEN',
  message: 'Forbidden',
  sourceVmid: 9000,
  sourceGeneration: null,
  runId: 1,
  failedAt: 0,
  basis: {},
};

test.each<[Blocker['kind'][], number, boolean]>([
  [[], 4, true],
  [[], 5, false],
  [['FAILED'], 4, true],
  [['FAILED'], 5, false],
  [['PENDING'], 4, false],
  [['DEGRADED'], 4, true],
  [['BLOCKED'], 5, true],
  [['BLOCKED', 'PENDING'], 5, true],
])('work with the findings %j is held back %i minutes after its failure: %s', (kinds, minutes, expected) => {
  const findings = kinds.map((kind) => ({ kind }));
  expect(isHeldBack(findings, failure, minutes * 60_000)).toBe(expected);
});
