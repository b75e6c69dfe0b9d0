import { describe, expect, it } from 'vitest';
import { mayHaveChangedSinceCopy } from '../../../src/inventory/lineage/generation.ts';

const at = (second: number) => new Date(second * 1000);
const reopened = { reopenedAt: at(10) };

describe('mayHaveChangedSinceCopy', () => {
  it.each([
    [
      'returns false if the original was converted to a VM before the copy was created',
      { createdAt: at(11), copiedAt: null },
      false,
    ],
    [
      'returns false if the original was converted to a VM at the moment the copy was created',
      { createdAt: at(10), copiedAt: null },
      false,
    ],
    [
      'returns true if the original was converted to a VM after the copy was created',
      { createdAt: at(9), copiedAt: null },
      true,
    ],
    [
      'returns true if the original was converted to a VM during copying',
      { createdAt: at(11), copiedAt: at(9) },
      true,
    ],
  ])('%s', (_when, copy, since) => {
    expect(mayHaveChangedSinceCopy(reopened, copy)).toBe(since);
  });

  it('returns false if the original was never converted to a VM, or if either template is unknown', () => {
    const copy = { createdAt: at(9), copiedAt: null };
    expect(mayHaveChangedSinceCopy({ reopenedAt: null }, copy)).toBe(false);
    expect(mayHaveChangedSinceCopy(undefined, copy)).toBe(false);
    expect(mayHaveChangedSinceCopy(reopened, undefined)).toBe(false);
  });
});
