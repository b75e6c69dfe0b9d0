import { expect, test } from 'vitest';
import { groupProblems } from '../../../../src/dashboard/pages/overview/coverage.ts';

const offline = 'the node lab3 is offline';

test('the overview page groups replication problems by cause and lists the most severe first', () => {
  const original = (name: string, vmid: number, broken: boolean) => ({
    name,
    vmid,
    clusterId: 'lab',
    placements: [
      { node: 'lab1', status: 'PRESENT' as const, reason: null },
      { node: 'lab2', status: broken ? ('FAILED' as const) : ('IN_PROGRESS' as const), reason: 'disk full' },
      { node: 'lab3', status: 'BLOCKED' as const, reason: offline },
    ],
  });
  const problems = groupProblems([original('debian', 9000, false), original('alma', 9001, true)]);
  expect(
    problems.map(({ status, reason, placements }) => [status, reason, placements.map(({ name }) => name)]),
  ).toEqual([
    ['FAILED', 'disk full', ['alma']],
    ['BLOCKED', offline, ['debian', 'alma']],
  ]);
});
