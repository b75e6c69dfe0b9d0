import { expect, test } from 'vitest';
import { sumCoverage } from '../../../src/dashboard/live/coverage.ts';

test('coverage counts only required placements that can be cloned', () => {
  const placements = [true, false].flatMap((required) =>
    [true, false].map((cloneable) => ({ required, cloneable })),
  );
  expect(sumCoverage(placements)).toEqual({ cloneable: 1, required: 2 });
  expect(
    sumCoverage([
      { cloneable: 3, required: 5 },
      { cloneable: 0, required: 2 },
    ]),
  ).toEqual({ cloneable: 3, required: 7 });
});
