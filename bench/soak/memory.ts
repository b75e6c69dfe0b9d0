import { median } from '../support/median.ts';

const parts = 5;

/** Returns the median of each fifth of the samples. */
export function listMedians(samples: readonly number[]): number[] {
  const size = Math.floor(samples.length / parts);
  if (size === 0) throw new RangeError(`Expected at least ${parts} samples, got ${samples.length}`);
  return Array.from({ length: parts }, (_, part) => median(samples.slice(part * size, (part + 1) * size)));
}

/**
 * Returns the relative memory growth from the second fifth to the last. The first fifth is cache and JIT
 * warm-up.
 */
export function measureGrowth(medians: readonly number[]): number {
  return (medians.at(-1) ?? Number.NaN) / (medians[1] ?? Number.NaN) - 1;
}
