import { LRUCache } from 'lru-cache';

/** The step properties that affect the replication status of a template. Copy progress is excluded. */
export interface StepSnapshot {
  readonly id: number;
  readonly phase: string;
  readonly attempts: number;
  readonly vmid: number | null;
  readonly errorCode: string | null;
  readonly errorMessage: string | null;
}

/** Maximum number of cursors and steps to track. At worst, evicting an entry causes a redundant update. */
const maxTrackedEntries = 10_000;

/** The option `max` would allocate all entries in advance, although most processes never track a step. */
const cacheOptions = { maxSize: maxTrackedEntries, sizeCalculation: () => 1 };

/**
 * Detects step updates that change only the copy progress. Subscribers would otherwise receive the original
 * template and all its placements several times per second during a copy.
 */
export class StepChangeTracker {
  readonly #cursorSequence = new LRUCache<string, number>(cacheOptions);
  readonly #snapshots = new LRUCache<number, { readonly fingerprint: string; readonly since: number }>(
    cacheOptions,
  );
  #last = 0;

  /**
   * Returns a predicate that tests whether a step's snapshot may have changed since the cursor `after`.
   * `until` is the current end of the change feed.
   */
  compare(after: string | undefined, until: string): (step: StepSnapshot) => boolean {
    const now = this.#cursorSequence.get(until) ?? (this.#last += 1);
    this.#cursorSequence.set(until, now);
    const lastSent = (after === undefined ? undefined : this.#cursorSequence.get(after)) ?? -1;
    return ({ id, phase, attempts, vmid, errorCode, errorMessage }) => {
      const fingerprint = JSON.stringify([phase, attempts, vmid, errorCode, errorMessage]);
      const previous = this.#snapshots.get(id);
      if (previous?.fingerprint === fingerprint) return lastSent < previous.since;
      // The step may have been written after `until`, so subscribers at that cursor must receive it again.
      this.#snapshots.set(id, { fingerprint, since: now + 1 });
      return true;
    };
  }
}
