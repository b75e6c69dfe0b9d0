import { expect, test } from 'vitest';
import { removesOnlyUnusedDisks } from '../../../src/proxmox/tasks/unused-disks.ts';

test.each([
  'update VM 100: -delete unused0\n  Logical volume "base-100-disk-0" successfully removed.\nTASK OK',
  'trying to acquire lock...\n OK\nupdate VM 100: -delete unused0',
  'update VM 100: -delete unused0,unused12 -force 1',
])('%j only removes unused disks', (log) => {
  expect(removesOnlyUnusedDisks(log.split('\n'))).toBe(true);
});

test.each([
  '',
  'unable to open file - No such file or directory',
  'update VM 100: -cores 2',
  'update VM 100: -delete unused0,scsi0',
  'update VM 100: -delete unused0 -scsi0 data:0,import-from=local:import/a.qcow2',
  'update VM 100: -delete unused0\n -scsi0 data:0,import-from=local:import/a.qcow2',
  'update VM 100: -description \nupdate VM 100: -delete unused0',
])('%j proves nothing', (log) => {
  expect(removesOnlyUnusedDisks(log.split('\n'))).toBe(false);
});
