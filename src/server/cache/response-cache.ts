import { hash } from 'node:crypto';
import { LRUCache } from 'lru-cache';
import { isUnchanged, type TableVersions } from '../../store/revision.ts';
import { resolveTableNames, type Tables } from '../../store/sql/tables.ts';
import {
  negotiateEncoding,
  compressBody,
  isCompressible,
  withEncodingHeaders,
  type ContentEncoding,
} from '../response/compression.ts';
import { computeEtag, type Reply } from '../response/reply.ts';
import { serializeReply, type SerializedReply } from '../response/writer.ts';

interface CacheKeyParts {
  /** A key that is identical for all callers who have the same permissions. */
  readonly scopeKey: string;
  readonly method: string;
  readonly url: string;
  readonly headers: { readonly accept?: string; readonly 'content-type'?: string };
  /** The raw request body as a Buffer, if there is one. */
  readonly body?: unknown;
}

/**
 * Builds a cache key from the caller's permissions and every part of the request that can affect the
 * response.
 */
export function responseCacheKey({ scopeKey, method, url, headers, body }: CacheKeyParts): string {
  const accept = headers.accept ?? '';
  if (!Buffer.isBuffer(body)) return `${scopeKey}\n${method === 'HEAD' ? 'GET' : method}\n${url}\n${accept}`;
  return `${scopeKey}\n${method}\n${url}\n${accept}\n${headers['content-type']}\n${body.toString('latin1')}`;
}

/** Caches complete responses. An entry is invalidated when any of its source tables changes. */
export interface ResponseCache {
  /** Returns the cached response, or undefined if it is missing or stale. */
  find(key: string): CachedResponse | undefined;
  /**
   * Runs `work` and caches the response if it is cacheable. A database write that happens while `work` is
   * running invalidates the new entry.
   */
  compute(key: string, work: () => Promise<CacheableReply>): Promise<Reply>;
  compute<Other>(key: string, work: () => Promise<CacheableReply | Other>): Promise<Reply | Other>;
  clear(): void;
}

export interface CacheableReply extends Reply {
  readonly cacheable: boolean;
  /** Prisma models that the response was read from. */
  readonly models: readonly string[];
}

export interface ResponseCacheOptions {
  /** Provides a change counter for each table. `current` runs on every request, so it must be fast. */
  readonly revision: { current(): TableVersions };
  readonly tables: Tables;
  /** Total size limit for responses and keys. 0 disables the cache. */
  readonly maxBytes: number;
}

interface CacheEntry {
  readonly response: CachedResponse;
  readonly tables: readonly string[];
  /** The change counters of the database tables when this entry was last confirmed to be up to date. */
  versions: TableVersions;
}

const recentKeyCapacity = 1000;

/** Estimated memory used by each cache entry in addition to its key and body. */
const entryOverheadBytes = 1000;

export function createResponseCache({ revision, tables, maxBytes }: ResponseCacheOptions): ResponseCache {
  const entries = createEntries(maxBytes);
  /**
   * Hashes of recently requested keys. A response is cached only when it is requested a second time, so
   * one-off requests use no cache space.
   */
  const seen = new RecentKeys(recentKeyCapacity);
  /** Number of `clear` calls, used to avoid caching a response that was computed during a clear. */
  let clears = 0;
  async function compute<Other>(
    key: string,
    work: () => Promise<CacheableReply | Other>,
  ): Promise<Reply | Other> {
    const versions = revision.current();
    const clearsBefore = clears;
    const result = await work();
    if (!isCacheable(result)) return result;
    const { cacheable, models, ...reply }: CacheableReply = result;
    if (!cacheable) return reply;
    const tagged = withEtag(reply);
    const name = hash('sha1', key, 'base64');
    if (!seen.has(name)) seen.add(name);
    else if (clearsBefore === clears) {
      const response = createCachedResponse(tagged);
      entries.set(key, { tables: resolveTableNames(tables, models), versions, response });
    }
    return tagged;
  }
  return {
    find: (key) => {
      const entry = entries.get(key);
      if (!entry) return undefined;
      const now = revision.current();
      if (isUnchanged(entry.tables, entry.versions, now)) {
        entry.versions = now;
        return entry.response;
      }
      entries.delete(key);
      return undefined;
    },
    compute,
    clear: () => {
      clears += 1;
      entries.clear();
    },
  };
}

/** Creates the LRU cache. A single entry may use at most a quarter of its capacity. */
function createEntries(maxBytes: number): LRUCache<string, CacheEntry> {
  return new LRUCache({
    maxSize: Math.max(1, maxBytes),
    maxEntrySize: Math.max(1, Math.floor(maxBytes / 4)),
    sizeCalculation: ({ response }, key) => Math.ceil(response.size) + key.length + entryOverheadBytes,
  });
}

/** Adds a strong ETag for conditional requests. */
function withEtag(reply: Reply): Reply {
  const etag = computeEtag(reply.body);
  return { ...reply, headers: { 'cache-control': 'private, no-cache', etag, ...reply.headers } };
}

function isCacheable(result: unknown): result is CacheableReply {
  return typeof result === 'object' && result !== null && 'cacheable' in result;
}

/** A cached response in one content encoding. */
export interface ResponseVariant {
  /** The status and headers, with an empty body. */
  readonly head: Reply;
  readonly serialized: SerializedReply;
}

export interface CachedResponse {
  /** Returns the response in an encoding that `Accept-Encoding` allows. Compressed bodies are cached. */
  getVariant(accepted: string | string[] | undefined): ResponseVariant;
  /** Estimated total size of the response in all content encodings, in bytes. */
  readonly size: number;
}

export function createCachedResponse(reply: Reply): CachedResponse {
  if (!isCompressible(reply)) {
    const variant = createVariant(reply);
    return { getVariant: () => variant, size: variantBytes(variant) };
  }
  const plain = createVariant({ ...reply, headers: withEncodingHeaders(reply.headers, undefined) });
  const variants = new Map<ContentEncoding | undefined, ResponseVariant>([[undefined, plain]]);
  return {
    getVariant: (accepted) => {
      const encoding = negotiateEncoding(accepted);
      const response = variants.get(encoding);
      if (response || !encoding) return response ?? plain;
      const body = compressBody(Buffer.from(plain.serialized.body ?? '', 'latin1'), encoding);
      const compressed = createVariant({
        ...reply,
        headers: withEncodingHeaders(reply.headers, encoding),
        body,
      });
      variants.set(encoding, compressed);
      return compressed;
    },
    // The two compressed variants together rarely exceed half of the uncompressed size.
    size: variantBytes(plain) * 1.5,
  };
}

function createVariant(reply: Reply): ResponseVariant {
  return { head: { ...reply, body: '' }, serialized: serializeReply(reply) };
}

function variantBytes({ serialized }: ResponseVariant): number {
  return serialized.body?.length ?? 0;
}

/** A bounded set of recently added keys. The oldest keys are evicted in batches of `size`. */
export class RecentKeys {
  readonly #size: number;
  #recent = new Set<string>();
  #older = new Set<string>();

  constructor(size: number) {
    this.#size = size;
  }

  has(key: string): boolean {
    return this.#recent.has(key) || this.#older.has(key);
  }

  add(key: string): void {
    if (this.#recent.size >= this.#size) {
      this.#older = this.#recent;
      this.#recent = new Set();
    }
    this.#recent.add(key);
  }
}
