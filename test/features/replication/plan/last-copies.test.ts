import { expect, test } from 'vitest';
import { findLastCopies } from '../../../../src/features/replication/plan/last-copies.ts';
import type { TemplateRow } from '../../../../src/inventory/template-rows.ts';
import { templateRow } from '../../../inventory/support/template-row.ts';

type Change = Partial<TemplateRow>;

const availability = {
  quorate: true,
  nodes: [
    { name: 'on', state: 'ONLINE' },
    { name: 'off', state: 'OFFLINE' },
  ],
  storages: [{ node: 'on', name: 'unmounted', shared: false, active: false, enabled: true }],
} as const;
const damaged = { integrity: 'DISK_MISSING' } as const;
const modified = { integrity: 'MODIFIED' } as const;

/** The copies of original 900 get the VMIDs 1, 2 and so on. The first two are selected. */
function listKept(original: Change, copies: Change[]): number[] {
  const image = { node: 'on', buildId: 'build' };
  const replica = { ...image, isReplica: true, sourceVmid: 900, sourceGeneration: 'build' };
  const templates = [
    templateRow({ ...image, vmid: 900, ...original }),
    ...copies.map((copy, index) => templateRow({ ...replica, vmid: index + 1, ...copy })),
  ];
  return [...findLastCopies({ templates, availability, selected: new Set([1, 2]) })];
}

test.each<[string, Change, Change[], number[]]>([
  ['an intact original', {}, [{}, {}], []],
  ['a damaged original', damaged, [{}, {}], [1]],
  ['an offline original', { node: 'off' }, [{}, {}], [1]],
  ['an original on inactive storage', { storageNames: 'unmounted' }, [{}, {}], [1]],
  ['an original that reuses the VMID', {}, [{ state: 'ORPHANED' }, { state: 'ORPHANED' }], [1]],
  ['a reopened original with a new replica', {}, [{ state: 'OUTDATED' }, {}, {}], [1]],
  ['two images', damaged, [{}, { buildId: 'other' }], [1, 2]],
  ['a modified and an intact copy', damaged, [modified, {}], [2]],
  ['a damaged and a modified copy', damaged, [damaged, modified], [2]],
  ['only damaged copies', damaged, [damaged, damaged], [1]],
  ['an intact copy that stays', damaged, [{}, {}, {}], []],
  ['a previous image that stays', {}, [{ state: 'OUTDATED' }, {}, { state: 'PREVIOUS' }], []],
  ['a modified copy that stays', damaged, [{}, {}, modified], [1]],
  ['an offline copy that stays', damaged, [{}, {}, { node: 'off' }], [1]],
  ['a legacy replica that stays', damaged, [{}, {}, { sourceGeneration: null }], [1]],
  ['a class base that stays', damaged, [{}, {}, { isClassTemplate: true }], [1]],
])('the last copies with %s', (_name, original, copies, kept) => {
  expect(listKept(original, copies)).toEqual(kept);
});
