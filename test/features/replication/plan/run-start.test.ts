import { describe, expect, test } from 'vitest';
import { defaultPolicy } from '../../../../src/features/placements/index.ts';
import type { OutstandingWork } from '../../../../src/features/placements/outstanding.ts';
import {
  describeUpcomingWork,
  recordRunStart,
  decideRunStart,
  postponeWork,
  trackWork,
  type StartConditions,
  type TrackedWork,
} from '../../../../src/features/replication/plan/run-start.ts';

const copy: OutstandingWork = {
  target: { vmid: 9000, node: 'pve2' },
  fingerprint: 'first',
  isUpdate: false,
  needsDebounce: true,
  isPossible: true,
};
const update = { ...copy, isUpdate: true };
const delivered = { ...copy, needsDebounce: false };
/** The clock starts at midnight, just after the startup run. */
const idle: Omit<StartConditions, 'now'> = {
  intervalMs: 1_800_000,
  policy: defaultPolicy,
  lastAutomaticAt: 0,
  cancellations: [],
  unfinishedRuns: [],
  hasUnscannedCluster: false,
};
const withPolicy = (policy: Partial<StartConditions['policy']>) => ({
  policy: { ...defaultPolicy, ...policy },
});
const atFivePast = withPolicy({ schedule: '5 0 * * *' });
const quietForTenMinutes = withPolicy({
  quietHours: [{ from: '00:00', to: '00:10', days: [0, 1, 2, 3, 4, 5, 6] }],
});
const runningRun = { isReplication: true, isRunning: true, isPlanned: true, startedAt: 0 };
const running = { unfinishedRuns: [runningRun] };

type Timeline = (second: number) => OutstandingWork | false;

/** Decides every ten seconds, and lists each run as `<second> <trigger>`. The runs take no time and do nothing. */
function listRuns(seconds: number, findWork: Timeline, overrides: Partial<StartConditions>): string[] {
  const runs: string[] = [];
  let conditions = { ...idle, ...overrides };
  let tracked: TrackedWork[] = [];
  for (let second = 0; second <= seconds; second += 10) {
    const now = second * 1000;
    const work = findWork(second);
    tracked = trackWork(tracked, work ? [work] : [], now);
    const { trigger, ready } = decideRunStart(tracked, { ...conditions, now });
    if (trigger === undefined) continue;
    runs.push(`${second} ${trigger}`);
    tracked = postponeWork(recordRunStart(tracked, ready, now), { ...conditions, now });
    conditions = { ...conditions, lastAutomaticAt: now };
  }
  return runs;
}

const none: Timeline = () => false;
const editedUntil =
  (last: number): Timeline =>
  (second) => ({ ...copy, fingerprint: `${Math.min(second, last)}` });

