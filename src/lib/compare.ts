/** For sorting: by code units, which depends on no language. */
export function compareStrings(a: string, b: string): number {
  return Number(a > b) - Number(a < b);
}
