import { expect, test } from 'vitest';
import { canRetry } from '../../../../src/dashboard/pages/runs/run-model.ts';
import { matchesRun, readRunFilter } from '../../../../src/dashboard/pages/runs/runs.tsx';
import { createRun, createStep } from '../../support/rows.ts';

const isOperator = (role: string) => role === 'OPERATOR';

test('what is left of a run is done again by who may begin such a run', () => {
  const over = { status: 'FINISHED', steps: [createStep({ phase: 'FAILED' })] } as const;
  expect(canRetry({ ...over, kind: 'REPLICATION' }, isOperator)).toBe(true);
  expect(canRetry({ ...over, kind: 'REMOVAL' }, isOperator)).toBe(false);
  expect(canRetry({ ...over, kind: 'REPLICATION', status: 'RUNNING' }, isOperator)).toBe(false);
  expect(canRetry({ ...over, kind: 'REPLICATION', steps: [createStep({ phase: 'DONE' })] }, isOperator)).toBe(
    false,
  );
});

test('words of an address that nobody knows narrow nothing', () => {
  const filter = readRunFilter({ cluster: 'lab', kind: 'toString', status: 'QUEUED' });
  expect(filter).toEqual({ cluster: 'lab', kind: undefined, status: 'QUEUED' });
  expect(matchesRun(createRun({ status: 'QUEUED' }), filter)).toBe(true);
  expect(matchesRun(createRun(), filter)).toBe(false);
  expect(matchesRun(createRun({ status: 'QUEUED', clusterId: 'beta' }), filter)).toBe(false);
});
