import { expect, test } from 'vitest';
import { isScanOverdue } from '../../../src/features/status/hub.ts';

test.each([
  [{}, 15, false],
  [{}, 16, true],
  [{ scanIntervalSeconds: 1 }, 15, false],
  [{ scanIntervalSeconds: 3600 }, 180, false],
  [{ scanIntervalSeconds: 3600 }, 181, true],
  [{ scanIntervalSeconds: null }, 72 * 60, false],
  [{ scanIntervalSeconds: null }, 73 * 60, true],
  [{ scanIntervalSeconds: 0 }, 1e6, false],
  [{ lastScanAt: null }, 1e6, false],
  [{ lastErrorAt: new Date(60_000) }, 16, false],
  [{ lastErrorAt: new Date(60_000) }, 17, true],
])('whether the scan of a cluster with %j is overdue after %i minutes: %s', (facts, minutes, expected) => {
  const cluster = { lastScanAt: new Date(0), lastErrorAt: null, scanIntervalSeconds: 300, ...facts };
  expect(isScanOverdue(cluster, minutes * 60_000)).toBe(expected);
});
