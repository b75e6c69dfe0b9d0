/** When this server scans and replicates by itself. Intervals in milliseconds, moments in epoch milliseconds. */
export interface Schedule {
  /** 0 = never. */
  readonly scanMs: number;
  /** Where a policy has no schedule of its own; 0 = never. */
  readonly runMs: number;
  /** Of the cluster whose turn is first; undefined when none will have one. */
  readonly nextScanAt: number | undefined;
  readonly nextRunAt: number | undefined;
}
