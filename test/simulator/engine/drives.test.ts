import { expect, test } from 'vitest';
import { formatDrive, parseDrive } from '../../../src/simulator/engine/drives.ts';

test.each([
  ['file=local-lvm:cloudinit,', 'local-lvm:cloudinit'],
  ['local-lvm:vm-100-disk-0,,size=1G', 'local-lvm:vm-100-disk-0,size=1G'],
  [',none,media=cdrom', 'none,media=cdrom'],
])('the empty parts of %s are skipped', (text, stored) => {
  expect(formatDrive(parseDrive('scsi1', text))).toBe(stored);
});
