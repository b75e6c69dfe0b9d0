import prettyMs from 'pretty-ms';

const day = 86_400;

/** A moment for people, seen from `now` (epoch milliseconds): `just now`, `5m ago`, `in 2h`; the date where it is long ago. */
export function formatRelative(time: Date, now: number): string {
  const seconds = Math.round((now - time.getTime()) / 1000);
  const distance = Math.abs(seconds);
  if (distance < 5) return seconds < 0 ? 'now' : 'just now';
  if (distance >= 30 * day) return time.toISOString().slice(0, 10);
  const text = prettyMs(distance * 1000, { compact: true });
  return seconds < 0 ? `in ${text}` : `${text} ago`;
}
