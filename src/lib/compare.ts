/** Compares strings by UTF-16 code unit, independently of the locale. */
export function compareStrings(a: string, b: string): number {
  return Number(a > b) - Number(a < b);
}

/** Returns whether a dotted version number, such as `9.2.11`, is lower than `minimum`, such as `10.0`. */
export function isOlderVersion(version: string, minimum: string): boolean {
  return version.localeCompare(minimum, 'en', { numeric: true }) < 0;
}
