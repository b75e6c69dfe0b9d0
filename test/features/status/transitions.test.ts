import { expect, test } from 'vitest';
import type { ProblemCode } from '../../../src/domain/problem-codes.ts';
import { createProblem, type Problem } from '../../../src/domain/problem.ts';
import {
  createRecord,
  decideTransition,
  isAcknowledged,
  isConsequence,
  type Transition,
  type ClusterActivity,
} from '../../../src/features/status/transitions.ts';

const minute = 60_000;
const at = (severity: Problem['severity'], ...nodes: string[]) =>
  createProblem(
    { clusterId: 'lab', nodes },
    { kind: 'BLOCKED', code: 'NO_SPACE', subject: 'replicas', title: 'Full', summary: 'Full', severity },
  );
const [a, ab, error, info] = [at('WARNING', 'a'), at('WARNING', 'a', 'b'), at('ERROR', 'a'), at('INFO', 'a')];
const pending: Problem = { ...error, kind: 'PENDING' };
const gone = undefined;
const busy = { isBusy: true };

/** The minute of an observation, the listed problem, and the state of its cluster. */
type Observation = [
  number,
  Problem | undefined,
  Partial<ClusterActivity & Record<'isCovered' | 'isAvailability', boolean>>?,
];

function listEvents(observations: Observation[], initial?: ReturnType<typeof createRecord>): string[] {
  let record = initial;
  return observations.flatMap(([time, problem, uncertainty]) => {
    const now = time * minute;
    record ??= problem && createRecord(problem, new Date(now));
    if (!record) return [];
    const context = { now, isUnreachable: false, isBusy: false, offlineNodes: [], ...uncertainty };
    const next = decideTransition(record, problem, context);
    ({ record } = next);
    return next.event ? `${time} ${next.event.replace('PROBLEM_', '')}` : [];
  });
}

// prettier-ignore
test.each<[string, Observation[], string[]]>([
  ['lasts', [[0, a], [4, a], [5, a], [60, a], [61, gone], [62, gone]], ['5 OPENED', '61 RESOLVED']],
  ['clears quickly, twice', [[0, a], [4, gone], [5, a], [9, a], [10, gone]], []],
  ['needs no action', [[0, info], [60, info], [61, gone]], []],
  ['starts to need action', [[0, info], [60, a], [64, a], [65, a]], ['65 OPENED']],
  ['stops needing action', [[0, a], [5, a], [6, info], [7, info], [8, gone]], ['5 OPENED', '6 RESOLVED']],
  ['is retried before it is announced', [[0, a], [4, gone, busy], [6, gone, busy], [7, a]], ['7 OPENED']],
  ['spreads', [[0, a], [5, a], [6, ab], [11, ab], [20, ab]], ['5 OPENED', '11 OPENED']],
  ['waits for a run', [[0, pending], [35, pending], [60, pending]], ['60 OPENED']],
  ['gets blocked while it waits', [[0, pending], [10, error], [15, error]], ['15 OPENED']],
  ['outlasts its cause', [[0, a], [9, a, { isCovered: true }], [10, a], [15, a]], ['15 OPENED']],
  ['spreads briefly', [[0, a], [5, a], [6, ab], [7, a], [20, a]], ['5 OPENED']],
  ['ends while one of its nodes is offline', [[0, ab], [5, ab], [6, gone, { offlineNodes: ['b'] }]], ['5 OPENED', '6 RESOLVED']],
  ['is retried on one node', [[0, ab], [5, ab], [6, a, busy], [7, ab], [20, ab]], ['5 OPENED']],
])('a problem that %s', (_, observations, events) => {
  expect(listEvents(observations)).toEqual(events);
});

test.each([busy, { isUnreachable: true }, { offlineNodes: ['a'] }])(
  'a problem that disappears during %o is not resolved',
  (uncertainty) => {
    const announced = { ...createRecord(a, new Date(0)), announced: true };
    // prettier-ignore
    expect(listEvents([[1, gone, uncertainty], [20, a], [30, a], [31, gone]], announced)).toEqual(['31 RESOLVED']);
  },
);

const acknowledged = {
  ...createRecord(a, new Date(0)),
  acknowledged: true,
  acknowledgedUntil: new Date(60 * minute),
};

// prettier-ignore
test.each<[string, Observation[], string[]]>([
  ['stays the same', [[0, a], [59, a], [59.5, gone]], []],
  ['becomes more severe', [[1, error], [6, error], [20, error]], ['6 OPENED']],
  ['spreads', [[1, ab], [6, ab], [20, ab]], ['6 OPENED']],
  ['outlasts the date', [[60, a], [65, a], [90, a]], ['65 OPENED']],
  ['recurs', [[1, gone], [2, a], [7, a], [8, info], [9, a], [20, a]], []],
  ['recurs more severely', [[1, gone], [2, error], [7, error]], ['7 OPENED']],
  ['recurs after the date', [[1, gone], [60, gone], [61, a], [66, a]], ['66 OPENED']],
  ['recurs and outlasts the date', [[1, gone], [2, a], [60, a], [65, a]], ['65 OPENED']],
])('an acknowledged problem that %s', (_, observations, events) => {
  expect(listEvents(observations, acknowledged)).toEqual(events);
});

test.each([
  [null, ['7 OPENED']],
  [acknowledged.acknowledgedUntil, []],
])(
  'only an acknowledgement with a date covers a node that had recovered (%s)',
  (acknowledgedUntil, events) => {
    const record = { ...acknowledged, nodes: 'a,b', acknowledgedUntil };
    // prettier-ignore
    expect(listEvents([[1, a], [2, ab], [7, ab]], record)).toEqual(events);
  },
);

