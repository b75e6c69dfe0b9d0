import type { Store } from '../../../store/store.ts';
import type { Clock } from '../../../lib/clock.ts';

/** What was noted of more things than this is not looked through. */
const mostChanges = 1000;

/** Milliseconds. What follows from the time alone (retention, `latestAfterMinutes`) waits no longer. */
const longestRest = 10 * 60_000;

/** Tells whether anything that families follow from may have changed since it was asked last. */
export type ChangeWatch = () => Promise<boolean>;

/**
 * Makes a watch; asked first, it says yes. Each scan writes its cluster, of which nothing follows; and whoever writes a
 * family has looked.
 */
export function createChangeWatch({ store, clock }: { store: Store; clock: Clock }): ChangeWatch {
  let place: string | undefined;
  let askedAt = 0;
  return async () => {
    const after = place;
    const until = await store.changes.findEnd(after);
    const now = clock.now();
    const isRested = now - askedAt >= longestRest;
    place = until;
    if (after !== undefined && !isRested) {
      if (after === until) return false;
      const changed = await store.changes.read({ after, until, most: mostChanges });
      if (changed?.every(({ kind }) => kind === 'Cluster' || kind === 'Family')) return false;
    }
    askedAt = now;
    return true;
  };
}
