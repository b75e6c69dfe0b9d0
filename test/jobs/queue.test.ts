import { expect, test } from 'vitest';
import { isBlockedRollback } from '../../src/jobs/queue.ts';

/** This task started 4,096 seconds after the epoch. */
const upid = 'UPID:pve1:00000001:00000001:00001000:qmdestroy:100:root@pam:';
const now = 4_200_000;

test.each([
  ['has just begun', {}, false],
  ['waits for a lock', { waitingFor: 'the lock' }, true],
  ['waits for a retry', { notBefore: new Date(now + 1) }, true],
  ['waits for a silent task', { upid }, true],
  ['waits for a task that has just started', { upid: upid.replace('00001000', '00001060') }, false],
  ['waits for a task that advances', { upid, progressAt: new Date(now - 1000) }, false],
  ['is no rollback', { phase: 'MIGRATING', waitingFor: 'the lock' }, false],
] as const)('whether a step that %s is a blocked rollback', (_name, change, expected) => {
  const step = {
    phase: 'ROLLING_BACK',
    waitingFor: null,
    notBefore: null,
    upid: null,
    progressAt: null,
  } as const;
  expect(isBlockedRollback({ ...step, ...change }, now)).toBe(expected);
});
