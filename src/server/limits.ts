import type { Caller } from '../access/caller.ts';
import type { Clock } from '../lib/clock.ts';
import { replyError, type Reply } from './response/reply.ts';

/** Per-minute rate limits for each caller. 0 means unlimited. */
export interface RequestLimits {
  readonly requests: number;
  /** Maximum number of mutations and browser logins per minute. Bounds the growth of the audit log. */
  readonly mutations: number;
}

export interface RateLimiter {
  /**
   * Consumes `count` units of a caller's quota. The request is allowed as long as some quota remains, even if
   * `count` exceeds the remainder.
   *
   * @returns Undefined if the request is allowed, otherwise the seconds until the quota resets.
   */
  take(key: string, count: number): number | undefined;
}

const windowMs = 60_000;

/**
 * Creates a fixed-window rate limiter that allows each caller `limit` units per minute. All counters are
 * reset together, so no state is kept for idle callers.
 */
export function createRateLimiter(limit: number, clock: Pick<Clock, 'now'>): RateLimiter {
  if (limit === 0) return { take: () => undefined };
  let windowStart = Number.NEGATIVE_INFINITY;
  let counts = new Map<string, number>();
  return {
    take: (key, count) => {
      const now = clock.now();
      // Also start a new window if the clock was set back.
      if (now >= windowStart + windowMs || now < windowStart) {
        windowStart = now;
        counts = new Map();
      }
      const before = counts.get(key) ?? 0;
      if (before >= limit) return Math.ceil((windowStart + windowMs - now) / 1000);
      counts.set(key, before + count);
      return undefined;
    },
  };
}

/** Returns the 429 response for a caller who may retry after `seconds`. */
export function tooManyRequests(seconds: number): Reply {
  const message = `Rate limit exceeded. Retry in ${seconds} s.`;
  return replyError(429, message, { 'retry-after': String(seconds) });
}

/** Maximum numbers of concurrent streams. */
export interface StreamLimits {
  /** Maximum number of concurrent streams per caller. */
  readonly each: number;
  readonly all: number;
}

/** Limits the number of concurrent subscription streams, to bound memory and CPU use. */
export interface StreamLimiter {
  /** Reserves a slot for a stream. Returns a release function, or undefined if a limit is reached. */
  take(caller: Pick<Caller, 'name' | 'tokenId'>, clientAddress: string): (() => void) | undefined;
}

export function createStreamLimiter({ each, all }: StreamLimits): StreamLimiter {
  const counts = new Map<string, number>();
  let total = 0;
  return {
    take: (caller, clientAddress) => {
      const key = rateLimitKey(caller, clientAddress);
      const active = counts.get(key) ?? 0;
      if (active >= each || total >= all) return undefined;
      counts.set(key, active + 1);
      total += 1;
      return () => {
        total -= 1;
        const left = (counts.get(key) ?? 1) - 1;
        if (left > 0) counts.set(key, left);
        else counts.delete(key);
      };
    },
  };
}

/** Returns a caller's rate limit key: the token ID if available, or else the caller's name and IP address. */
export function rateLimitKey(
  { name, tokenId }: Pick<Caller, 'name' | 'tokenId'>,
  clientAddress: string | null,
): string {
  return tokenId === null ? `${name} ${clientAddress}` : `token ${tokenId}`;
}
