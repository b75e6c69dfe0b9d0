/** Parsers for lists and numbers entered in text fields. */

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
  return Number.isInteger(value) && value < 2 ** 31 ? value : 0;
}

/** Parses a VMID range. Returns null if both bounds are empty. */
export function parseVmidRange(first: string, last: string): { first: number; last: number } | null {
  return first.trim() || last.trim() ? { first: parseInteger(first), last: parseInteger(last) } : null;
}
