/** Compares strings by UTF-16 code unit, independently of the locale. */
export function compareStrings(a: string, b: string): number {
  return Number(a > b) - Number(a < b);
}
