import { expect, test } from 'vitest';
import { listStateChanges } from '../../../src/inventory/record/state-changes.ts';

type Columns = Parameters<typeof listStateChanges>[1];
const intact = {
  state: 'PRESENT',
  integrity: 'VERIFIED',
  integrityDetail: null,
  editDecision: null,
  isBaseCopy: false,
} as const;

test.each<[Columns, Columns, string[]]>([
  [{}, { integrity: 'MODIFIED' }, ['MODIFIED']],
  [{ integrity: 'MODIFIED' }, { integrity: 'MODIFIED' }, []],
  [{}, { integrity: 'OUTDATED' }, ['OUTDATED']],
  [{}, { integrity: 'OUTDATED', state: 'OUTDATED' }, ['OUTDATED']],
  [{}, { integrity: 'MODIFIED', state: 'ORPHANED' }, ['ORPHANED', 'MODIFIED']],
  [{ integrity: 'MODIFIED', editDecision: 'RESTORING' }, { integrity: 'OUTDATED' }, []],
  [{ integrity: 'OUTDATED' }, { integrity: 'VERIFIED' }, []],
])('a copy that changes from %o to %o gets the entries %o', (before, after, kinds) => {
  expect(listStateChanges({ ...intact, ...before }, after).map(({ kind }) => kind)).toEqual(kinds);
});
