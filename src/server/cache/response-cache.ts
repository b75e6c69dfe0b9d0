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

/** What a key is made of. */
interface CacheKeyParts {
  /** What its caller may see, as a text. */
  readonly scopeKey: string;
  readonly method: string;
  readonly url: string;
  readonly headers: { readonly accept?: string; readonly 'content-type'?: string };
  /** A Buffer where there is a body. */
  readonly body?: unknown;
}

/**
 * What equal requests have in common: everything an answer can depend on besides the store. Of who asks that is what
 * they may see.
 */
export function responseCacheKey({ scopeKey, method, url, headers, body }: CacheKeyParts): string {
  const accept = headers.accept ?? '';
  if (!Buffer.isBuffer(body)) return `${scopeKey}\n${method === 'HEAD' ? 'GET' : method}\n${url}\n${accept}`;
  return `${scopeKey}\n${method}\n${url}\n${accept}\n${headers['content-type']}\n${body.toString('latin1')}`;
}

/** Whole answers to reads, each valid as long as nothing was written to the tables that it was read from. */
export interface ResponseCache {
  /** The answer of an earlier, equal request; undefined when there is none that is still true. */
  find(key: string): CachedResponse | undefined;
  /**
   * Answers by `work` and keeps the answer when it may be kept. The store is asked for its revision before the work
   * begins: what is written meanwhile makes the answer old at once.
   */
  compute(key: string, work: () => Promise<CacheableReply>): Promise<Reply>;
  compute<Other>(key: string, work: () => Promise<CacheableReply | Other>): Promise<Reply | Other>;
  /** Forgets all answers. */
  clear(): void;
}

/** A reply that says whether it may be given to others who ask the same. */
export interface CacheableReply extends Reply {
  readonly keep: boolean;
  /** The tables that it was read from, by Prisma's names. */
  readonly models: readonly string[];
}

/** What a cache is made of. */
export interface ResponseCacheOptions {
  /** Asked for each request: what it costs is the owner's business. */
  readonly revision: { current(): TableVersions };
  /** The names that the tables have in the database. */
  readonly tables: Tables;
  /** Bytes of all kept answers and their keys together. 0 keeps nothing. */
  readonly maxBytes: number;
}

/** What was the case when the work on an answer began. */
interface CacheSnapshot {
  readonly versions: TableVersions;
  /** How often all was forgotten: an answer may tell of what was to be forgotten meanwhile. */
  readonly clears: number;
}

interface CacheEntry {
  readonly response: CachedResponse;
  readonly tables: readonly string[];
  /** As of when it is known to be true. */
  versions: TableVersions;
}

/** How many requests are remembered, at least. */
const recentKeyCapacity = 1000;

/** What an entry takes besides its texts, bytes: headers, objects, its place in the map. */
const entryOverheadBytes = 1000;

/** Makes a cache. */
export function createResponseCache({ revision, tables, maxBytes }: ResponseCacheOptions): ResponseCache {
  const entries = createEntries(maxBytes);
  /** Hashes of what was asked lately: an answer is kept when it is asked for again, so that what nobody repeats takes no room. */
  const seen = new RecentKeys(recentKeyCapacity);
  let clears = 0;
  function settle({ keep, models, ...reply }: CacheableReply, key: string, begun: CacheSnapshot): Reply {
    if (!keep) return reply;
    const tagged = withEtag(reply);
    const name = hash('sha1', key, 'base64');
    const { versions } = begun;
    if (!seen.has(name)) seen.add(name);
    else if (begun.clears === clears)
      entries.set(key, {
        tables: resolveTableNames(tables, models),
        versions,
        response: createCachedResponse(tagged),
      });
    return tagged;
  }
  async function compute<Other>(
    key: string,
    work: () => Promise<CacheableReply | Other>,
  ): Promise<Reply | Other> {
    const begun = { versions: revision.current(), clears };
    const answered = await work();
    return isCacheable(answered) ? settle(answered, key, begun) : answered;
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

/** The kept answers; one that would take more than a quarter of the room is not kept. */
function createEntries(maxBytes: number): LRUCache<string, CacheEntry> {
  return new LRUCache({
    maxSize: Math.max(1, maxBytes),
    maxEntrySize: Math.max(1, Math.floor(maxBytes / 4)),
    sizeCalculation: ({ response }, key) => Math.ceil(response.size) + key.length + entryOverheadBytes,
  });
}

/** Adds a strong ETag, so that whoever has the answer already is told so with 304. */
function withEtag(reply: Reply): Reply {
  const etag = computeEtag(reply.body);
  return { ...reply, headers: { 'cache-control': 'private, no-cache', etag, ...reply.headers } };
}

function isCacheable(answered: unknown): answered is CacheableReply {
  return typeof answered === 'object' && answered !== null && 'keep' in answered;
}

/** An answer that is kept, as it is sent to some clients. */
export interface ResponseVariant {
  /** The reply without its body. */
  readonly head: Reply;
  readonly serialized: SerializedReply;
}

/** An answer that is kept. */
export interface CachedResponse {
  /** As a client takes it, by its header Accept-Encoding. Each encoding is made once. */
  getVariant(accepted: string | string[] | undefined): ResponseVariant;
  /** What it takes at most, bytes. */
  readonly size: number;
}

/** Keeps a reply. */
export function createCachedResponse(reply: Reply): CachedResponse {
  if (!isCompressible(reply)) {
    const form = createVariant(reply);
    return { getVariant: () => form, size: variantBytes(form) };
  }
  const plain = createVariant({ ...reply, headers: withEncodingHeaders(reply.headers, undefined) });
  const forms = new Map<ContentEncoding | undefined, ResponseVariant>([[undefined, plain]]);
  return {
    getVariant: (accepted) => {
      const encoding = negotiateEncoding(accepted);
      const response = forms.get(encoding);
      if (response || !encoding) return response ?? plain;
      const body = compressBody(Buffer.from(plain.serialized.body ?? '', 'latin1'), encoding);
      const made = createVariant({ ...reply, headers: withEncodingHeaders(reply.headers, encoding), body });
      forms.set(encoding, made);
      return made;
    },
    // Both encodings together are seldom half as long as the answer.
    size: variantBytes(plain) * 1.5,
  };
}

function createVariant(reply: Reply): ResponseVariant {
  return { head: { ...reply, body: '' }, serialized: serializeReply(reply) };
}

function variantBytes({ serialized }: ResponseVariant): number {
  return serialized.body?.length ?? 0;
}

/** Remembers what came lately, between `size` and twice as many of them, without a look at each that is forgotten. */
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
