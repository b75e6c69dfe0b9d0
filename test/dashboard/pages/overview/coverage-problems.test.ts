import { expect, test } from 'vitest';
import { groupProblems } from '../../../../src/dashboard/pages/overview/coverage.ts';

const offline = 'the node lab3 is offline';

test('places that lack something for one reason are one trouble, the worst first', () => {
  const original = (name: string, vmid: number, broken: boolean) => ({
    name,
    vmid,
    clusterId: 'lab',
    placements: [
      { node: 'lab1', status: 'PRESENT' as const, reason: null },
      { node: 'lab2', status: broken ? ('FAILED' as const) : ('BEING_MADE' as const), reason: 'disk full' },
      { node: 'lab3', status: 'NOT_POSSIBLE' as const, reason: offline },
    ],
  });
  const troubles = groupProblems([original('debian', 9000, false), original('alma', 9001, true)]);
  expect(
    troubles.map(({ status, reason, places }) => [status, reason, places.map(({ name }) => name)]),
  ).toEqual([
    ['FAILED', 'disk full', ['alma']],
    ['NOT_POSSIBLE', offline, ['debian', 'alma']],
  ]);
});
