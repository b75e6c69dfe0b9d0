import { expect, test } from 'vitest';
import { describeProcessFailure } from '../../scripts/process-failure.ts';

const createError = (code: string) => Object.assign(new Error(`spawnSync node ${code}`), { code });

test.each([
  ['timed out after 120 seconds', { error: createError('ETIMEDOUT'), signal: 'SIGTERM', status: null }],
  ['ENOENT', { error: createError('ENOENT'), signal: null, status: null }],
  ['SIGKILL', { signal: 'SIGKILL', status: null }],
  ['exit code 3', { signal: null, status: 3 }],
] as const)('a failure is described with its cause: %s', (cause, result) => {
  expect(describeProcessFailure(result, 120_000)).toContain(cause);
});
