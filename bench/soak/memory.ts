import { median } from '../support/median.ts';

const parts = 5;

/** The median of each fifth of the samples. */
export function listMedians(samples: readonly number[]): number[] {
  const size = Math.floor(samples.length / parts);
  if (size === 0) throw new RangeError(`${samples.length} samples are too few`);
  return Array.from({ length: parts }, (_, part) => median(samples.slice(part * size, (part + 1) * size)));
}

/**
 * By what share memory grew: the last fifth against the second. In the first one caches fill and the compiler gets to know
 * the work.
 */
export function measureGrowth(medians: readonly number[]): number {
  return (medians.at(-1) ?? Number.NaN) / (medians[1] ?? Number.NaN) - 1;
}
