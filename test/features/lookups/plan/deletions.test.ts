import { expect, test } from 'vitest';
import { isDeleting } from '../../../../src/features/lookups/plan/deletions.ts';
import { template } from './templates.ts';

type Step = Parameters<typeof isDeleting>[0];

const rollback: Step = {
  clusterId: 'lab',
  vmid: 101,
  sourceVmid: 100,
  kind: 'REPLICA',
  phase: 'ROLLING_BACK',
};
const removal: Step = { ...rollback, sourceVmid: 101, kind: 'REMOVE', phase: 'REMOVING' };

test.each<[string, boolean, Step]>([
  ['its removal', true, removal],
  ['a removal in another cluster', false, { ...removal, clusterId: 'edge' }],
  ['the removal of another VMID', false, { ...removal, vmid: 102 }],
  ['a cancelled removal', false, { ...rollback, kind: 'REMOVE' }],
  ['the rollback of a replica', true, rollback],
  ['the rollback of a base', true, { ...rollback, kind: 'CLASS_BASE' }],
  ["the rollback of another original's copy", false, { ...rollback, sourceVmid: 200 }],
  ['a finished copy', false, { ...rollback, phase: 'DONE' }],
])('a template is withdrawn by %s: %s', (_title, expected, step) => {
  expect(isDeleting(step, template(101, { sourceVmid: 100 }))).toBe(expected);
});
