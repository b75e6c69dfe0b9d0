import { expect, test } from 'vitest';
import { assessFailures } from '../../../src/features/builds/failures.ts';

const repeat = (length: number) => Array.from({ length }, () => 'MIRROR_UNREACHABLE');

test.each([
  [[], Infinity, false],
  [repeat(1), 15, true],
  [['NODE_UNAVAILABLE', 'NO_SPACE', 'STORAGE_FULL', 'BOOT_INTERRUPTED'], 120, true],
  [repeat(5), 240, false],
  [repeat(50), 240, false],
  [['SIGNATURE_INVALID'], 1440, false],
  [['NO_SPACE', 'BOOT_TEST_FAILED'], 1440, false],
  [['NO_SPACE', 'IMAGE_REVOKED'], Infinity, false],
  [['BOOT_TEST_FAILED', 'MIRROR_UNREACHABLE'], 15, false],
  [[...repeat(5), 'IMAGE_REVOKED', 'MIRROR_UNREACHABLE'], 15, true],
])('after %o, the next attempt follows in %d minutes', (codes, minutes, isTolerated) => {
  const runs = codes.map((errorCode) => ({ errorCode }));
  expect(assessFailures(runs)).toEqual({ retryDelayMs: minutes * 60_000, isTolerated });
});
