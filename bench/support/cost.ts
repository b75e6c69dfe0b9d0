import { median } from './median.ts';

/** What some work costs. */
export interface Cost {
  readonly cpuMs: number;
  /** The number of SQL statements, or NaN if they are not counted. */
  readonly statements: number;
}

/** Returns the median of each figure. */
export function medianCost(samples: readonly Cost[]): Cost {
  return {
    cpuMs: median(samples.map(({ cpuMs }) => cpuMs)),
    statements: median(samples.map(({ statements }) => statements)),
  };
}
