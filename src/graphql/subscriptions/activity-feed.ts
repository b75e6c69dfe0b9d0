import { LRUCache } from 'lru-cache';
import { accessScopeKey, type Caller } from '../../access/caller.ts';
import type { Clock } from '../../lib/clock.ts';
import type { Store } from '../../store/store.ts';
import { findActivity, type Activity } from './activity-query.ts';
import { StepChangeTracker } from './step-change-tracker.ts';

/** Between two looks at the store, and so between two messages of a stream, milliseconds. */
const pollIntervalMs = 250;
/** Characters of the questions whose answers are kept until the next change. */
const maxCacheSize = 1_000_000;

/** What happens, for all streams of a server: found once for all who see the same and were told the same. */
export interface ActivityFeed {
  /** Looks at the store now: who begins is told what is written by now. */
  poll(): Promise<void>;
  /** Calls `notify` whenever something was written. Returns what ends that. */
  listen(notify: () => void): () => void;
  /**
   * What a caller was not told yet. As long as nothing is written, equal questions get the same object.
   *
   * @param after cursor of the last answer, where there was one.
   */
  read(after: string | undefined, caller: Caller): Promise<Activity>;
}

/** Makes the feed of a server. While nobody listens it looks at nothing. */
export function createActivityFeed({ store, clock }: { store: Store; clock: Clock }): ActivityFeed {
  const memory = new StepChangeTracker();
  const listeners = new Set<() => void>();
  const answers = new LRUCache<string, Promise<Activity>>({
    maxSize: maxCacheSize,
    sizeCalculation: (_answer, key) => key.length,
  });
  /** How far it is told; between two looks that is the same for all. */
  let end: string | undefined;
  let revision: unknown;
  let looking = false;
  let underWay: Promise<void> | undefined;

  /** One look at a time: the end never moves back. */
  function poll(): Promise<void> {
    underWay ??= lookOnce().finally(() => (underWay = undefined));
    return underWay;
  }

  async function lookOnce(): Promise<void> {
    const now = store.revision.current();
    if (now === revision) return;
    const next = await store.changes.findEnd(end);
    revision = now;
    if (next === end) return;
    end = next;
    answers.clear();
    for (const notify of listeners) notify();
  }

  async function keepLooking(): Promise<void> {
    looking = true;
    for (;;) {
      await clock.sleep(pollIntervalMs);
      if (listeners.size === 0) break;
      await poll().catch(ignorePollError);
    }
    end = undefined;
    revision = undefined;
    looking = false;
  }

  return {
    poll,
    listen: (notify) => {
      listeners.add(notify);
      if (!looking) void keepLooking();
      return () => listeners.delete(notify);
    },
    read: async (after, caller) => {
      const until = (end ??= await store.changes.findEnd());
      const key = [accessScopeKey(caller), until, after].join('\n');
      const known = answers.get(key);
      if (known) return known;
      const affectsPlacements = memory.compare(after, until);
      const found = findActivity({ store, caller, after, until, now: clock.now(), affectsPlacements });
      answers.set(key, found);
      // What failed is asked anew.
      found.catch(() => answers.delete(key));
      return found;
    },
  };
}

/** A store that does not answer is looked at again: nothing is left out by that. */
function ignorePollError(error: unknown): void {
  if (!(error instanceof Error)) throw error;
}