test.each<[string, number, Timeline, Partial<StartConditions>, string[]]>([
  ['an update starts at once', 50, () => update, {}, ['0 CHANGE']],
  ['a copy starts after a minute', 110, () => copy, {}, ['60 CHANGE']],
  ['a copy of our own template starts at once', 50, () => delivered, {}, ['0 CHANGE']],
  ['each edit restarts the minute', 200, editedUntil(100), {}, ['160 CHANGE']],
  [
    'endless edits delay a copy by half an hour',
    1800,
    editedUntil(9999),
    { intervalMs: 7_200_000 },
    ['1800 CHANGE'],
  ],
  [
    'a new series of edits gets a new half hour',
    2500,
    (at) => ({ ...copy, isPossible: at >= 2400, fingerprint: `${at >= 2400}` }),
    { intervalMs: 7_200_000 },
    ['2460 CHANGE'],
  ],
  [
    'each edit starts an update',
    20,
    (at) => ({ ...update, fingerprint: `${at}` }),
    {},
    ['0 CHANGE', '10 CHANGE', '20 CHANGE'],
  ],
  [
    'blocked work starts when its obstacle has gone',
    350,
    (at) => ({ ...copy, isPossible: at >= 300 }),
    {},
    ['300 CHANGE'],
  ],
  ['failed work starts when its backoff ends', 350, () => ({ ...copy, retryAt: 300_000 }), {}, ['300 RETRY']],
  [
    'work that no run does backs off',
    1300,
    () => update,
    {},
    ['0 CHANGE', '60 CHANGE', '300 CHANGE', '1260 CHANGE'],
  ],
  [
    'work that is undone after each run backs off',
    400,
    (at) => at % 20 === 0 && update,
    {},
    ['0 CHANGE', '60 CHANGE', '300 CHANGE'],
  ],
  ['a long run gets a successor', 100, () => update, running, ['60 CHANGE']],
  [
    'a queued run gets none',
    600,
    () => update,
    { unfinishedRuns: [{ isReplication: true, isRunning: false, isPlanned: false }] },
    [],
  ],
  [
    'a run that is still being planned gets none',
    600,
    () => update,
    { unfinishedRuns: [{ ...runningRun, isPlanned: false }] },
    [],
  ],
  ['work waits until every cluster has been scanned', 600, () => update, { hasUnscannedCluster: true }, []],

  ['the interval starts a run without work', 3600, none, {}, ['1800 INTERVAL', '3600 INTERVAL']],
  [
    'the interval counts from any automatic run',
    2000,
    (at) => at === 100 && update,
    {},
    ['100 CHANGE', '1900 INTERVAL'],
  ],
  ['the interval waits for a replication run', 2000, none, running, []],
  ['an interval of 0 starts nothing', 2000, () => update, { intervalMs: 0 }, []],

  [
    'a cancellation holds work and the interval back',
    1880,
    () => copy,
    { cancellations: [{ at: 30_000 }] },
    ['1830 INTERVAL'],
  ],
  [
    'a cancellation does not hold a later edit back',
    250,
    (at) => ({ ...update, fingerprint: `${at >= 200}` }),
    { cancellations: [{ at: 5000 }] },
    ['200 CHANGE'],
  ],

  ['a schedule holds work back', 2000, () => copy, atFivePast, ['300 SCHEDULE']],
  [
    'a schedule applies with an interval of 0',
    2000,
    none,
    { ...atFivePast, intervalMs: 0 },
    ['300 SCHEDULE'],
  ],
  [
    'a schedule returns for an original that was being edited',
    2000,
    editedUntil(320),
    atFivePast,
    ['300 SCHEDULE', '380 SCHEDULE'],
  ],
  [
    'a schedule does not return for failed work',
    2000,
    () => ({ ...copy, retryAt: 600_000 }),
    atFivePast,
    ['300 SCHEDULE'],
  ],
  ['a schedule does not return for later work', 2000, (at) => at > 300 && copy, atFivePast, ['300 SCHEDULE']],

  ['a delivery starts no run with an interval of 0', 100, () => delivered, { intervalMs: 0 }, []],
  ['a delivery starts no run during a pause', 100, () => delivered, withPolicy({ paused: true }), []],
  ['a delivery waits for the schedule', 400, () => delivered, atFivePast, ['300 SCHEDULE']],

  ['quiet hours hold work back', 610, () => copy, quietForTenMinutes, ['600 CHANGE']],
  ['a pause holds everything back', 2000, () => copy, withPolicy({ paused: true }), []],
])('%s', (_name, ...row) => {
  const [seconds, findWork, conditions, expected] = row;
  expect(listRuns(seconds, findWork, conditions)).toEqual(expected);
});

describe('planned work', () => {
  test.each<[string, Partial<TrackedWork>, Partial<StartConditions>, object[]]>([
    ['is in its quiet minute', {}, {}, [{ startsAt: 60_000 }]],
    [
      'waits for a long run',
      {},
      { unfinishedRuns: [{ ...runningRun, startedAt: -9e6 }] },
      [{ startsAt: 60_000 }],
    ],
    ['has started its first run', { starts: 1, startedAt: 60_000 }, running, [{ startsAt: 60_000 }]],
    ['has turned out to need a copy', { isUpdate: true, starts: 2 }, {}, [{ startsAt: 0 }]],
    ['waits for a schedule', {}, atFivePast, [{ startsAt: 300_000, isDeferred: true }]],
    ['waits for quiet hours to end', {}, quietForTenMinutes, [{ startsAt: 600_000, isDeferred: true }]],
    ['was cancelled', {}, { cancellations: [{ at: 0 }] }, [{ startsAt: 1_800_000, isDeferred: true }]],
    [
      'was not in the cancelled run',
      {},
      { cancellations: [{ at: 0, vmids: new Set([1]) }] },
      [{ startsAt: 60_000 }],
    ],
    [
      'was in the first of two cancelled runs',
      {},
      {
        cancellations: [
          { at: 0, vmids: new Set([9000]) },
          { at: 500, vmids: new Set([1]) },
        ],
      },
      [{ startsAt: 1_800_000, isDeferred: true }],
    ],
    [
      'waits for the plan of the scheduled run',
      {},
      { ...atFivePast, unfinishedRuns: [{ ...runningRun, isScheduled: true, isPlanned: false }] },
      [{ startsAt: 60_000, isDeferred: true }],
    ],
    [
      'becomes ready during quiet hours',
      {},
      withPolicy({ quietHours: [{ from: '00:01', to: '00:10', days: [0, 1, 2, 3, 4, 5, 6] }] }),
      [{ startsAt: 600_000, isDeferred: true }],
    ],
    ['keeps coming back', { starts: 2 }, {}, []],
    ['has failed', { retryAt: 300_000 }, {}, []],
    ['is blocked', { isPossible: false }, {}, []],
    ['is paused', {}, withPolicy({ paused: true }), []],
    ['has no timer', {}, { intervalMs: 0 }, []],
  ])('that %s', (_name, change, conditions, expected) => {
    const tracked = trackWork([], [copy], 0).map((work) => ({ ...work, ...change }));
    const { planned } = decideRunStart(tracked, { ...idle, ...conditions, now: 1000 });
    expect(planned).toEqual(expected.map((start) => ({ ...copy.target, ...start })));
  });
});

