import { expect, test } from 'vitest';
import { partitionPlannedRemovals, type GuestToRemove } from '../../../src/features/replication/removals.ts';
import {
  hidden,
  openStepLab,
  protectedGuest,
  running,
  unchanged,
  unmarked,
  vmid,
  withConfig,
  withLinkedClone,
  withMarker,
  type Change,
} from '../../guests/support/step-lab.ts';
import { drive } from '../../support/manual-clock.ts';

const original = { name: 'other', generation: '', family: 'template', version: '1' };

test.each<[string, string[], Change, Partial<GuestToRemove>?]>([
  ['a replica', ['removed'], unchanged],
  ['a deleted guest', [], unchanged, { vmid: 101 }],
  ['an unreadable guest', ['FORBIDDEN'], hidden],
  ['an unmarked template', ['NOT_MANAGED'], unmarked],
  ['a replica of another source', ['NOT_MANAGED'], withMarker({ source: 9001 })],
  ['a replica that is now a VM', ['NOT_MANAGED'], withConfig({ template: null })],
  ['an original that was replaced', ['NOT_MANAGED'], unchanged, { original }],
  ['a protected replica', ['PROTECTED'], protectedGuest],
  ['a running replica', ['RUNNING'], running],
  ['a replica with a linked clone', ['HAS_LINKED_CLONES'], withLinkedClone],
  [
    'an unreachable replica',
    ['NODE_UNREACHABLE'],
    (lab) => lab.inject({ kind: 'node-unreachable', node: 'pve2' }),
  ],
  [
    'a replica whose check fails',
    ['CHECK_FAILED'],
    (lab) => lab.inject({ kind: 'refuse', status: 500, reason: 'broken', path: 'tasks' }),
  ],
])('the planned removal of %s results in %j', async (...[_name, expected, change, candidate]) => {
  const lab = await openStepLab();
  await change(lab);
  const { remove, keep } = await drive(
    lab.clock,
    partitionPlannedRemovals(lab, [{ vmid, node: 'pve2', sourceVmid: 9000, ...candidate }]),
  );
  expect([...remove.map(() => 'removed'), ...keep.map(({ reason }) => reason.code)]).toEqual(expected);
});
