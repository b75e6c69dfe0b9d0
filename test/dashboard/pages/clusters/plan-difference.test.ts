import { expect, it } from 'vitest';
import { comparePlans } from '../../../../src/dashboard/pages/clusters/plan-difference.ts';
import type { Plan } from '../../../../src/dashboard/pages/clusters/policy-form.ts';

type Line = Plan['lines'][number];

function line(targetNode: string, state: Line['state'], way: string | null = null): Line {
  const source = { sourceVmid: 9000, sourceName: 'debian-12' };
  return { ...source, targetNode, state, way, bytes: 1, reason: null, warnings: [] };
}

function plan(lines: Line[], remove: Plan['remove'] = []): Plan {
  return { clusterId: 'lab', errorMessage: null, remarks: [], lines, remove, keep: [] };
}

it('tells what another policy makes of places and removals', () => {
  const [one, two] = [1, 2].map((vmid) => ({
    vmid,
    name: `replica-${vmid}`,
    node: 'b',
    why: 'REPLACED' as const,
  }));
  const before = plan(
    [line('a', 'PRESENT'), line('b', 'WANTED', 'LOCAL'), line('c', 'WANTED')],
    one && [one],
  );
  const after = plan([line('a', 'NOT_WANTED'), line('b', 'WANTED'), line('c', 'WANTED')], two && [two]);
  const { places, removed, spared } = comparePlans(before, after);
  expect(places.map((place) => [place.line.targetNode, place.before, place.after])).toEqual([
    ['a', 'PRESENT', 'NOT_WANTED'],
    ['b', 'COPIED', 'WANTED'],
  ]);
  expect(removed).toEqual([two]);
  expect(spared).toEqual([one]);
  expect(comparePlans(after, after)).toEqual({ places: [], removed: [], spared: [] });
});
