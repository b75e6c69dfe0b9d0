import { expect, test } from 'vitest';
import { createIso, type IsoFile } from '../../../../src/features/builds/seed/iso.ts';

const file = (name: string, bytes = 1): IsoFile => ({ name, content: new Uint8Array(bytes).fill(1) });
const longNames = (count: number): IsoFile[] =>
  Array.from({ length: count }, (_, index) => file(String(index).padStart(30, 'a')));

test('the same input gives the same bytes', () => {
  const create = (): Buffer => Buffer.from(createIso('cidata', [file('a'), file('b')]));
  expect(create().equals(create())).toBe(true);
});

test('both volume descriptors have the label and the size of the image', () => {
  const image = Buffer.from(createIso('cidata', [file('a', 2049)]));
  const primary = image.subarray(16 * 2048);
  const joliet = image.subarray(17 * 2048);

  expect(primary.toString('ascii', 40, 72)).toBe('cidata'.padEnd(32));
  expect(new TextDecoder('utf-16be').decode(joliet.subarray(40, 72))).toBe('cidata'.padEnd(16));
  for (const descriptor of [primary, joliet]) {
    expect(descriptor.readUInt32LE(80) * 2048).toBe(image.length);
    expect(descriptor.readUInt32BE(84) * 2048).toBe(image.length);
  }
});

test.for(['', 'User-Data', 'a/b', 'a'.repeat(31)])('rejects the file name %j', (name) => {
  expect(() => createIso('cidata', [file(name)])).toThrow(RangeError);
});

test('rejects a repeated file name', () => {
  expect(() => createIso('cidata', [file('a'), file('a')])).toThrow(RangeError);
});

test('accepts 20 files with the longest names and rejects a directory that exceeds its sector', () => {
  expect(() => createIso('cidata', longNames(20))).not.toThrow();
  expect(() => createIso('cidata', longNames(22))).toThrow(RangeError);
});
