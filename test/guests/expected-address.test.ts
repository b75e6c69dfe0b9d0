import { expect, test } from 'vitest';
import { getOwnGuestLookup, getSourceLookup } from '../../src/guests/expected-address.ts';
import type { StepRow } from '../../src/jobs/index.ts';
import { buildStep } from '../features/replication/support/rows.ts';

const copy = { vmid: 100, cloneSourceVmid: 101, cloneSourceNode: 'source', targetNode: 'target' };

test.each<[Partial<StepRow>, string]>([
  [{ phase: 'CLONING' }, 'source'],
  [{ phase: 'CLONING', cloneSourceNode: null }, 'target'],
  [{ phase: 'PREPARING' }, 'source'],
  [{ phase: 'MIGRATING' }, 'source'],
  [{ phase: 'MIGRATING', upid: 'task' }, 'target'],
  [{ phase: 'CONVERTING' }, 'target'],
  [{ phase: 'REMOVING' }, 'target'],
])('a step with %j expects its guest on the %s node', (columns, node) => {
  expect(getOwnGuestLookup(buildStep({ ...copy, ...columns }))).toEqual({ kind: 'qemu', node, vmid: 100 });
});

test('a direct clone is expected on the target node', () => {
  const step = buildStep({ ...copy, phase: 'CLONING', guestKind: 'LXC' }, { cloneTarget: true });
  expect(getOwnGuestLookup(step)).toEqual({ kind: 'lxc', node: 'target', vmid: 100 });
});

test.each<Partial<StepRow>>([{ phase: 'ROLLING_BACK' }, { phase: 'REMOVING', targetNode: '' }])(
  'a step with %j expects no node',
  (columns) => {
    expect(getOwnGuestLookup(buildStep({ ...copy, ...columns }))).toBe(100);
  },
);

test('the source is the chosen copy, or else the original', () => {
  expect(getSourceLookup(buildStep(copy))).toMatchObject({ node: 'source', vmid: 101 });
  expect(getSourceLookup(buildStep())).toMatchObject({ node: 'pve1', vmid: 9000 });
});
