import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { formatBytes, formatSeconds, formatTransfer } from '../../../src/cli/output/format.ts';

it.each([
  [0, '0 B'],
  [1023, '1023 B'],
  [1024, '1.0 KiB'],
  [1536n * 1024n ** 2n, '1.5 GiB'],
  [123 * 1024 ** 2, '123 MiB'],
  [4n * 1024n ** 4n, '4.0 TiB'],
])('formatBytes formats %s bytes as %s', (bytes, text) => {
  expect(formatBytes(bytes)).toBe(text);
});

it.each([
  [0, '0s'],
  [59.4, '59s'],
  [65, '1m 5s'],
  [3600, '1h'],
  [7805, '2h 10m'],
])('formatSeconds formats %d seconds as %s', (seconds, text) => {
  expect(formatSeconds(seconds)).toBe(text);
});

it('formatTransfer shows the progress, transfer rate and remaining time when known', () => {
  const mebibyte = 1024n ** 2n;
  const half = { done: 50n * mebibyte, total: 100n * mebibyte };
  expect(formatTransfer({ ...half, bytesPerSecond: 5 * 1024 ** 2 })).toBe(
    '50.0 of 100 MiB, 5.0 MiB/s, 10s left',
  );
  expect(formatTransfer(half)).toBe('50.0 of 100 MiB');
  expect(formatTransfer({ done: 5n * 1024n, total: half.total })).toBe('5.0 KiB of 100 MiB');
  expect(formatTransfer({ done: 0n, total: 0n })).toBe('');
});

it('formatBytes never returns more than 12 characters', async () => {
  await fc.assert(
    fc.property(fc.bigInt({ min: 0n, max: 1024n ** 6n - 1n }), (bytes) => {
      expect(formatBytes(bytes)).toMatch(/^[\d.]{1,6} ([KMGTPE]i)?B$/);
    }),
  );
});
