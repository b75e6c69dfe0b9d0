/**
 * Parses a count from an option.
 *
 * @throws {RangeError} If the value is not a non-negative integer.
 */
export function parseCount(text: string): number {
  if (/^\d+$/.test(text)) return Number(text);
  throw new RangeError(`Expected a non-negative integer, got ${text}`);
}
