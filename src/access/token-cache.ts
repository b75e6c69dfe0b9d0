import type { Clock } from '../lib/clock.ts';
import { createLimiter } from '../lib/concurrency.ts';
import { isUnchanged, type TableVersions } from '../store/revision.ts';
import type { Store } from '../store/store.ts';
import type { Logger } from '../telemetry/logger.ts';
import { parseTokenClusters, type StoredToken } from './token.ts';

/** All API tokens, including revoked ones. */
export type TokensById = ReadonlyMap<number, StoredToken>;

/** Caches API tokens in memory until the token table in the database changes. */
export interface TokenCache {
  /** Returns the cached tokens, or undefined if they must be reloaded. */
  getIfFresh(): TokensById | undefined;
  /**
   * Reloads the tokens. Concurrent calls may share a database query, but a call never reuses a query that is
   * already running.
   */
  read(): Promise<TokensById>;
  /** Updates the token's last-used time, at most once a minute. */
  recordUse(id: number): void;
  /** Waits until all pending last-used times have been written to the database. */
  flush(): Promise<void>;
}

export interface TokenCacheOptions {
  readonly store: Pick<Store, 'prisma' | 'revision'>;
  readonly clock: Clock;
  readonly logger: Pick<Logger, 'warn'>;
}

const lastUsedIntervalMs = 60_000;

export function createTokenCache({ store, clock, logger }: TokenCacheOptions): TokenCache {
  let cached: { tokens: TokensById; versions: TableVersions } | undefined;
  let reading: Promise<TokensById> | undefined;
  let next: Promise<TokensById> | undefined;
  const lastUses = new Map<number, number>();
  const writes = createLimiter(1);
  async function reload(): Promise<TokensById> {
    // Read the revision first, so that a concurrent write invalidates the result.
    const versions = store.revision.current();
    const rows = await store.prisma.apiToken.findMany();
    const tokens = new Map(
      rows.map(({ clusters, ...row }) => [row.id, { ...row, clusters: parseTokenClusters(clusters) }]),
    );
    cached = { tokens, versions };
    return tokens;
  }
  function start(): Promise<TokensById> {
    next = undefined;
    reading = reload().finally(() => {
      reading = undefined;
    });
    return reading;
  }
  async function saveLastUse(id: number, lastUsedAt: Date): Promise<void> {
    try {
      await store.prisma.apiToken.updateMany({ where: { id }, data: { lastUsedAt } });
    } catch (error) {
      logger.warn({ err: error, token: id }, 'Failed to update the last-used time of a token');
    }
  }

  return {
    getIfFresh: () => {
      if (!cached) return undefined;
      const now = store.revision.current();
      if (!isUnchanged(['api_tokens'], cached.versions, now)) return undefined;
      cached.versions = now;
      return cached.tokens;
    },
    read: () => {
      if (!reading) return start();
      // The query in progress may have missed a write that preceded this call.
      next ??= reading.then(start, start);
      return next;
    },
    recordUse: (id) => {
      const now = clock.now();
      const last = lastUses.get(id);
      // Math.abs keeps updates working after the clock is set back.
      if (last !== undefined && Math.abs(now - last) < lastUsedIntervalMs) return;
      lastUses.set(id, now);
      void writes.run(() => saveLastUse(id, new Date(now)));
    },
    flush: () => writes.settled(),
  };
}
