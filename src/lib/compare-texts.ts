/** For sorting: by code units, which depends on no language. */
export function compareTexts(a: string, b: string): number {
  return Number(a > b) - Number(a < b);
}
