import { expect, test } from 'vitest';
import { findButton } from '../../../../src/dashboard/pages/problems/remedy-buttons.ts';

test.each(['scanCluster', 'resumeReplication', 'resumeLink', 'replicate', 'retryReplicationRun'])(
  '%s needs a confirmation only if it deletes something',
  (mutation) => {
    expect(findButton({ mutation, isDestructive: false })?.needsConfirmation).toBe(false);
    expect(findButton({ mutation, isDestructive: true })?.needsConfirmation).toBe(true);
  },
);

test.each(['adoptTemplate', 'recoverTemplate', 'rollbackChannel'])(
  '%s always needs a confirmation',
  (mutation) => {
    expect(findButton({ mutation, isDestructive: false })?.needsConfirmation).toBe(true);
  },
);

test('a shell command has no button', () => {
  expect(findButton({ mutation: null, isDestructive: false })).toBeUndefined();
});
