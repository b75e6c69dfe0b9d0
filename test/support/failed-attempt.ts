import type { FailedAttempt } from '../../src/features/placements/index.ts';

/** Builds the failure of a first attempt. Without a `node` or `linkTo`, it matches no planned work. */
export function failedAttempt(fields: Partial<FailedAttempt>): FailedAttempt {
  return {
    kind: 'REPLICA',
    sourceVmid: 100,
    sourceGeneration: null,
    runId: 12,
    failedAt: 0,
    code: 'FORBIDDEN',
    message: 'The clone on pve1 failed: no.',
    inputs: {},
    ...fields,
  };
}
