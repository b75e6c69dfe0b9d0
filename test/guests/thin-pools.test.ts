import { expect, test } from 'vitest';
import {
  estimatePendingBytes,
  findPoolShortage,
  isReadingDue,
  listTargetStorages,
  type SentSample,
} from '../../src/guests/thin-pools.ts';
import { parseDisks } from '../../src/proxmox/guests/disks.ts';

const gib = 1024 ** 3;

/** Builds the usage of a pool with `size` GiB, given its free GiB and the used percentage of its metadata. */
function usage(free: number, metadata = 10, size = 100) {
  return { data: { size: size * gib, used: (size - free) * gib }, metadata: { size: 100, used: metadata } };
}

test.each([
  ['a full pool', usage(0), undefined, 'data'],
  ['an idle pool with less than 1% free', usage(0.9), undefined, 'data'],
  ['an idle pool with 2% free', usage(2), undefined, undefined],
  ['a large pool with less than 1% but more than 1 GiB free', usage(5, 10, 10_000), undefined, undefined],
  ['a pool that will be full in 10 seconds', usage(2), usage(3), 'data'],
  ['a pool that grows slowly', usage(2), usage(2.1), undefined],
  ['a pool that grows fast but has more than 5% free', usage(6), usage(20), undefined],
  ['full metadata', usage(50, 100), undefined, 'metadata'],
  ['metadata that will be full in 10 seconds', usage(50, 96), usage(50, 94), 'metadata'],
  ['unreadable metadata', { data: usage(50).data }, undefined, undefined],
])('the shortage of %s', (_, now, before, expected) => {
  expect(findPoolShortage(now, { earlier: before && { usage: before, ageMs: 5000 } })).toBe(expected);
});

const mib = 1024 ** 2;

const empty = { data: { size: 8000 * gib, used: 0 }, metadata: { size: 16 * gib, used: 0 } };
const withFree = (free: number) => ({ data: usage(free, 0, 8000).data });

test.each([
  ['an empty pool', empty, 29, [10], false],
  ['an empty pool after half a minute', empty, 30, [10], true],
  ['an empty pool after the clock was set back', empty, -1, [10], true],
  ['a pool that was never read', undefined, 0, [10], true],
  ['a pool with a copy of unknown size', empty, 0, [10, undefined], true],
  ['a pool with room for its copy', withFree(2000), 29, [600], false],
  ['a pool that two copies bring to its reserve', withFree(2000), 0, [600, 600], true],
  ['a pool near its reserve', withFree(900), 0, [1], true],
  ['a pool that other guests cannot have brought to its reserve yet', withFree(940), 10, [10], false],
  ['the same pool later', withFree(940), 20, [10], true],
  ['nearly full metadata', { ...empty, metadata: { size: 16 * gib, used: 15 * gib } }, 0, [1], true],
  ['undersized metadata', { ...empty, metadata: { size: 8 * mib, used: 0 } }, 0, [1], true],
  ['an inactive storage', { data: { size: 0, used: 0 } }, 0, [0], true],
])('whether a reading is due for %s', (...[, last, seconds, sizes, expected]) => {
  const writes = sizes.map((size) => ({ bytes: size && size * gib }));
  const reading = last && { at: 0, usage: last };
  expect(isReadingDue(reading, seconds * 1000, { reservePercent: 10, writes })).toBe(expected);
});

interface Copy {
  size: number;
  free: number;
  /** Bytes per second. */
  rate: number;
  /** The nominal size of the disk. */
  bytes: number;
  /** The share of the disk that is not zeros. */
  density?: number;
  /** The seconds between the start of the task and the first byte. */
  setup?: number;
  /** The seconds between the first byte and the first flush. */
  firstFlush?: number;
  isSilent?: boolean;
}

/** Polls a copy every 5.5 seconds, with the flushes and log intervals of Proxmox VE 9.2. Stopping takes a second. */
function watch({ size, free, rate, bytes, density = 1, setup = 0, firstFlush = 30, isSilent }: Copy) {
  const sentBy = (seconds: number) => Math.min(bytes, Math.max(0, seconds) * rate);
  const samples: SentSample[] = [];
  for (let at = 0; ; at += 5.5) {
    const elapsed = at - setup;
    if (sentBy(elapsed) === bytes) return bytes * density < free ? 'copied' : 'filled';
    const interval = elapsed < 60 ? 3 : elapsed < 600 ? 10 : 30;
    samples.push({ at: at * 1000, sent: isSilent ? 0 : sentBy(Math.floor(elapsed / interval) * interval) });
    // The rule reads no older samples, and the slowest copies take hours.
    if (samples.length > 30) samples.shift();
    const flushed = sentBy(Math.floor((elapsed - firstFlush) / 30) * 30 + firstFlush) * density;
    const load = { reservePercent: 10, pendingBytes: estimatePendingBytes(samples, { bytes }) };
    if (findPoolShortage({ data: { size, used: size - free + flushed } }, load))
      return sentBy(elapsed + 1) * density < free ? 'stopped' : 'filled';
  }
}

test('no copy fills a pool whose reserve holds ten seconds of it', () => {
  const timings = [0, 2, 4, 20].flatMap((setup) => [1, 14, 30].map((firstFlush) => ({ setup, firstFlush })));
  const copies = [1, 4, 16, 40, 100, 256, 1024].flatMap((sizeGib) =>
    [3, 10, 40, 110, 400].flatMap((rateMib) => {
      const [size, rate] = [sizeGib * gib, rateMib * mib];
      if (size / 10 < 10 * rate) return [];
      // The copy starts some seconds before it would reach the reserve.
      return [1, 7, 20, 33, 50, 95, 700].flatMap((seconds) => {
        const free = Math.min(size, size / 10 + seconds * rate);
        return timings.map((timing) => ({ size, rate, free, bytes: 2 * size, ...timing }));
      });
    }),
  );
  const all = [...copies, ...copies.map((copy) => ({ ...copy, isSilent: true }))];
  expect(all.length).toBeGreaterThan(3000);
  expect(all.filter((copy) => watch(copy) !== 'stopped')).toEqual([]);
});

test.each([
  ['a nearly empty 100 GiB disk', { free: 200, bytes: 100, density: 0.01 }],
  ['a nearly empty disk that is larger than the free space', { free: 60, bytes: 100, density: 0.01 }],
  ['a full disk that ends just above the reserve', { free: 66, bytes: 40, density: 1 }],
])('%s is copied at any rate', (_, { free, bytes, density }) => {
  for (const rate of [3, 110, 400, 4000])
    expect(watch({ size: 256 * gib, free: free * gib, bytes: bytes * gib, density, rate: rate * mib })).toBe(
      'copied',
    );
});

test('a bandwidth limit bounds the estimate for a copy without progress', () => {
  const samples = [0, 60_000].map((at) => ({ at, sent: 0 }));
  expect(estimatePendingBytes(samples, { bandwidthLimit: 3072 })).toBeCloseTo(150 * mib);
});

test.each([
  [undefined, ['a', 'b']],
  ['x', ['x', 'x']],
  ['a:x', ['x', 'b']],
  ['a:x,b:y', ['x', 'y']],
])('the mapping %s writes to %j', (mapping, expected) => {
  const disks = parseDisks({
    scsi0: 'a:vm-100-disk-0,size=1G',
    scsi1: 'b:vm-100-cloudinit,media=cdrom',
    ide2: 'c:iso/debian.iso,media=cdrom',
  });
  expect(listTargetStorages({ disks }, mapping).toSorted()).toEqual(expected.toSorted());
});
