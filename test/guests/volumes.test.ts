import { expect, test } from 'vitest';
import { addAdvice, addVolumeAdvice, wasCreatedBy } from '../../src/guests/volumes.ts';

const volume = { node: 'pve1', volume: 'data:100/vm-100-disk-0.qcow2' };

test("cleanup instructions are appended to a step's existing advice without creating duplicates", () => {
  const noted = addVolumeAdvice({ advice: undefined }, [volume]);
  expect(noted.advice).toContain('run "pvesm free data:100/vm-100-disk-0.qcow2" on pve1');
  const later = addAdvice(noted.advice, 'The clone failed: disk image already exists.');
  expect(later).toBe(`${noted.advice} The clone failed: disk image already exists.`);
  expect(addVolumeAdvice({ advice: later }, [volume]).advice).toBe(later);
  expect(addVolumeAdvice({ advice: later }, [])).toEqual({ advice: later });
});

test.each([
  ['a volume that the log names', {}, true],
  ['a file that the log names', { volume: 'local:100/vm-100-disk-1.raw' }, true],
  ['a volume that the log does not name', { volume: 'thin:vm-100-disk-2' }, false],
  ['its namesake on the source node', { node: 'pve1' }, false],
  ['its namesake on shared storage', { shared: true }, false],
  ['its older namesake', { ctime: 999 }, false],
  ['its namesake of unknown age', { ctime: undefined }, false],
])('whether a task created %s', (_, change, expected) => {
  const log = [
    '2026-12-27 09:50:12   Logical volume "vm-100-disk-0" created.',
    "Formatting '/var/lib/vz/images/100/vm-100-disk-1.raw', fmt=raw size=1024",
  ];
  const volume = { node: 'pve2', volume: 'thin:vm-100-disk-0', shared: false, ctime: 1000, ...change };
  expect(wasCreatedBy(volume, { target: 'pve2', startTime: 1000, log })).toBe(expected);
});