const undated = { ...acknowledged, acknowledgedUntil: null, announced: true };
const availability = { isAvailability: true };

// prettier-ignore
test.each<[string, Observation[], string[]]>([
  ['returns within two hours', [[500, gone], [560, gone], [619, a], [900, a], [905, a]], ['500 RESOLVED']],
  ['returns soon, twice', [[1, gone], [100, a], [101, gone], [200, a], [205, a]], ['1 RESOLVED']],
  ['returns after two hours', [[1, gone], [100, gone], [121, gone], [122, a], [127, a]], ['1 RESOLVED', '127 OPENED']],
  ['returns after two hours that nobody watched', [[1, gone], [121, a], [126, a]], ['1 RESOLVED', '126 OPENED']],
  ['returns more severely', [[1, gone], [2, error], [7, error]], ['1 RESOLVED', '7 OPENED']],
  ['returns on more nodes', [[1, gone], [2, ab], [7, ab]], ['1 RESOLVED', '7 OPENED']],
  ['is an outage, and returns', [[1, gone, availability], [2, a, availability], [7, a, availability]], ['1 RESOLVED', '7 OPENED']],
])('a problem that is acknowledged without a date and %s', (_, observations, events) => {
  expect(listEvents(observations, undated)).toEqual(events);
});

test('the record of an acknowledgement without a date is deleted two hours after its problem', () => {
  const context = { now: 120 * minute, isUnreachable: false, isBusy: false, offlineNodes: [] };
  const cleared = { ...undated, announced: false, cleared: true };
  expect(decideTransition(cleared, gone, context)).toEqual({ record: undefined });
});

test('the record of a cleared problem is kept until the date, and a return counts as a new start', () => {
  const decide = (record: Transition['record'], time: number, problem?: Problem): Transition => {
    const context = { now: time * minute, isUnreachable: false, isBusy: false, offlineNodes: [] };
    return record ? decideTransition(record, problem, context) : { record };
  };
  const { record, event } = decide({ ...acknowledged, announced: true }, 1);
  expect(event).toBe('PROBLEM_RESOLVED');
  expect(decide(record, 59)).toEqual({ record });
  expect(decide(record, 30, a).record).toMatchObject({ acknowledged: true, since: new Date(30 * minute) });
  expect(decide(record, 60)).toEqual({ record: undefined });
});

test.each([
  [a, 59, true],
  [info, 59, true],
  [a, 60, false],
  [ab, 0, false],
  [error, 0, false],
])(
  'an acknowledgement covers only the same or a milder problem before its date (%#)',
  (problem, time, expected) => {
    expect(isAcknowledged(problem, acknowledged, time * minute)).toBe(expected);
  },
);

const outage: Problem = { ...a, subject: 'cluster', code: 'NODE_OFFLINE' };
const storage = { type: 'storage', storage: 'local-lvm', node: 'a' } as const;
const full: Problem = { ...error, subject: 'storage local-lvm', code: 'STORAGE_LOW', cause: storage };
const failed: Problem = { ...error, code: 'TASK_FAILED' };
const behind = (code: ProblemCode, cause?: Problem['cause']): Problem => ({
  ...a,
  subject: 'family debian',
  code: 'ALIAS_BEHIND',
  waitsFor: [{ node: 'a', code, cause }],
});
const sourceOn = (node: string): Problem => ({
  ...at('WARNING', 'c'),
  waitsFor: [{ node, code: 'NODE_OFFLINE' }],
});

// prettier-ignore
test.each<[string, boolean, Problem, Problem]>([
  ['its node is off', true, a, outage],
  ['its node is off on purpose', true, a, { ...outage, acknowledged: true }],
  ['one of its nodes is off', false, ab, outage],
  ['it is the outage', false, outage, outage],
  ['a node of that name is off in another cluster', false, a, { ...outage, clusterId: 'edge' }],
  ['it is a conflict on a node that is off', false, { ...a, kind: 'CONFLICT' }, outage],
  ['the node of its source is off', true, sourceOn('a'), outage],
  ['the node of its source is unknown', true, sourceOn('a'), { ...outage, code: 'NODE_UNKNOWN' }],
  ['an unrelated node is off', false, sourceOn('b'), outage],
  ['it waits for a full storage', true, behind('NO_SPACE', storage), full],
  ['it waits for another storage', false, behind('NO_SPACE', { ...storage, storage: 'tank' }), full],
  ['it waits for an acknowledged problem', false, behind('NO_SPACE', storage), { ...full, acknowledged: true }],
  ['it waits for a failed copy', true, behind('TASK_FAILED'), failed],
  ['it waits for a modified copy', true, behind('COPY_MODIFIED'), { ...a, subject: 'templates', code: 'MODIFIED' }],
  ['its node has an unrelated error', false, behind('NOT_IN_CLUSTER'), failed],
  ['it waits for nothing', false, a, error],
])('a problem is a consequence if %s: %s', (_, expected, problem, cause) => {
  expect(isConsequence(problem, [problem, cause])).toBe(expected);
});

test('the record of a failure keeps its summary, error and node for the announcement', () => {
  const failure = { summary: 'It failed.', proxmoxError: 'no space', failedNode: 'pve1' };
  expect(JSON.parse(createRecord({ ...error, ...failure }, new Date(0)).details)).toMatchObject(failure);
});
