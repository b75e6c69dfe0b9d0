import { expect, test } from 'vitest';
import { mergeOrphans } from '../../../../src/dashboard/pages/templates/orphans.ts';
import { getDisplayState } from '../../../../src/domain/display-state.ts';
import { createOriginal, createOrphan } from '../../support/rows.ts';

test('the orphaned replicas of an original share a row that has every node', () => {
  const original = createOriginal({ vmid: 9001 }, [{ node: 'lab1' }, { node: 'lab2' }, { node: 'lab3' }]);
  const rows = mergeOrphans([
    createOrphan(103, 'lab3'),
    createOrphan(102, 'lab2'),
    createOrphan(104, 'lab2'),
    { ...createOrphan(201, 'lab1'), sourceVmid: 9002 },
    original,
  ]);
  expect(rows.slice(0, -1).map(({ placements }) => placements.map(({ vmid }) => vmid))).toEqual([
    [null, 102, 103],
    [null, 104, null],
    [201, null, null],
  ]);
  expect(rows.at(-1)).toBe(original);
});

test('a node without a replica shows that the original was deleted', () => {
  const other = createOriginal({ vmid: 9001 }, [{ node: 'lab1' }, { node: 'lab2' }]);
  const [row] = mergeOrphans([createOrphan(102, 'lab2'), other]);
  expect(row?.placements.map(getDisplayState)).toEqual(['DELETED', 'ORPHANED']);
});
