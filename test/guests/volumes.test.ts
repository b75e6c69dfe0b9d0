import { expect, test } from 'vitest';
import { addAdvice, addVolumeAdvice } from '../../src/guests/volumes.ts';

const volume = { node: 'pve1', volume: 'data:100/vm-100-disk-0.qcow2' };

test("cleanup instructions are appended to a step's existing advice without creating duplicates", () => {
  const noted = addVolumeAdvice({ advice: undefined }, [volume]);
  expect(noted.advice).toContain('run "pvesm free data:100/vm-100-disk-0.qcow2" on pve1');
  const later = addAdvice(noted.advice, 'The clone failed: disk image already exists.');
  expect(later).toBe(`${noted.advice} The clone failed: disk image already exists.`);
  expect(addVolumeAdvice({ advice: later }, [volume]).advice).toBe(later);
  expect(addVolumeAdvice({ advice: later }, [])).toEqual({ advice: later });
});
