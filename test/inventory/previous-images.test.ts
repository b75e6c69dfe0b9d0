import { expect, test } from 'vitest';
import { toDeadlineColumns, unreplacedColumns } from '../../src/inventory/previous-images.ts';

test.each([
  ['an orphan that had no room is considered again', 'ORPHANED', 10, unreplacedColumns],
  ['an orphan whose image is kept retains its dates', 'ORPHANED', 30, {}],
  ['a replaced replica whose days are over stays released', 'OUTDATED', 10, {}],
] as const)('after a rebuild, %s', (_title, state, keptUntil, expected) => {
  expect(toDeadlineColumns('OUTDATED', { state, keptUntil: new Date(keptUntil) }, { at: 20 })).toEqual(
    expected,
  );
});
