import { LRUCache } from 'lru-cache';
import { accessScopeKey, type Caller } from '../../access/caller.ts';
import type { Clock } from '../../lib/clock.ts';
import type { Store } from '../../store/store.ts';
import { findActivity, type Activity } from './activity-query.ts';
import { StepChangeTracker } from './step-change-tracker.ts';

/** Database polling interval, which also limits the message rate of each stream. */
const pollIntervalMs = 250;
/** Maximum total length of the cache keys, in characters. */
const maxCacheSize = 1_000_000;

/**
 * The source of all `activity` subscriptions. Subscribers with the same access scope and cursor share one
 * query.
 */
export interface ActivityFeed {
  /** Checks the database for changes immediately, so that a new subscriber misses no committed change. */
  poll(): Promise<void>;
  /** Calls `notify` after each change. Returns an unsubscribe function. */
  listen(notify: () => void): () => void;
  /**
   * Returns the activity since the cursor `after`. Identical calls return the same object until the next
   * change.
   */
  read(after: string | undefined, caller: Caller): Promise<Activity>;
}

/** Creates the activity feed, which polls only while it has listeners. */
export function createActivityFeed({ store, clock }: { store: Store; clock: Clock }): ActivityFeed {
  const stepTracker = new StepChangeTracker();
  const listeners = new Set<() => void>();
  const cache = new LRUCache<string, Promise<Activity>>({
    maxSize: maxCacheSize,
    sizeCalculation: (_activity, key) => key.length,
  });
  /** The cursor of the newest change in the change feed at the time of the last poll. */
  let end: string | undefined;
  let revision: unknown;
  let isPolling = false;
  let pendingPoll: Promise<void> | undefined;

  /** Runs one poll at a time, so that the end cursor never moves backward. */
  function poll(): Promise<void> {
    pendingPoll ??= pollOnce().finally(() => (pendingPoll = undefined));
    return pendingPoll;
  }

  async function pollOnce(): Promise<void> {
    const now = store.revision.current();
    if (now === revision) return;
    const next = await store.changes.findEnd(end);
    revision = now;
    if (next === end) return;
    end = next;
    // The feed can show a write before the counters do, and a subscriber's next query must not miss it.
    store.revision.bump();
    cache.clear();
    for (const notify of listeners) notify();
  }

  async function pollLoop(): Promise<void> {
    isPolling = true;
    for (;;) {
      await clock.sleep(pollIntervalMs);
      if (listeners.size === 0) break;
      await poll().catch(ignorePollError);
    }
    end = undefined;
    revision = undefined;
    isPolling = false;
  }

  return {
    poll,
    listen: (notify) => {
      listeners.add(notify);
      if (!isPolling) void pollLoop();
      return () => listeners.delete(notify);
    },
    read: async (after, caller) => {
      const until = (end ??= await store.changes.findEnd());
      const key = [accessScopeKey(caller), until, after].join('\n');
      const cached = cache.get(key);
      if (cached) return cached;
      const affectsPlacements = stepTracker.compare(after, until);
      const found = findActivity({ store, caller, after, until, now: clock.now(), affectsPlacements });
      cache.set(key, found);
      // Do not cache failures.
      found.catch(() => cache.delete(key));
      return found;
    },
  };
}

/** Ignores a database error. The next poll resumes from the same cursor, so no changes are lost. */
function ignorePollError(error: unknown): void {
  if (!(error instanceof Error)) throw error;
}
