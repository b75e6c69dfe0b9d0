import type { Clock } from '../lib/clock.ts';
import { replyError, type Reply } from './answers/reply.ts';

/** How much of one caller is served in a minute; 0 = any number. */
export interface RequestLimits {
  readonly requests: number;
  /** Mutation fields and browser logins, each of which writes an audit row. */
  readonly mutations: number;
}

/** What each caller may still ask for. */
export interface Allowance {
  /**
   * Takes `count` from what a caller has left. What begins within the limit is served whole.
   *
   * @returns undefined, or the seconds until there is something left again: then nothing was taken.
   */
  take(asker: string, count: number): number | undefined;
}

const minute = 60_000;

/** Gives each caller `most` a minute. All of them begin anew at the same moment, so that nothing is kept of who has gone. */
export function createAllowance(most: number, clock: Pick<Clock, 'now'>): Allowance {
  if (most === 0) return { take: () => undefined };
  let began = Number.NEGATIVE_INFINITY;
  let taken = new Map<string, number>();
  return {
    take: (asker, count) => {
      const now = clock.now();
      // A clock that was set back begins anew as well.
      if (now >= began + minute || now < began) {
        began = now;
        taken = new Map();
      }
      const before = taken.get(asker) ?? 0;
      if (before >= most) return Math.ceil((began + minute - now) / 1000);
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
