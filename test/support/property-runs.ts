/** Returns the number of runs for an expensive property test: `full` in CI, otherwise a quarter of it. */
export function propertyRuns(full: number): number {
  return process.env['CI'] ? full : Math.ceil(full / 4);
}
