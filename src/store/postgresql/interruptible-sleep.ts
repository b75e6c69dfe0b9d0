export interface InterruptibleSleep {
  /** Resolves after `ms` milliseconds or on `wake`. Does not keep the process alive. */
  sleep(ms: number): Promise<void>;
  /** Ends the current sleep, if any. */
  wake(): void;
}

/** Creates a timer that can be ended early. Only one `sleep` call may be pending at a time. */
export function createInterruptibleSleep(): InterruptibleSleep {
  let wake = (): void => undefined;
  return {
    sleep: (ms) =>
      new Promise((resolve) => {
        const timer = setTimeout(resolve, ms).unref();
        wake = () => {
          clearTimeout(timer);
          resolve();
        };
      }),
    wake: () => wake(),
  };
}
