/** Parsers for values from form fields and URL parameters. */

/** Splits a comma-separated list and drops empty items. */
export function parseList(text: string): string[] {
  return text
    .split(',')
    .map((part) => part.trim())
    .filter(Boolean);
}

/** Parses a GraphQL `Int`. Returns 0 for invalid input, leaving the server to report the valid range. */
export function parseInteger(text: string): number {
  const value = Number(text);
  return Number.isInteger(value) && Math.abs(value) < 2 ** 31 ? value : 0;
}

/** Parses a VMID range. Returns null if both bounds are empty. */
export function parseVmidRange(first: string, last: string): { first: number; last: number } | null {
  return first.trim() || last.trim() ? { first: parseInteger(first), last: parseInteger(last) } : null;
}

/** Returns whether `text` is one of the keys of `labels`. */
export function isOption<Value extends string>(
  labels: Readonly<Record<Value, string>>,
  text: string | undefined,
): text is Value {
  return text !== undefined && Object.hasOwn(labels, text);
}
