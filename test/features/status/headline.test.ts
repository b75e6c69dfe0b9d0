import { expect, test } from 'vitest';
import { createProblem, type Problem } from '../../../src/domain/problem.ts';
import { computeHeadline, type HeadlineFacts } from '../../../src/features/status/headline.ts';
import { evaluate, original, replica, type World } from '../placements/world.ts';

const now = 1_000_000;
const synced = [original(1), replica(1, 2), replica(1, 3)];
const copying: World = {
  templates: [original(1), replica(1, 3)],
  step: { sourceVmid: 100, targetNode: 'pve2', phase: 'CLONING' },
};

const run: HeadlineFacts['runs'][number] = {
  clusterId: 'lab',
  status: 'RUNNING',
  outcome: null,
  startedAt: new Date(now - 10_000),
  progressAt: new Date(now),
  stepsDone: 0,
  stepsTotal: 1,
  bytesDone: 100n,
  bytesTotal: 400n,
  bytesPerSecond: 10,
  overlapBytes: 0n,
  wait: null,
};

function problem(change: Partial<Problem>): Problem {
  const details = {
    kind: 'BLOCKED',
    code: 'UNEXPECTED',
    subject: 'test',
    title: 'Title',
    summary: '',
  } as const;
  return { ...createProblem({ clusterId: 'lab' }, details), ...change };
}

function compute(world: World, facts: Partial<HeadlineFacts> = {}) {
  return computeHeadline({ problems: [], clusters: [evaluate(world).cluster], runs: [], now, ...facts });
}

test('the worst open problem comes before a copy in progress', () => {
  const problems = [
    problem({ severity: 'ERROR', acknowledged: true }),
    problem({ title: 'Open', nodes: ['pve2'] }),
    problem({ severity: 'INFO' }),
  ];
  expect(compute(copying, { problems, runs: [run] })).toEqual({ state: 'WARNING', text: 'Open (pve2)' });
});

test('the inventory is incomplete during the first scan of another cluster', () => {
  const problems = [problem({ clusterId: 'edge', code: 'NEVER_SCANNED', severity: 'INFO' })];
  expect(compute({ templates: synced }, { problems }).state).toBe('INFO');
});

test('a problem names its cluster if there are several', () => {
  const { cluster } = evaluate({ templates: synced });
  const problems = [problem({ nodes: ['a', 'b', 'c', 'd'] })];
  const headline = computeHeadline({
    problems,
    clusters: [cluster, { ...cluster, id: 'edge' }],
    runs: [],
    now,
  });
  expect(headline.text).toBe('Title (4 nodes in lab)');
});

test('a copy in progress has the progress and the remaining time of its run', () => {
  const dueWork = [{ vmid: 200, node: 'pve3', startsAt: now + 60_000 }];
  const templates = [...copying.templates, original(2)];
  expect(compute({ ...copying, templates, dueWork }, { runs: [run] })).toEqual({
    state: 'COPYING',
    text: 'Copying deb-1 to pve2',
    percent: 25,
    estimatedEndAt: now + 30_000,
  });
});

test.each(['PAUSED', 'QUIET_HOURS', 'NO_SERVER'] as const)(
  'a run that waits with %s is not copying',
  (reason) => {
    expect(compute(copying, { runs: [{ ...run, wait: { reason } }] }).state).toBe('PLANNED');
  },
);

test('a transfer does not name the cluster that it goes to', () => {
  const step = { sourceVmid: 100, targetNode: 'pve1', phase: 'CLONING', remoteClusterId: 'secret' } as const;
  expect(compute({ templates: synced, step }, { runs: [run] }).text).toBe('Copying deb-1 to linked clusters');
});

test.each<[string, World, Problem[]]>([
  ['No templates found yet', { templates: [] }, []],
  ['1 template on 3 nodes', { templates: synced }, [problem({ acknowledged: true })]],
  ['1 template on 2 nodes; pve3 is off', { templates: synced, nodes: { pve3: 'OFFLINE' } }, []],
  [
    '1 template on 3 nodes; the state of pve3 is unknown',
    { templates: synced, nodes: { pve3: 'UNKNOWN' } },
    [],
  ],
  ['1 template on 3 nodes; deb-1 cannot be cloned on pve2, pve3', { templates: [original(1)] }, []],
  [
    '1 template on 3 nodes; this may be out of date',
    { templates: synced },
    [problem({ code: 'SCAN_OVERDUE', acknowledged: true })],
  ],
])('"%s" claims no success', (text, world, problems) => {
  expect(compute(world, { problems })).toEqual({ state: 'INFO', text });
});

test('a note does not keep a complete inventory from being OK', () => {
  expect(compute({ templates: synced }, { problems: [problem({ severity: 'INFO' })] }).state).toBe('OK');
});

test("the headline is not OK while a transfer waits for its link's schedule", () => {
  const problems = [
    problem({ severity: 'INFO', code: 'TRANSFER_SCHEDULED', kind: 'PENDING', subject: 'link' }),
  ];
  expect(compute({ templates: synced }, { problems }).state).toBe('INFO');
});
