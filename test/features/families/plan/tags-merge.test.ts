import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isSameTags, mergeTags } from '../../../../src/features/families/plan/tags.ts';

/** Whether a guest has a tag in the end, by whether it has it, we want it, wanted it before, and alone decide about it. */
const table: readonly [has: number, wants: number, before: number, own: number, result: number][] = [
  [0, 0, 0, 0, 0],
  [0, 0, 0, 1, 0],
  [0, 0, 1, 0, 0],
  [0, 0, 1, 1, 0],
  // New in what we want.
  [0, 1, 0, 0, 1],
  [0, 1, 0, 1, 1],
  // Somebody took it off.
  [0, 1, 1, 0, 0],
  [0, 1, 1, 1, 1],
  // Somebody put it there.
  [1, 0, 0, 0, 1],
  [1, 0, 0, 1, 0],
  // We do not want it any more.
  [1, 0, 1, 0, 0],
  [1, 0, 1, 1, 0],
  [1, 1, 0, 0, 1],
  [1, 1, 0, 1, 1],
  [1, 1, 1, 0, 1],
  [1, 1, 1, 1, 1],
];

const rows = fc.uniqueArray(fc.record({ name: fc.stringMatching(/^[a-z][a-z0-9]{0,3}$/), row: fc.nat(15) }), {
  selector: ({ name }) => name,
  maxLength: 12,
});

describe('mergeTags', () => {
  it('decides about each tag by itself, whatever its case', () => {
    fc.assert(
      fc.property(rows, fc.boolean(), (tags, isLoud) => {
        const pick = (column: 0 | 1 | 2 | 3 | 4) =>
          tags.filter(({ row }) => table[row]?.[column] === 1).map(({ name }) => name);
        const facts = { wanted: pick(1), before: pick(2), own: pick(3) };
        const current = pick(0).map((name) => (isLoud ? name.toUpperCase() : name));
        const merged = mergeTags({ ...facts, current });
        expect(merged.map((name) => name.toLowerCase()).toSorted()).toEqual(pick(4).toSorted());
        // What somebody wrote stays as it was written.
        expect(merged.filter((name) => current.includes(name))).toEqual(
          current.filter((name) => merged.includes(name)),
        );
        // Done once, there is nothing left to do.
        expect(mergeTags({ ...facts, before: facts.wanted, current: merged })).toEqual(merged);
      }),
    );
  });
});

describe('isSameTags', () => {
  it.each([
    [['a', 'B'], ['b', 'A'], true],
    [['a', 'a'], ['a'], true],
    [['a'], [], false],
    [[], ['a'], false],
    [['a', 'b'], ['a', 'c'], false],
  ])('%o and %o: %o', (one, other, expected) => {
    expect(isSameTags(one, other)).toBe(expected);
  });
});
