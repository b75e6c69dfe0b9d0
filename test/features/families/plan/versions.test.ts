import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { compareVersions, type VersionOrder } from '../../../../src/features/families/plan/versions.ts';
import { order, versionName } from './arbitraries.ts';

function sort(by: VersionOrder, ...names: string[]): string[] {
  return names.toSorted((a, b) => compareVersions(by, a, b));
}

describe('compareVersions', () => {
  it('defines a total order', async () => {
    await fc.assert(
      fc.property(order, versionName, versionName, versionName, (by, a, b, c) => {
        const ab = Math.sign(compareVersions(by, a, b));
        expect(Math.sign(compareVersions(by, b, a))).toBe(0 - ab);
        expect(ab === 0).toBe(a === b);
        if (ab <= 0 && compareVersions(by, b, c) <= 0)
          expect(compareVersions(by, a, c)).toBeLessThanOrEqual(0);
      }),
      { numRuns: 5000 },
    );
  });

  it('sorts semantic versions of any length, including prereleases', () => {
    const sorted = [
      'nonsense',
      'v1.0.0-beta',
      '1.0.0-beta.1',
      '1.0.0-rc.2',
      '1.0.0-rc.10',
      '1.0',
      '1.0.1-rc.1',
      'v1.0.1',
      '1.2',
      '1.10',
      '24.04.1',
    ];
    expect(sort('SEMVER', ...sorted.toReversed())).toEqual(sorted);
    expect(sort('SEMVER', ...sorted)).toEqual(sorted);
  });

  it('sorts dates in different formats', () => {
    const sorted = [
      'soon',
      '2023-12-31',
      '20240115',
      '2024.01.15.2',
      '2024-01-15.10',
      '202401151030',
      '2024-02-01',
    ];
    expect(sort('DATE', ...sorted.toReversed())).toEqual(sorted);
  });

  it('sorts numbers by value', () => {
    expect(sort('NUMBER', '10', '9', '1.5', '1.25', 'x', '007')).toEqual([
      'x',
      '1.25',
      '1.5',
      '007',
      '9',
      '10',
    ]);
  });
});

it.each([
  ['DD-MM-YYYY', ['2027-01-01', '30-11-2026', '07-12-2026', '07-12-2026.2', '01-01-2027']],
  ['MMDDYY', ['130126', '123126', '010127']],
])('versions in the format %s are sorted by date, with invalid versions first', (format, names) => {
  expect(names.toReversed().sort((a, b) => compareVersions(format, a, b))).toEqual(names);
});
