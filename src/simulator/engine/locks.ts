import type { Clock } from '../../lib/clock.ts';

export type LockMode = 'shared' | 'exclusive';

/** Releases a lock. Safe to call more than once. */
export type Release = () => void;

interface Waiter {
  readonly mode: LockMode;
  grant(): void;
}

interface Entry {
  readonly holders: Set<LockMode[]>;
  readonly waiters: Waiter[];
}

/** Options for acquiring a lock. The callbacks run only if the caller has to wait. */
export interface LockWait {
  readonly mode?: LockMode;
  /** Maximum time to wait for the lock, in milliseconds. */
  readonly timeout: number;
  readonly signal?: AbortSignal | undefined;
  readonly onWait?: () => void;
  readonly onGranted?: () => void;
}

/**
 * A set of named reader-writer locks. As with `flock` on Linux, only the holders can block a request, so a new reader
 * passes a waiting writer. Waiters that a release unblocks are served in order.
 */
export class LockTable {
  readonly #clock: Clock;
  readonly #entries = new Map<string, Entry>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Acquires the named lock. Returns undefined if the wait times out. */
  async acquire(name: string, wait: LockWait): Promise<Release | undefined> {
    const mode = wait.mode ?? 'exclusive';
    const entry = this.#entry(name);
    if (isFree(entry, mode)) return this.#hold(name, entry, mode);
    wait.onWait?.();
    const release = await this.#wait(name, mode, wait);
    if (release) wait.onGranted?.();
    return release;
  }

  /** Acquires the lock exclusively without waiting. Returns undefined if it is busy. */
  tryAcquire(name: string): Release | undefined {
    const entry = this.#entry(name);
    return isFree(entry, 'exclusive') ? this.#hold(name, entry, 'exclusive') : undefined;
  }

  #entry(name: string): Entry {
    const found = this.#entries.get(name) ?? { holders: new Set<LockMode[]>(), waiters: [] };
    this.#entries.set(name, found);
    return found;
  }

  #hold(name: string, entry: Entry, mode: LockMode): Release {
    const holder = [mode];
    entry.holders.add(holder);
    return () => {
      if (entry.holders.delete(holder)) this.#grantNext(name, entry);
    };
  }

  async #wait(name: string, mode: LockMode, wait: LockWait): Promise<Release | undefined> {
    const entry = this.#entry(name);
    const done = new AbortController();
    const granted = Promise.withResolvers<Release>();
    const waiter: Waiter = { mode, grant: () => granted.resolve(this.#hold(name, entry, mode)) };
    entry.waiters.push(waiter);
    const signals = wait.signal ? [done.signal, wait.signal] : [done.signal];
    const timeout = this.#clock.sleep(wait.timeout, AbortSignal.any(signals)).then(
      () => undefined,
      (error: unknown) => {
        if (done.signal.aborted) return undefined;
        throw error;
      },
    );
    let release: Release | undefined;
    try {
      release = await Promise.race([granted.promise, timeout]);
      return release;
    } finally {
      // Release a lock that was granted just as the timeout expired.
      if (!release) void granted.promise.then((late) => late());
      const position = entry.waiters.indexOf(waiter);
      if (position >= 0) entry.waiters.splice(position, 1);
      done.abort();
      this.#grantNext(name, entry);
    }
  }

  #grantNext(name: string, entry: Entry): void {
    for (const waiter of entry.waiters.splice(0)) {
      if (isFree(entry, waiter.mode)) waiter.grant();
      else entry.waiters.push(waiter);
    }
    if (entry.holders.size === 0 && entry.waiters.length === 0) this.#entries.delete(name);
  }
}

function isFree(entry: Entry, mode: LockMode): boolean {
  if (entry.holders.size === 0) return true;
  return mode === 'shared' && [...entry.holders].every((holder) => holder[0] === 'shared');
}
