import { expect, it } from 'vitest';
import { compareTexts } from '../../src/lib/compare-texts.ts';

it('sorts like a plain sort, and leaves equals in their order', () => {
  const texts = ['pve2', 'pve10', 'Pve1', '', 'ü', 'pve2'];
  expect(texts.toSorted(compareTexts)).toEqual(texts.toSorted());
  expect([compareTexts('a', 'a'), compareTexts('a', 'b'), compareTexts('b', 'a')]).toEqual([0, -1, 1]);
});
