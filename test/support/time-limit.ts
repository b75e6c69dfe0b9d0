/** Waits with the time limit of `expect.poll`, because Vitest cannot configure a default for these two functions. */
import { inject, vi } from 'vitest';

declare module 'vitest' {
  interface ProvidedContext {
    /** The longest time for which a test waits for a condition, in milliseconds. */
    waitLimitMs: number;
  }
}

const createOptions = () => ({ timeout: inject('waitLimitMs'), interval: 20 });

/** Calls `check` until it returns a truthy value, and returns that value. */
export function waitUntil<Value>(check: () => Value | Promise<Value>) {
  return vi.waitUntil(check, createOptions());
}

/** Calls `attempt` until it does not throw, and returns its result. */
export function waitFor<Value>(attempt: () => Value | Promise<Value>): Promise<Value> {
  return vi.waitFor(attempt, createOptions());
}
