import { LRUCache } from 'lru-cache';
import { isUnchanged, type TableVersions } from '../../store/revision.ts';
import type { Store } from '../../store/store.ts';
import type { Reply } from './reply.ts';

/**
 * Returns the response stored under `key`, or calls `load` if any of the SQL `tables` has changed since it was
 * loaded. Concurrent requests share one load.
 */
export type ResponseCache = (
  key: string,
  tables: readonly string[],
  load: () => Promise<Reply>,
) => Promise<Reply>;

export interface ResponseCacheOptions {
  readonly revision: Store['revision'];
  /** Total size limit for responses and keys. 0 disables the cache. */
  readonly maxBytes: number;
  readonly countLookup: (outcome: 'hit' | 'miss') => void;
}

interface CacheEntry {
  readonly response: Promise<Reply>;
  /** The table versions from before the load, so that a write during the load invalidates the entry. */
  readonly versions: TableVersions;
}

/** Estimated memory used by each cache entry in addition to its key and body. */
const entryOverheadBytes = 1000;

/** Creates the cache of the REST routes. */
export function createResponseCache({
  revision,
  maxBytes,
  countLookup,
}: ResponseCacheOptions): ResponseCache {
  const entries = new LRUCache<string, CacheEntry>({ maxSize: Math.max(1, maxBytes) });
  return async (key, tables, load) => {
    const versions = revision.current();
    const cached = entries.get(key);
    const isCurrent = cached !== undefined && isUnchanged(tables, cached.versions, versions);
    countLookup(isCurrent ? 'hit' : 'miss');
    if (isCurrent) return cached.response;
    const loading = { versions, response: load() };
    const size = key.length + entryOverheadBytes;
    entries.set(key, loading, { size });
    try {
      const response = await loading.response;
      // The LRU cache accepts a new size only together with a new value.
      if (entries.peek(key) === loading)
        entries.set(key, { ...loading }, { size: size + response.body.length });
      return response;
    } catch (error) {
      entries.delete(key);
      throw error;
    }
  };
}
