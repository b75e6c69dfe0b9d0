import type { Clock } from '../lib/clock.ts';
import { isUnchanged, type TableVersions } from '../store/revision.ts';
import { resolveTableNames } from '../store/sql/tables.ts';
import type { Store } from '../store/store.ts';
import type { Logger } from '../telemetry/logger.ts';
import { parseTokenClusters, type StoredToken } from './token.ts';

/** All tokens by their numbers, revoked ones among them. */
export type TokensById = ReadonlyMap<number, StoredToken>;

/** The tokens of the store, kept as long as nothing was written to their table. */
export interface TokenCache {
  /** What is known and still true; undefined when the store has to be read. */
  getIfFresh(): TokensById | undefined;
  /** Reads them from the store, once for all who wait: never older than the call. */
  read(): Promise<TokensById>;
  /** Notes that a token let somebody in: written at most once a minute for each. */
  recordUse(id: number): void;
  /** Resolves when what was noted is written. */
  flush(): Promise<void>;
}

/** What a book is made of. */
export interface TokenCacheOptions {
  readonly store: Pick<Store, 'prisma' | 'tables'>;
  readonly revision: { current(): TableVersions };
  readonly clock: Clock;
  readonly logger: Pick<Logger, 'warn'>;
}

/** How exact the time of the last use is, milliseconds. */
const lastUsedIntervalMs = 60_000;

/** Makes the book. */
export function createTokenCache({ store, revision, clock, logger }: TokenCacheOptions): TokenCache {
  const tables = resolveTableNames(store.tables, ['ApiToken']);
  let kept: { tokens: TokensById; versions: TableVersions } | undefined;
  let reading: Promise<TokensById> | undefined;
  let next: Promise<TokensById> | undefined;
  const uses = createUsageRecorder({ store, clock, logger });
  async function readAnew(): Promise<TokensById> {
    // Before the rows: what is written meanwhile makes them old at once.
    const versions = revision.current();
    const rows = await store.prisma.apiToken.findMany();
    const tokens = new Map(
      rows.map(({ clusters, ...row }) => [row.id, { ...row, clusters: parseTokenClusters(clusters) }]),
    );
    kept = { tokens, versions };
    return tokens;
  }
  function start(): Promise<TokensById> {
    next = undefined;
    reading = readAnew().finally(() => {
      reading = undefined;
    });
    return reading;
  }
  return {
    getIfFresh: () => {
      if (!kept) return undefined;
      const now = revision.current();
      if (!isUnchanged(tables, kept.versions, now)) return undefined;
      kept.versions = now;
      return kept.tokens;
    },
    read: () => {
      if (!reading) return start();
      // One that is under way may have seen what was before the call.
      next ??= reading.then(start, start);
      return next;
    },
    ...uses,
  };
}

function createUsageRecorder({
  store,
  clock,
  logger,
}: Omit<TokenCacheOptions, 'revision'>): Pick<TokenCache, 'recordUse' | 'flush'> {
  const written = new Map<number, number>();
  let writing = Promise.resolve();
  async function write(id: number, lastUsedAt: Date): Promise<void> {
    try {
      await store.prisma.apiToken.updateMany({ where: { id }, data: { lastUsedAt } });
    } catch (error) {
      logger.warn({ err: error, token: id }, 'The last use of a token cannot be written');
    }
  }
  return {
    recordUse: (id) => {
      const now = clock.now();
      const last = written.get(id);
      // A clock that was set back must not silence it.
      if (last !== undefined && Math.abs(now - last) < lastUsedIntervalMs) return;
      written.set(id, now);
      writing = writing.then(() => write(id, new Date(now)));
    },
    flush: () => writing,
  };
}
