import { expect, test } from 'vitest';
import { listStandIns } from '../../../../src/features/removals/plan/last-copies.ts';
import { formatRemoveOptions } from '../../../../src/guests/removal/remove-state.ts';
import { templateRow } from '../../../inventory/support/template-row.ts';

const availability = { quorate: true, nodes: [{ name: 'pve1', state: 'ONLINE' }], storages: [] } as const;
const orphan = {
  node: 'pve1',
  state: 'ORPHANED',
  isReplica: true,
  buildId: 'a',
  sourceGeneration: 'a',
} as const;
const templates = [1, 2, 3].map((vmid) => templateRow({ ...orphan, vmid }));

function removal(vmid: number, { hasStarted = false, keepsLastCopy = true } = {}) {
  return { vmid, upid: hasStarted ? 'UPID' : null, parameters: formatRemoveOptions({ keepsLastCopy }) };
}

test.each<[string, ReturnType<typeof removal>[], number[]]>([
  ['no other removal', [], [1, 3]],
  ['a removal that will check for itself', [removal(1)], [3, 1]],
  ['a removal that has started', [removal(1, { hasStarted: true })], [3]],
  ['a removal that will not check', [removal(1, { keepsLastCopy: false })], [3]],
  ['an unchecked removal that has started', [removal(1, { hasStarted: true, keepsLastCopy: false })], [3]],
  ['removals of all copies, of which the first stays', [removal(1), removal(3)], [1]],
  ['a started removal and one that relies on this copy', [removal(1, { hasStarted: true }), removal(3)], []],
  ['a second removal of the same copy', [removal(2, { keepsLastCopy: false })], [1, 3]],
])('the stand-ins for the second of three copies with %s', (_name, others, expected) => {
  const standIns = listStandIns(2, { templates, availability, removals: [removal(2), ...others] });
  expect(standIns.map(({ vmid }) => vmid)).toEqual(expected);
});

test('nothing stands in for a replica that no scan has recorded', () => {
  expect(listStandIns(4, { templates, availability, removals: [removal(4)] })).toEqual([]);
});
