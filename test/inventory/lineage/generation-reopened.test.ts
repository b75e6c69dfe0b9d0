import { describe, expect, it } from 'vitest';
import { isReopenedSince } from '../../../src/inventory/lineage/generation.ts';

const at = (second: number) => new Date(second * 1000);
const reopened = { reopenedAt: at(10) };

describe('isReopenedSince', () => {
  it.each([
    [
      'is false if the original was reopened before the copy was created',
      { createdAt: at(11), copiedAt: null },
      false,
    ],
    ['is false if both times are equal', { createdAt: at(10), copiedAt: null }, false],
    [
      'is true if the original was reopened after the copy was created',
      { createdAt: at(9), copiedAt: null },
      true,
    ],
    ['is true if the original was reopened during copying', { createdAt: at(11), copiedAt: at(9) }, true],
  ])('%s', (_when, copy, since) => {
    expect(isReopenedSince(reopened, copy)).toBe(since);
  });

  it('is false if the original was never reopened or a row is missing', () => {
    const copy = { createdAt: at(9), copiedAt: null };
    expect(isReopenedSince({ reopenedAt: null }, copy)).toBe(false);
    expect(isReopenedSince(undefined, copy)).toBe(false);
    expect(isReopenedSince(reopened, undefined)).toBe(false);
  });
});
