import { LRUCache } from 'lru-cache';
import { isUnchanged, type TableVersions } from '../../../store/revision.ts';
import { resolveTableNames } from '../../../store/sql/tables.ts';
import type { Store } from '../../../store/store.ts';
import type { ResultRow } from './types.ts';

/** Maximum total size of cached results, in characters. */
const maxResultCacheSize = 2_000_000;
/** Fixed size overhead per cache entry. */
const resultOverhead = 500;

interface CachedResult {
  readonly found: readonly ResultRow[];
  readonly versions: TableVersions;
}

/**
 * Caches small results of expensive statements, such as counts. Entries are shared across operations and stay
 * valid until one of their tables changes.
 */
export class ResultCache {
  readonly #store: Pick<Store, 'revision' | 'tables'>;
  readonly #entries = new LRUCache<string, CachedResult>({
    maxSize: maxResultCacheSize,
    sizeCalculation: ({ found }, key) => key.length + measureRows(found) + resultOverhead,
  });

  constructor(store: Pick<Store, 'revision' | 'tables'>) {
    this.#store = store;
  }

  /** Returns the cached rows. Calls `read` on a cache miss or if any of `models` has changed. */
  async read(
    key: string,
    models: readonly string[],
    read: () => Promise<readonly ResultRow[]>,
  ): Promise<readonly ResultRow[]> {
    // Capture the versions before querying, so that a concurrent write invalidates the entry.
    const versions = this.#store.revision.current();
    const cached = this.#entries.get(key);
    if (cached && isUnchanged(resolveTableNames(this.#store.tables, models), cached.versions, versions))
      return cached.found;
    const found = await read();
    this.#entries.set(key, { found, versions });
    return found;
  }
}

function measureRows(found: readonly ResultRow[]): number {
  const values = found.flatMap((row) => Object.values(row));
  return values.reduce<number>((sum, value) => sum + (typeof value === 'string' ? value.length : 0), 0);
}
