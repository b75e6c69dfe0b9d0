import { expect, test } from 'vitest';
import { mayHoldLock } from '../../../src/proxmox/tasks/locks.ts';

test.each([
  ['vzdump', undefined, 'backup', true],
  ['vzdump', undefined, 'snapshot', true],
  ['vzdump', undefined, 'migrate', false],
  ['aptupdate', undefined, 'backup', false],
  ['vzdump', '100', 'backup', true],
  ['vzdump', '101', 'backup', false],
  ['vncproxy', '100', 'backup', false],
  ['qmclone', '9000', 'clone', true],
  ['vzclone', '9000', 'create', true],
  ['qmclone', '9001', 'clone', false],
  ['qmclone', '9000', 'backup', false],
  ['vzdump', '9000', 'clone', false],
])('whether the task %s of %s may hold the %s lock of a clone', (type, id, lock, expected) => {
  expect(mayHoldLock({ type, id }, { vmid: 100, lock, source: 9000 })).toBe(expected);
});
