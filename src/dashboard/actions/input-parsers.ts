/** Lists and numbers as they are typed into fields of forms. */

/** Texts that commas part. */
export function parseList(text: string): string[] {
  return text
    .split(',')
    .map((part) => part.trim())
    .filter(Boolean);
}

/** 0 where there is no whole number that the API knows: no field takes it, and the server says what it would. */
export function parseInteger(text: string): number {
  const value = Number(text);
  return Number.isInteger(value) && value < 2 ** 31 ? value : 0;
}

/** A range of VMIDs; none where both ends are empty. */
export function parseVmidRange(first: string, last: string): { first: number; last: number } | null {
  return first.trim() || last.trim() ? { first: parseInteger(first), last: parseInteger(last) } : null;
}
