import { expect, test } from 'vitest';
import { isOneCopyEnough } from '../../../../src/cli/commands/init/storage.ts';
import type { NodeReach } from '../../../../src/features/builds/plan/reach.ts';
import { storage } from '../../../features/replication/plan/support/observed.ts';

test.each<[string, Omit<NodeReach, 'node'>, boolean]>([
  ['clones from the shared storage', { storage: 'nas' }, true],
  ['needs a replica', { storage: 'local-lvm' }, false],
  ['cannot clone to its own storage', { reason: { code: 'SHARED_STORAGE', message: '' } }, false],
])('if the other node %s, the setup promises one copy accordingly', (_title, other, expected) => {
  const reach = [
    { node: 'pve1', storage: 'nas' },
    { node: 'pve2', ...other },
  ];
  expect(isOneCopyEnough({ disks: storage('pve1/nas', { shared: true }), reach })).toBe(expected);
});
