import { expect, test } from 'vitest';
import type { Blocker, FailedAttempt } from '../../../src/features/placements/index.ts';
import { assessWork } from '../../../src/features/placements/outstanding.ts';

const failure: FailedAttempt = {
  kind: 'REPLICA',
  code: 'FORBIDDEN',
  message: 'Forbidden',
  sourceVmid: 9000,
  sourceGeneration: null,
  runId: 1,
  failedAt: 0,
  inputs: {},
};

test.each<[Blocker['kind'][], number, boolean]>([
  [[], 4, true],
  [[], 5, false],
  [['FAILED'], 4, true],
  [['FAILED'], 5, false],
  [['PENDING'], 4, false],
  [['DEGRADED'], 4, true],
  [['BLOCKED'], 5, true],
  [['BLOCKED', 'PENDING'], 5, true],
])('work with the findings %j is held back %i minutes after its failure: %s', (kinds, minutes, expected) => {
  const planBlockers = kinds.map((kind) => ({ kind }));
  const now = minutes * 60_000;
  const { isPossible, retryAt = now } = assessWork(planBlockers, failure, now);
  expect(!isPossible || retryAt > now).toBe(expected);
});
