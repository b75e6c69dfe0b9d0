import { expect, test } from 'vitest';
import { formatCoverage, sumCoverage } from '../../../src/dashboard/live/coverage.ts';

const status = 'PRESENT';

test('coverage counts only required placements that can be cloned', () => {
  const placements = [true, false].flatMap((required) =>
    [true, false].map((cloneable) => ({ status, required, cloneable }) as const),
  );
  expect(sumCoverage(placements)).toEqual({ cloneable: 1, required: 2, unknown: 0 });
  expect(
    sumCoverage([
      { status, cloneable: 3, required: 5 },
      { status: 'MISSING', cloneable: 0, required: 2 },
    ]),
  ).toEqual({ cloneable: 3, required: 7, unknown: 0 });
});

test('placements whose state is unknown do not lower the coverage', () => {
  const unknown = { status: 'UNKNOWN', cloneable: 0, required: 15 } as const;
  const known = { status, cloneable: 3, required: 3 } as const;
  expect(sumCoverage([unknown, known])).toEqual({ cloneable: 3, required: 3, unknown: 15 });
  expect(formatCoverage(sumCoverage([unknown, known]))).toBe('3 of 3, 15 unknown');
  expect(formatCoverage(sumCoverage([unknown]))).toBe('Unknown');
});
