import { expect, test } from 'vitest';
import type { StepPhase } from '../../src/jobs/rows.ts';
import { computeOutcome } from '../../src/jobs/run-executor.ts';

test.each<[StepPhase[], boolean, string]>([
  [[], false, 'SUCCEEDED'],
  [[], true, 'CANCELLED'],
  [['DONE', 'DONE'], false, 'SUCCEEDED'],
  [['DONE', 'DONE'], true, 'SUCCEEDED'],
  [['DONE', 'FAILED'], false, 'PARTIAL'],
  [['FAILED'], false, 'FAILED'],
  [['DONE', 'CANCELLED'], true, 'CANCELLED'],
])(
  'the outcome of a run is computed from the step phases %j (cancelled: %s, expected outcome: %s)',
  (phases, cancelled, outcome) => {
    expect(
      computeOutcome(
        phases.map((phase) => ({ phase })),
        cancelled,
      ),
    ).toBe(outcome);
  },
);
