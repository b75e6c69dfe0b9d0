import { expect, test } from 'vitest';
import { createOwnerId, isOwnerDead } from '../../src/jobs/identifiers.ts';

/** Above the largest PID of Linux and macOS. */
const unusedPid = 2 ** 22 + 1;

test.each([
  ['this process', process.pid, false],
  ['another running process', process.ppid, false],
  ['a process that no longer exists', unusedPid, true],
])('isOwnerDead judges a lease of %s on this host', (_name, pid, isDead) => {
  const owner = createOwnerId(() => 0).replace(`/${process.pid}/`, `/${pid}/`);
  expect(isOwnerDead(owner)).toBe(isDead);
});
