import { expect, it } from 'vitest';
import { comparePlans } from '../../../../src/dashboard/pages/policy/plan-difference.ts';
import type { Plan } from '../../../../src/dashboard/pages/policy/policy-form.ts';

type Line = Plan['lines'][number];

function line(targetNode: string, state: Line['state'], method: string | null = null): Line {
  const source = { sourceVmid: 9000, sourceName: 'debian-12' };
  return {
    ...source,
    targetNode,
    state,
    method,
    reasonCode: null,
    bytes: 1,
    spaceBytes: null,
    trafficBytes: null,
    reason: null,
  };
}

function plan(lines: Line[]): Plan {
  return { clusterId: 'lab', errorMessage: null, lines, remove: [], keep: [] };
}

it('comparePlans reports the placements that differ between two plans', () => {
  const before = plan([line('a', 'PRESENT'), line('b', 'WAITING', 'LOCAL'), line('c', 'WAITING')]);
  const after = plan([line('a', 'EXCLUDED'), line('b', 'WAITING'), line('c', 'WAITING')]);
  expect(
    comparePlans(before, after).map((placement) => [
      placement.line.targetNode,
      placement.before,
      placement.after,
    ]),
  ).toEqual([
    ['a', 'PRESENT', 'EXCLUDED'],
    ['b', 'COPIED', 'WAITING'],
  ]);
  expect(comparePlans(after, after)).toEqual([]);
});
