import { expect, test } from 'vitest';
import { isUnfinished } from '../../../src/inventory/scan/unfinished.ts';
import { parseDisks } from '../../../src/proxmox/guests/disks.ts';

const storages = [{ name: 'thin', type: 'lvmthin' }];
const base = parseDisks({ scsi0: 'thin:base-100-disk-0' });
const plain = parseDisks({ scsi0: 'thin:vm-100-disk-0' });
const description = 'template-hub-build: token=a vmid=100';

test.each([
  ['a half-converted copy', 'web-incomplete-100', { disks: plain }, true],
  ['a converted copy that awaits its name', 'web-incomplete-100', { disks: base }, false],
  ['a converted build that is not signed', 'web-incomplete-100', { disks: base, description }, true],
  ["a user's template with a similar name", 'web-incomplete-2', { disks: plain }, false],
  ["a user's template with a plain disk", 'web', { disks: plain }, false],
])('%s (%s)', (...[_title, name, details, expected]) => {
  expect(isUnfinished({ vmid: 100, name }, { description: '', ...details }, storages)).toBe(expected);
});
