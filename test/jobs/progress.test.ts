import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  computeBytesAfterClone,
  computeBytesDone,
  createByteCounter,
  createRateMeter,
} from '../../src/guests/copy-progress.ts';
import {
  estimateEnd,
  estimateRunEnd,
  measureRate,
  measureRun,
  measureStep,
} from '../../src/jobs/progress.ts';
import { buildRun, buildStep } from '../features/replication/support/rows.ts';

const start = Date.UTC(2026, 0, 1);
const gibibyte = 1024n ** 3n;

test('the remaining time is extrapolated from the data copied so far', () => {
  const run = buildRun({ bytesTotal: 400n, bytesDone: 100n });
  expect(measureRun(run)).toBe(25);
  expect(estimateRunEnd(run, start + 60_000)).toBe(start + 240_000);
});

test('the remaining time is estimated from the latest transfer rate unless that rate is stale', () => {
  const copying = { bytesTotal: 1000n, bytesDone: 500n, bytesPerSecond: 50 };
  const run = buildRun({ ...copying, progressAt: new Date(start + 60_000) });
  expect(estimateRunEnd(run, start + 61_000)).toBe(start + 71_000);
  expect(measureRate(run, start + 90_000)).toBe(50);
  expect(measureRate(run, start + 90_001)).toBeUndefined();
  expect(estimateRunEnd(run, start + 100_000)).toBe(start + 200_000);
  expect(estimateEnd(buildStep({ ...copying, bytesPerSecond: 0, progressAt: new Date(start) }), start)).toBe(
    undefined,
  );
  expect(estimateRunEnd(buildRun({ ...run, status: 'QUEUED' }), start + 61_000)).toBeUndefined();
});

test('a run reports at most 99% until it finishes', () => {
  expect(estimateRunEnd(buildRun({ bytesTotal: 1000n, bytesDone: 1n }), start + 1000)).toBeUndefined();
  const almost = { bytesTotal: 10n, bytesDone: 10n };
  expect(measureRun(buildRun(almost))).toBe(99);
  expect(measureRun(buildRun({ ...almost, status: 'FINISHED' }))).toBe(100);
});

test('measureRun returns the completed percentage of a run', () => {
  const counted = buildRun({ status: 'FINISHED', bytesTotal: 100n, bytesDone: 40n });
  expect(measureRun({ ...counted, outcome: 'PARTIAL' })).toBe(40);
  expect(measureRun({ ...counted, outcome: 'SUCCEEDED' })).toBe(100);
  expect(measureRun(buildRun({ status: 'FINISHED', outcome: 'SUCCEEDED' }))).toBe(100);
  const removals = buildRun({ status: 'FINISHED', outcome: 'PARTIAL', stepsTotal: 3, stepsDone: 1 });
  expect(measureRun(removals)).toBe(33.3);
  expect(measureRun(buildRun({ status: 'QUEUED' }))).toBe(0);
});

test('a step that copies no data reports 0% until it is done', () => {
  expect(measureStep(buildStep({ phase: 'REMOVING' }))).toBe(0);
  expect(measureStep(buildStep({ phase: 'DONE' }))).toBe(100);
});

test('the progress percentage of a step matches the ratio of bytesDone to bytesTotal in every phase', async () => {
  const phase = fc.constantFrom('CLONING', 'MIGRATING', 'CONVERTING', 'FAILED', 'DONE' as const);
  const bytes = fc.bigInt({ min: 1n, max: 2n ** 50n });
  await fc.assert(
    fc.property(phase, bytes, fc.double({ min: 0, max: 1, noNaN: true }), (at, bytesTotal, share) => {
      const bytesDone = BigInt(Math.floor(Number(bytesTotal) * share));
      const percent = measureStep(buildStep({ phase: at, bytesTotal, bytesDone }));
      expect(Math.abs(percent - (Number(bytesDone) / Number(bytesTotal)) * 100)).toBeLessThan(0.11);
    }),
  );
});

test('cloning accounts for half of the progress of a step that also migrates the guest', () => {
  const twice = buildStep({ phase: 'CLONING', bytesTotal: 8n * gibibyte, targetNode: 'pve2' });
  expect(computeBytesDone(twice, Number(4n * gibibyte))).toBe(2n * gibibyte);
  expect(computeBytesAfterClone(twice)).toBe(4n * gibibyte);
  expect(computeBytesDone({ ...twice, phase: 'MIGRATING' }, Number(2n * gibibyte))).toBe(5n * gibibyte);
  const once = buildStep({ ...twice, targetNode: 'pve1' });
  expect(computeBytesDone(once, Number(4n * gibibyte))).toBe(4n * gibibyte);
  expect(computeBytesAfterClone(once)).toBe(8n * gibibyte);
  const handed = buildStep({ bytesTotal: 8n, targetNode: 'pve2', phase: 'CLONING' }, { cloneTarget: true });
  expect(computeBytesAfterClone(handed)).toBe(8n);
});

test('bytesDone never decreases or exceeds the guest size', async () => {
  const sizes = fc.array(fc.integer({ min: 1, max: 10_000 }), { minLength: 1, maxLength: 4 });
  await fc.assert(
    fc.property(sizes, fc.integer({ min: 0, max: 20_000 }), fc.boolean(), (disks, total, moves) => {
      const step = buildStep({ bytesTotal: BigInt(total), targetNode: moves ? 'pve2' : 'pve1' });
      let last = 0n;
      for (const phase of moves ? (['CLONING', 'MIGRATING'] as const) : (['CLONING'] as const)) {
        const sum = createByteCounter();
        for (const size of disks) {
          for (const transferred of [0, Math.floor(size / 2), size]) {
            const done = computeBytesDone({ ...step, phase }, sum({ transferred, total: size }));
            expect(done).toBeGreaterThanOrEqual(last);
            expect(done).toBeLessThanOrEqual(step.bytesTotal);
            last = done;
          }
        }
        if (phase === 'CLONING') last = computeBytesAfterClone(step);
      }
    }),
  );
});

test('the progress of a step is summed across disks of unknown size', () => {
  const sum = createByteCounter();
  const seen = [
    { transferred: 50 },
    { transferred: 100, total: 100 },
    { transferred: 10 },
    { transferred: 30 },
  ];
  expect(seen.map((item) => sum(item))).toEqual([50, 100, 110, 130]);
  expect(sum({ transferred: 5 })).toBe(135);
});

test('the transfer rate is measured over the last twenty seconds', () => {
  const meter = createRateMeter();
  expect(meter(0n, 0)).toBeUndefined();
  expect(meter(1000n, 10_000)).toBe(100);
  expect(meter(1000n, 10_000)).toBe(100);
  for (let second = 11; second <= 40; second += 1) meter(1000n, second * 1000);
  expect(meter(1000n, 41_000)).toBe(0);
});
