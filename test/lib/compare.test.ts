import { expect, it } from 'vitest';
import { compareStrings } from '../../src/lib/compare.ts';

it("compareStrings matches JavaScript's default sort order", () => {
  const texts = ['pve2', 'pve10', 'Pve1', '', 'ü', 'pve2'];
  expect(texts.toSorted(compareStrings)).toEqual(texts.toSorted());
  expect([compareStrings('a', 'a'), compareStrings('a', 'b'), compareStrings('b', 'a')]).toEqual([0, -1, 1]);
});
