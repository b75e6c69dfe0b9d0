import { describe, expect, it } from 'vitest';
import { isReopenedSince } from '../../../src/inventory/lineage/generation.ts';

const at = (second: number) => new Date(second * 1000);
const reopened = { reopenedAt: at(10) };

describe('an original that was no template for a while', () => {
  it.each([
    ['before the copy was made', { createdAt: at(11), copiedAt: null }, false],
    ['as the copy was made', { createdAt: at(10), copiedAt: null }, false],
    ['after the copy was made', { createdAt: at(9), copiedAt: null }, true],
    ['while it was copied', { createdAt: at(11), copiedAt: at(9) }, true],
  ])('%s', (_when, copy, since) => {
    expect(isReopenedSince(reopened, copy)).toBe(since);
  });

  it('as far as is known', () => {
    const copy = { createdAt: at(9), copiedAt: null };
    expect(isReopenedSince({ reopenedAt: null }, copy)).toBe(false);
    expect(isReopenedSince(undefined, copy)).toBe(false);
    expect(isReopenedSince(reopened, undefined)).toBe(false);
  });
});
