import type { Caller } from '../access/caller.ts';
import type { Clock } from '../lib/clock.ts';
import { replyError, type Reply } from './response/reply.ts';

/** How much of one caller is served in a minute; 0 = any number. */
export interface RequestLimits {
  readonly requests: number;
  /** Mutation fields and browser logins, each of which writes an audit row. */
  readonly mutations: number;
}

/** What each caller may still ask for. */
export interface RateLimiter {
  /**
   * Takes `count` from what a caller has left. What begins within the limit is served whole.
   *
   * @returns undefined, or the seconds until there is something left again: then nothing was taken.
   */
  take(asker: string, count: number): number | undefined;
}

const windowMs = 60_000;

/** Gives each caller `most` a minute. All of them begin anew at the same moment, so that nothing is kept of who has gone. */
export function createRateLimiter(most: number, clock: Pick<Clock, 'now'>): RateLimiter {
  if (most === 0) return { take: () => undefined };
  let began = Number.NEGATIVE_INFINITY;
  let taken = new Map<string, number>();
  return {
    take: (asker, count) => {
      const now = clock.now();
      // A clock that was set back begins anew as well.
      if (now >= began + windowMs || now < began) {
        began = now;
        taken = new Map();
      }
      const before = taken.get(asker) ?? 0;
      if (before >= most) return Math.ceil((began + windowMs - now) / 1000);
      taken.set(asker, before + count);
      return undefined;
    },
  };
}

/** Returns the 429 response for a caller who may retry after `seconds`. */
export function tooManyRequests(seconds: number): Reply {
  const message = `this is more than one caller may ask for in a minute: ask again in ${seconds} s`;
  return replyError(429, message, { 'retry-after': String(seconds) });
}

/** How many streams there may be at once. */
export interface StreamLimits {
  /** Of one caller. */
  readonly each: number;
  readonly all: number;
}

/** Room for streams: each takes memory and a turn with every change, so nobody gets all of it. */
export interface StreamLimiter {
  /** Takes a place. Returns what gives it back; undefined where none is free. */
  take(caller: Pick<Caller, 'name' | 'tokenId'>, origin: string): (() => void) | undefined;
}

/** Makes the places of a server. */
export function createStreamLimiter({ each, all }: StreamLimits): StreamLimiter {
  const taken = new Map<string, number>();
  let total = 0;
  return {
    take: (caller, origin) => {
      const key = rateLimitKey(caller, origin);
      const own = taken.get(key) ?? 0;
      if (own >= each || total >= all) return undefined;
      taken.set(key, own + 1);
      total += 1;
      return () => {
        total -= 1;
        const left = (taken.get(key) ?? 1) - 1;
        if (left > 0) taken.set(key, left);
        else taken.delete(key);
      };
    },
  };
}

/** Who limits are counted for: a token of the store, wherever it is used; who has none is told apart by address. */
export function rateLimitKey(
  { name, tokenId }: Pick<Caller, 'name' | 'tokenId'>,
  origin: string | null,
): string {
  return tokenId === null ? `${name} ${origin}` : `token ${tokenId}`;
}