test('a clock that was set back holds no work for longer than a minute', () => {
  const tracked = trackWork(trackWork([], [copy], 86_400_000), [copy], 0);
  expect(decideRunStart(tracked, { ...idle, now: 0 }).changesAt).toBe(60_000);
});

test('edits that are noticed only after each quiet minute are still one series', () => {
  let tracked: TrackedWork[] = [];
  for (let now = 0; now <= 1_820_000; now += 70_000)
    tracked = trackWork(tracked, [{ ...copy, fingerprint: `${now}` }], now);
  expect(postponeWork(tracked, { ...idle, now: 1_820_000 })).toMatchObject([{ isPostponed: false }]);
});

test.each<[string, Partial<TrackedWork>, Partial<StartConditions>, number]>([
  ['the quiet minute', {}, {}, 60_000],
  ['a cancellation', {}, { cancellations: [{ at: 0 }] }, 1_800_000],
  ['the retry backoff', { retryAt: 300_000 }, {}, 300_000],
])('after %s, a copy starts a run at the moment when runs stop leaving it out', (_name, ...row) => {
  const [change, overrides, readyAt] = row;
  const tracked = trackWork([], [{ ...copy, ...change }], 0);
  for (const now of [readyAt - 1, readyAt]) {
    const conditions = { ...idle, ...overrides, now };
    expect(decideRunStart(tracked, conditions).ready).toHaveLength(now < readyAt ? 0 : 1);
    expect(postponeWork(tracked, conditions)).toMatchObject([{ isPostponed: now < readyAt }]);
  }
});

describe('upcoming work', () => {
  test("plans work that waits for another cluster's first scan", () => {
    const tracked = trackWork([], [copy], 0);
    const conditions = { ...idle, hasUnscannedCluster: true, now: 90_000 };
    const { dueWork } = describeUpcomingWork(tracked, decideRunStart(tracked, conditions), conditions);
    expect(dueWork).toEqual([{ ...copy.target, startsAt: 60_000 }]);
  });

  test.each<[string, Partial<StartConditions>, string | undefined]>([
    ['by default', {}, 'IMMINENT'],
    ['with a schedule', atFivePast, 'DEFERRED'],
    ['in quiet hours', quietForTenMinutes, 'DEFERRED'],
    ['during a pause', withPolicy({ paused: true }), undefined],
    ['with an interval of 0', { intervalMs: 0 }, undefined],
  ])('says how new work is treated %s', (_case, overrides, expected) => {
    expect(describeUpcomingWork([], { planned: [] }, { ...idle, ...overrides, now: 0 }).newWork).toBe(
      expected,
    );
  });

  test('makes an exception for work that keeps coming back', () => {
    const conditions = { ...idle, now: 0 };
    const tracked = trackWork([], [copy], 0).map((work) => ({ ...work, starts: 2 }));
    const { dueWork } = describeUpcomingWork(tracked, decideRunStart(tracked, conditions), conditions);
    expect(dueWork).toEqual([{ ...copy.target, isUnplanned: true }]);
  });

  test('defers work that three runs have not ended', () => {
    const conditions = { ...idle, now: 0 };
    const tracked = trackWork([], [copy], 0).map((work) => ({ ...work, starts: 3 }));
    const { dueWork } = describeUpcomingWork(tracked, decideRunStart(tracked, conditions), conditions);
    expect(dueWork).toEqual([{ ...copy.target, isUnplanned: true, isDeferred: true }]);
  });
});
