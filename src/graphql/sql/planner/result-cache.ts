import { LRUCache } from 'lru-cache';
import { isUnchanged, type TableVersions } from '../../../store/revision.ts';
import { resolveTableNames } from '../../../store/sql/tables.ts';
import type { Store } from '../../../store/store.ts';
import type { ResultRow } from './types.ts';

/** What all kept answers of statements take together at most, characters. */
const maxResultCacheSize = 2_000_000;
/** What one takes besides its texts. */
const resultOverhead = 500;

interface CachedResult {
  readonly found: readonly ResultRow[];
  readonly versions: TableVersions;
}

/**
 * What statements gave that look at many rows to tell little, such as counts: it is true for every document until one of
 * their tables is written.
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

  /** Gives what is known under a key, or has it read. The key says which rows of `models` (Prisma's names) it is of. */
  async read(
    key: string,
    models: readonly string[],
    read: () => Promise<readonly ResultRow[]>,
  ): Promise<readonly ResultRow[]> {
    // Before the statement: what is written meanwhile makes it old at once.
    const versions = this.#store.revision.current();
    const kept = this.#entries.get(key);
    if (kept && isUnchanged(resolveTableNames(this.#store.tables, models), kept.versions, versions))
      return kept.found;
    const found = await read();
    this.#entries.set(key, { found, versions });
    return found;
  }
}

function measureRows(found: readonly ResultRow[]): number {
  const values = found.flatMap((row) => Object.values(row));
  return values.reduce<number>((sum, value) => sum + (typeof value === 'string' ? value.length : 0), 0);
}
