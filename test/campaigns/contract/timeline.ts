import type { Exchange, Series } from './recording.ts';
import { announcedUpid } from './scope.ts';

/** Timestamps encoded in a UPID. */
interface UpidTimes {
  readonly node: string;
  /** Start of the worker in milliseconds since the node booted, with 10 ms resolution. */
  readonly sinceBoot: number;
  /** Epoch milliseconds, with one-second resolution. */
  readonly startedAt: number;
}

const UPID = /^UPID:([^:]+):[0-9A-F]{8}:([0-9A-F]{8,9}):([0-9A-F]{8}):/i;

/** Parses the timestamps of a UPID. Returns undefined for any other string. */
export function readUpidTimes(upid: string): UpidTimes | undefined {
  const [, node, ticks, seconds] = UPID.exec(upid) ?? [];
  if (node === undefined || ticks === undefined || seconds === undefined) return undefined;
  return { node, sinceBoot: Number.parseInt(ticks, 16) * 10, startedAt: Number.parseInt(seconds, 16) * 1000 };
}

/** Returns the start of a series in epoch milliseconds, from its first ticket or UPID. */
export function readStart(series: Series): number {
  for (const { request, response } of series.exchanges) {
    const text = `${request.headers['Cookie'] ?? ''} ${JSON.stringify(response.body)}`;
    const hex = /PVE(?::|%3A)[^:%\s]+(?:@|%40)[^:%\s]+(?::|%3A)([0-9A-F]{8})(?::|%3A)/i.exec(text)?.[1];
    if (hex !== undefined) return Number.parseInt(hex, 16) * 1000;
    const times = readUpidTimes(announcedUpid(response.body) ?? '');
    if (times !== undefined) return times.startedAt;
  }
  return Date.UTC(2026, 10, 22);
}

/**
 * Reproduces the timing of recorded requests. Responses have no timestamps, so the intervals are derived from
 * UPIDs.
 */
export class Timeline {
  readonly #starts = new Map<string, { recorded: number; replayed: number }>();

  /** Returns the milliseconds to wait from `now` to send the exchange at its recorded offset. */
  pauseBefore(exchange: Exchange, now: number): number {
    const times = readUpidTimes(announcedUpid(exchange.response.body) ?? '');
    if (times === undefined) return 0;
    const sent = times.sinceBoot - exchange.seconds * 1000;
    const start = this.#starts.get(times.node);
    if (start === undefined) {
      this.#starts.set(times.node, { recorded: sent, replayed: now });
      return 0;
    }
    return Math.max(0, start.replayed + (sent - start.recorded) - now);
  }
}

/**
 * Detects consecutive requests to one endpoint whose workers started too close together to be sequential.
 * Returns the first and last position of each burst.
 */
export function findBursts(series: Series): [number, number][] {
  const bursts: [number, number][] = [];
  for (const [index, exchange] of series.exchanges.entries()) {
    if (!overlaps(series.exchanges[index - 1], exchange)) continue;
    const open = bursts.at(-1);
    if (open?.[1] === index - 1) open[1] = index;
    else bursts.push([index - 1, index]);
  }
  return bursts;
}

function overlaps(before: Exchange | undefined, exchange: Exchange): boolean {
  if (before === undefined || before.request.path !== exchange.request.path) return false;
  if (before.request.method !== exchange.request.method) return false;
  const [first, second] = [before, exchange].map(({ response }) =>
    readUpidTimes(announcedUpid(response.body) ?? ''),
  );
  if (first === undefined || second === undefined || first.node !== second.node) return false;
  // Sequential workers start about `seconds` apart. Opening a connection alone takes 10 ms.
  return second.sinceBoot - first.sinceBoot < Math.max(10, exchange.seconds * 750);
}
