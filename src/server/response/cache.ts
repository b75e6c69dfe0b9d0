import { LRUCache } from 'lru-cache';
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
  /**
   * The versions of the response's tables from before the load, so that a write during the load invalidates the entry.
   * A snapshot of all tables would be larger than most responses.
   */
  readonly versions: string;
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
    const snapshot = revision.current();
    const versions = tables.map((table) => snapshot.get(table)).join();
    const cached = entries.get(key);
    const isCurrent = cached?.versions === versions;
    countLookup(isCurrent ? 'hit' : 'miss');
    if (isCurrent) return cached.response;
    const loading = { versions, response: load().then(unpoolBody) };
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

/**
 * Gives the body its own memory. Node allocates small Buffers as slices of a shared block (`Buffer.poolSize`), so a cached
 * body of a few bytes would keep kilobytes alive that the size limit does not count.
 */
function unpoolBody(reply: Reply): Reply {
  const { body } = reply;
  if (typeof body === 'string' || body.length === body.buffer.byteLength) return reply;
  const copy = Buffer.alloc(body.length);
  body.copy(copy);
  return { ...reply, body: copy };
}
