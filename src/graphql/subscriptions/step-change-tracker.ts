import { LRUCache } from 'lru-cache';

/** What placements tell of a step, besides how far it is. */
export interface StepSnapshot {
  readonly id: number;
  readonly phase: string;
  readonly attempts: number;
  readonly vmid: number | null;
  readonly errorCode: string | null;
  readonly errorMessage: string | null;
}

/** Places in the change feed and steps that are remembered: whoever was told less is told again. */
const maxTrackedEntries = 10_000;

/**
 * Knows which steps only went on: they are told by themselves, and the originals with all their placements are not told
 * anew several times a second for each copy under way.
 */
export class StepChangeTracker {
  readonly #cursorSequence = new LRUCache<string, number>({ max: maxTrackedEntries });
  readonly #snapshots = new LRUCache<number, { readonly look: string; readonly since: number }>({
    max: maxTrackedEntries,
  });
  #last = 0;

  /**
   * Makes the rule for one answer: whether a step may look another way to who was told what was written up to `after`.
   * `until` is where the feed ends now.
   */
  compare(after: string | undefined, until: string): (step: StepSnapshot) => boolean {
    const now = this.#cursorSequence.get(until) ?? (this.#last += 1);
    this.#cursorSequence.set(until, now);
    const told = (after === undefined ? undefined : this.#cursorSequence.get(after)) ?? -1;
    return ({ id, phase, attempts, vmid, errorCode, errorMessage }) => {
      const look = JSON.stringify([phase, attempts, vmid, errorCode, errorMessage]);
      const known = this.#snapshots.get(id);
      if (known?.look === look) return told < known.since;
      // It may have been written after `until`: who is told up to there is told once more.
      this.#snapshots.set(id, { look, since: now + 1 });
      return true;
    };
  }
}
