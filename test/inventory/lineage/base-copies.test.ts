import { expect, test } from 'vitest';
import { findMatchingBase, type BaseRow } from '../../../src/inventory/lineage/base-copies.ts';

const [before, copiedAt, after] = [new Date(1000), new Date(2000), new Date(3000)];
const base: BaseRow = {
  vmid: 401,
  clusterId: 'lab',
  clusterIp: null,
  classId: 1,
  state: 'PRESENT',
  isClassTemplate: true,
  isBaseCopy: false,
  replicate: false,
  generation: 'base',
  sourceVmid: 9000,
  sourceGeneration: 'original',
  createdAt: before,
  discoveredAt: null,
  copiedAt: null,
  reopenedAt: null,
};
const imported: BaseRow = {
  ...base,
  vmid: 402,
  isBaseCopy: true,
  generation: 'copy',
  sourceVmid: 401,
  sourceGeneration: null,
  createdAt: copiedAt,
};
const copy: BaseRow = { ...imported, sourceGeneration: 'base', copiedAt };

test.each<[string, Partial<BaseRow>]>([
  ['is unchanged', {}],
  ['has lost its original', { state: 'ORPHANED' }],
  ['was reopened before it was copied', { reopenedAt: before }],
])('a copy matches a base that %s', (_title, change) => {
  const rows = [{ ...base, ...change }, copy, imported];
  expect(rows.map((row) => findMatchingBase(row, rows)?.vmid)).toEqual([401, 401, 401]);
});

test.each<[string, Partial<BaseRow>]>([
  ['was deleted', { state: 'MISSING' }],
  ['was rebuilt', { generation: 'new', discoveredAt: after }],
  ['was reopened', { reopenedAt: after }],
  ['was registered for another class', { classId: 2 }],
  ['was adopted', { isClassTemplate: false }],
  ['is in another cluster', { clusterId: 'other' }],
])('a copy does not match a base that %s', (_title, change) => {
  expect(findMatchingBase(copy, [{ ...base, ...change }])).toBeUndefined();
  expect(findMatchingBase(imported, [{ ...base, ...change }])).toBeUndefined();
});

test('a copy that was reopened, or whose class is unknown, matches nothing', () => {
  expect(findMatchingBase({ ...copy, reopenedAt: after }, [base])).toBeUndefined();
  expect(findMatchingBase({ ...copy, classId: null }, [{ ...base, classId: null }])).toBeUndefined();
});

test('a chain of imported copies leads to the base, unless it is a cycle', () => {
  const second = { ...imported, vmid: 403, sourceVmid: 402 };
  expect(findMatchingBase(second, [base, imported, second])).toBe(base);
  expect(findMatchingBase(second, [{ ...imported, sourceVmid: 403 }, second])).toBeUndefined();
});
