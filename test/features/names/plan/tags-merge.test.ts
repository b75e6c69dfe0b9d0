import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isSameTags, mergeTags } from '../../../../src/features/names/plan/tags.ts';

/** Truth table for one tag: present, desired now, desired before, exclusively managed, and the result. */
const table: readonly [has: number, wants: number, before: number, own: number, result: number][] = [
  [0, 0, 0, 0, 0],
  [0, 0, 0, 1, 0],
  [0, 0, 1, 0, 0],
  [0, 0, 1, 1, 0],
  // The tag is newly desired.
  [0, 1, 0, 0, 1],
  [0, 1, 0, 1, 1],
  // A user removed the tag.
  [0, 1, 1, 0, 0],
  [0, 1, 1, 1, 1],
  // A user added the tag.
  [1, 0, 0, 0, 1],
  [1, 0, 0, 1, 0],
  // The tag is no longer desired.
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
  it('decides separately for each tag whether to add, keep or remove it, ignoring case', async () => {
    await fc.assert(
      fc.property(rows, fc.boolean(), (tags, isUpperCase) => {
        const pick = (column: 0 | 1 | 2 | 3 | 4) =>
          tags.filter(({ row }) => table[row]?.[column] === 1).map(({ name }) => name);
        const facts = { wanted: pick(1), before: pick(2), own: pick(3) };
        const current = pick(0).map((name) => (isUpperCase ? name.toUpperCase() : name));
        const merged = mergeTags({ ...facts, current });
        expect(merged.map((name) => name.toLowerCase()).toSorted()).toEqual(pick(4).toSorted());
        // Existing tags keep their case and order.
        expect(merged.filter((name) => current.includes(name))).toEqual(
          current.filter((name) => merged.includes(name)),
        );
        // Merging is idempotent.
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
  ])('compares the tag lists %o and %o, ignoring case and order (equal: %o)', (first, other, expected) => {
    expect(isSameTags(first, other)).toBe(expected);
  });
});
