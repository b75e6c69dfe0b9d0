import { expect, test } from 'vitest';
import { canRetry, isRetryDestructive } from '../../../../src/dashboard/pages/runs/run-model.ts';
import { matchesRun, readRunFilter } from '../../../../src/dashboard/pages/runs/runs.tsx';
import { createRun, createStep } from '../../support/rows.ts';

const isOperator = (role: string) => role === 'OPERATOR';

test('canRetry allows an authorized user to retry a finished run with failed steps', () => {
  const finished = { status: 'FINISHED', steps: [createStep({ phase: 'FAILED' })] } as const;
  expect(canRetry({ ...finished, kind: 'REPLICATION' }, isOperator)).toBe(true);
  expect(canRetry({ ...finished, kind: 'REMOVAL' }, isOperator)).toBe(false);
  expect(canRetry({ ...finished, kind: 'REPLICATION', status: 'RUNNING' }, isOperator)).toBe(false);
  expect(
    canRetry({ ...finished, kind: 'REPLICATION', steps: [createStep({ phase: 'DONE' })] }, isOperator),
  ).toBe(false);
});

test.each([
  ['REPLICATION', 'REPLICA', 'FAILED', false],
  ['REPLICATION', 'REMOVE', 'DONE', false],
  ['REPLICATION', 'REMOVE', 'CANCELLED', true],
  ['BUILD', 'BUILD', 'FAILED', true],
  ['REMOVAL', 'REMOVE', 'FAILED', true],
  ['CLASS_RESET', 'CLASS_STUDENT', 'FAILED', true],
] as const)('retrying a %s run whose %s step is %s deletes guests: %s', (kind, step, phase, expected) => {
  expect(isRetryDestructive({ kind, steps: [{ kind: step, phase, vmid: 100 }] })).toBe(expected);
});

test('the run list reads its filter from URL parameters and ignores unknown values', () => {
  const filter = readRunFilter({ cluster: 'lab', kind: 'toString', status: 'QUEUED' });
  expect(filter).toEqual({ cluster: 'lab', kind: undefined, status: 'QUEUED' });
  expect(matchesRun(createRun({ status: 'QUEUED' }), filter)).toBe(true);
  expect(matchesRun(createRun(), filter)).toBe(false);
  expect(matchesRun(createRun({ status: 'QUEUED', clusterId: 'beta' }), filter)).toBe(false);
});
