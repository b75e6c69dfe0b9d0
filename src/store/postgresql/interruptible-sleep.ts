/** A wait that can be cut short. */
export interface InterruptibleSleep {
  /** Resolves after so many milliseconds, or when it is woken. Keeps no process alive. */
  sleep(ms: number): Promise<void>;
  /** Ends the wait that goes on, if one does. */
  wake(): void;
}

/** Makes the wait of one loop. */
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
