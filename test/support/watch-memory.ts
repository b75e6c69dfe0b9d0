/** Samples the resident memory of this process. `stop` returns the peak increase in bytes. */
export function watchMemory(): { stop: () => number } {
  const baseline = process.memoryUsage.rss();
  let peak = baseline;
  const sample = () => {
    peak = Math.max(peak, process.memoryUsage.rss());
  };
  const timer = setInterval(sample, 5);
  return {
    stop: () => {
      clearInterval(timer);
      sample();
      return peak - baseline;
    },
  };
}
