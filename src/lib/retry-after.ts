/**
 * Converts a Retry-After header to milliseconds from `now`, at most `maxMs`. Returns undefined if the header is
 * missing or invalid.
 *
 * @see RFC 9110, section 10.2.3
 */
export function parseRetryAfter(header: string | undefined, now: number, maxMs: number): number | undefined {
  if (header === undefined) return undefined;
  const ms = /^\d+(\.\d+)?$/.test(header) ? Math.ceil(Number(header) * 1000) : Date.parse(header) - now;
  return ms > 0 ? Math.min(ms, maxMs) : undefined;
}
