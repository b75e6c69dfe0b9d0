import type { Random } from './clock.ts';

const alphabet = 'abcdefghijklmnopqrstuvwxyz0123456789';
const tokenLength = 20;

/** Creates a random 103-bit token for lineage markers and lease owner IDs. */
export function createToken(random: Random): string {
  return Array.from(
    { length: tokenLength },
    () => alphabet[Math.floor(random() * alphabet.length)] ?? 'a',
  ).join('');
}
