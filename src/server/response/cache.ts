/**
 * The response cache of /graphql and the REST routes. It stores whole HTTP responses, so a hit parses, validates,
 * executes and serializes nothing. `graphql/cache/` decides during the execution whether a response may be stored, and
 * what it depends on.
 */
import { hash } from 'node:crypto';
import { LRUCache } from 'lru-cache';
import type { CacheMiss, Recording } from '../../graphql/cache/recording.ts';
import type { Clock } from '../../lib/clock.ts';
import type { Dependencies } from '../../store/dependencies.ts';
import { isUnchanged, type Revision, type TableVersions } from '../../store/revision.ts';
import { computeEtag, isReply, type EventStream, type Reply } from './reply.ts';

/**
 * Returns the current response for `key`, or else calls `load`, which must pass its argument on to the GraphQL context.
 * The key must contain the caller's `scopeKey` and everything else in the request that the response depends on.
 * Concurrent requests share one load if its response may be cached.
 */
export type ResponseCache = <Loaded extends Reply | EventStream>(
  key: string,
  load: (miss: CacheMiss) => Promise<Loaded>,
) => Promise<Loaded | Reply>;

export interface ResponseCacheOptions {
  readonly revision: Pick<Revision, 'current'>;
  readonly clock: Pick<Clock, 'now'>;
  /** Total size limit for responses. 0 disables the cache. */
  readonly maxBytes: number;
  /** Not called for a request that can never be cached. */
  readonly countLookup: (outcome: 'hit' | 'miss') => void;
}

/** The state of the database, and the time. */
interface Moment {
  readonly versions: TableVersions;
  readonly now: number;
}

interface Entry {
  readonly reply: Reply;
  readonly tables: readonly string[];
  /**
   * The versions of `tables` from before the load, so that a write during the load invalidates the entry. A snapshot
   * of all tables would be larger than most responses.
   */
  readonly versions: readonly (number | undefined)[];
  readonly loadedAt: number;
  readonly expiresAt: number;
}

/** A load in progress. */
interface Pending {
  readonly start: Moment;
  /** What the load has read so far. */
  readonly dependencies: Dependencies;
  /** Resolves to undefined as soon as it is known that the response cannot be shared. */
  readonly entry: Promise<Entry | undefined>;
}

/** Estimated memory used by each entry in addition to its body. */
const entryOverheadBytes = 1500;

export function createResponseCache({
  revision,
  clock,
  maxBytes,
  countLookup,
}: ResponseCacheOptions): ResponseCache {
  if (maxBytes === 0) return (_key, load) => load({});
  const entries = new LRUCache<string, Entry>({
    maxSize: maxBytes,
    sizeCalculation: ({ reply }) => reply.body.length + entryOverheadBytes,
  });
  const loads = new Map<string, Pending>();

  /** Returns undefined if the database is unreadable. The execution then reports that in its usual way. */
  function observe(): Moment | undefined {
    try {
      return { versions: revision.current(), now: clock.now() };
    } catch {
      return undefined;
    }
  }

  async function loadAndStore<Loaded extends Reply | EventStream>(
    id: string,
    start: Moment,
    load: (recording: Recording) => Promise<Loaded>,
  ): Promise<Loaded | Reply> {
    const dependencies: Dependencies = { tables: new Set(), expiresAt: Infinity };
    const shared = Promise.withResolvers<Entry | undefined>();
    const pending = { start, dependencies, entry: shared.promise };
    const state = { isAccepted: false, isRefused: false };
    const finish = (entry?: Entry): void => {
      if (loads.get(id) === pending) loads.delete(id);
      shared.resolve(entry);
    };
    loads.set(id, pending);
    try {
      const loaded = await load({
        dependencies,
        accept: () => void (state.isAccepted = true),
        refuse: () => {
          state.isRefused = true;
          finish();
        },
      });
      if (!state.isAccepted || state.isRefused || !isReply(loaded)) return loaded;
      const entry = createEntry(loaded, pending);
      entries.set(id, entry);
      finish(entry);
      return entry.reply;
    } finally {
      finish();
      if (state.isAccepted) countLookup('miss');
    }
  }

  return async (key, load) => {
    // A digest has a fixed size, and keeps no request body in memory.
    const id = hash('sha256', key, 'base64');
    const arrivedAt = clock.now();
    const measureWait = () => Math.max(0, clock.now() - arrivedAt);
    for (let moment = observe(); moment; moment = observe()) {
      let entry = entries.get(id);
      if (!entry || !isCurrent(entry, moment)) {
        const pending = loads.get(id);
        if (!pending || !mayBeCurrent(pending, moment))
          return loadAndStore(id, moment, (recording) => load({ recording, waitedMs: measureWait() }));
        entry = await pending.entry;
        // Errors and personal data are not shared, so each waiting request is executed by itself.
        if (!entry) break;
        // The load went on to read a table that had changed since it began.
        if (!isCurrent(entry, moment)) continue;
      }
      countLookup('hit');
      return entry.reply;
    }
    return load({ waitedMs: measureWait() });
  };
}

function isCurrent({ tables, versions, loadedAt, expiresAt }: Entry, moment: Moment): boolean {
  // A clock that was set back also invalidates an entry.
  if (moment.now >= expiresAt || moment.now < loadedAt) return false;
  return tables.every((table, index) => moment.versions.get(table) === versions[index]);
}

/** Returns whether it is worth waiting for a load, because nothing that it has read so far has changed. */
function mayBeCurrent({ start, dependencies: { tables, expiresAt } }: Pending, moment: Moment): boolean {
  if (moment.now >= expiresAt) return false;
  if (moment.versions === start.versions) return true;
  return tables.size > 0 && isUnchanged([...tables], start.versions, moment.versions);
}

function createEntry({ status, headers, body }: Reply, { start, dependencies }: Pending): Entry {
  const tables = [...dependencies.tables];
  const bytes = copyBody(body);
  return {
    reply: { status, headers: { ...headers, etag: computeEtag(bytes) }, body: bytes },
    tables,
    versions: tables.map((table) => start.versions.get(table)),
    loadedAt: start.now,
    expiresAt: dependencies.expiresAt,
  };
}

/**
 * Copies a body into a Buffer, which unlike a string is not encoded again for each client. `Buffer.from` would return a
 * slice of a shared block, so a body of a few bytes would keep kilobytes alive that the size limit does not count.
 */
function copyBody(body: Reply['body']): Buffer {
  return Buffer.alloc(Buffer.byteLength(body), body);
}
