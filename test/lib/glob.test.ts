import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { matchesAnyGlob, matchesGlob } from '../../src/lib/glob.ts';

describe('matchesGlob', () => {
  it.each<[string, string, boolean]>([
    ['debian-*', 'debian-12', true],
    ['debian-*', 'my-debian-12', false],
    ['pve?', 'pve1', true],
    ['pve?', 'pve10', false],
    ['a.c', 'abc', false],
    ['*', '', true],
  ])('given the pattern %j and the text %j, returns %s', (pattern, text, expected) => {
    expect(matchesGlob(pattern, text)).toBe(expected);
  });

  it('agrees with the equivalent regular expression', async () => {
    const strings = fc.string({ unit: fc.constantFrom('a', 'b', '*', '?'), maxLength: 8 });
    await fc.assert(
      fc.property(strings, strings, (pattern, text) => {
        const source = pattern.replaceAll('*', '.*').replaceAll('?', '.');
        expect(matchesGlob(pattern, text)).toBe(new RegExp(`^${source}$`).test(text));
      }),
      { numRuns: 2000 },
    );
  });

  it('avoids exponential backtracking with many wildcards', () => {
    expect(matchesGlob(`${'*a'.repeat(30)}b`, 'a'.repeat(200))).toBe(false);
  });

  it('matches a pattern without wildcards literally', async () => {
    const plain = fc.string({ unit: 'binary' }).filter((text) => !/[*?]/.test(text));
    await fc.assert(
      fc.property(plain, plain, (pattern, text) => {
        expect(matchesGlob(pattern, pattern)).toBe(true);
        expect(matchesGlob(pattern, text)).toBe(pattern === text);
        expect(matchesAnyGlob([text, `${pattern}*`], `${pattern}${text}`)).toBe(true);
      }),
    );
  });
});
