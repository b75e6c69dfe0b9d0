import { expect, test } from 'vitest';
import {
  describeBases,
  isCurrent,
  keepsNameFromBases,
  listBaseCandidates,
  narrowNamesakes,
  type ClassBase,
} from '../../../../src/features/lookups/plan/bases.ts';
import { formatBaseCopyToken } from '../../../../src/inventory/lineage/base-copies.ts';
import { template, toIds } from './templates.ts';

type Change = Partial<ClassBase>;

/** Builds a registered base. One with a higher ID is newer. */
function base(id: number, change: Change = {}): ClassBase {
  return {
    ...template(id, { isClassTemplate: true, isReplica: true, sourceVmid: 100 }),
    classId: 1,
    isBaseCopy: false,
    replicate: false,
    baseId: id,
    isManaged: false,
    revision: 0,
    latestRevision: 0,
    addedAt: id,
    isServable: true,
    ...change,
  };
}

const managed = { isManaged: true };
const copy = { isBaseCopy: true, baseId: 1 };
const unmatched = { isBaseCopy: true, baseId: null };

test.each<[string, Change, Change, number[]]>([
  ['a sibling', {}, {}, [1, 2]],
  ['no sibling if it has a standing order', { replicate: true }, {}, [1]],
  ['no sibling with a standing order', {}, { replicate: true }, [1]],
  ['no other name', {}, { name: 'exam' }, [1]],
  ['no other build', {}, { buildId: 'b' }, [1]],
  ['no other class', {}, { classId: 2 }, [1]],
  ['no other cluster', {}, { clusterId: 'edge' }, [1]],
  ['no sibling if the class is unknown', { classId: null }, { classId: null }, [1]],
  ['no managed base if it is registered', {}, managed, [1]],
  ['any name if it is managed', managed, { ...managed, name: 'exam' }, [1, 2]],
  ['no other revision', managed, { ...managed, revision: 1 }, [1]],
  ['its copy of any name', {}, { ...copy, name: 'exam' }, [2, 1]],
  ['its base if it is a copy', { ...copy, baseId: 2 }, {}, [2, 1]],
  ['no copy of another base', {}, { ...copy, baseId: 3 }, [1]],
  ['no unmatched copy', {}, unmatched, [1]],
  ['only itself if it is an unmatched copy', unmatched, unmatched, [1]],
  ['no unusable sibling', {}, { isServable: false }, [1]],
  ['its sibling if it has lost a disk', { isServable: false, integrity: 'DISK_MISSING' }, {}, [2]],
  ['nothing if it is unverified', { isServable: false, integrity: 'UNVERIFIED' }, {}, []],
  ['nothing if it is untrusted', { isServable: false, integrity: 'UNTRUSTED' }, {}, []],
  ['nothing if it is modified', { isServable: false, integrity: 'MODIFIED' }, {}, []],
  ['nothing if it is being deleted', { isServable: false }, {}, []],
])('a base resolves to %s', (_title, own, other, expected) => {
  const requested = base(1, own);
  expect(toIds(listBaseCandidates([requested], [requested, base(2, other)]).instances)).toEqual(expected);
});

test('candidates are sorted by recorded lineage, then by age, and then by ID', () => {
  const bases = [base(1), base(2, copy), base(3, { addedAt: 9 }), base(4), base(5, { addedAt: 4 })];
  const { instances, preferredIds } = listBaseCandidates([base(1)], bases);
  expect(toIds(instances)).toEqual([2, 1, 3, 5, 4]);
  expect(preferredIds).toEqual([1]);
});

const rebuilt = { ...managed, buildId: 'b' };

test.each<[string, boolean, Change, Change]>([
  ['a registered base', true, { latestRevision: 1 }, rebuilt],
  ['an earlier revision', false, { ...managed, latestRevision: 1 }, {}],
  ['a base that was made again from a rebuild', false, managed, rebuilt],
  ['a base beside one of the same build', true, managed, managed],
  ['a base beside an older one', true, managed, { ...rebuilt, addedAt: 0 }],
  ['a base beside one of the same age', true, managed, { ...rebuilt, addedAt: 1 }],
  ['a base beside another name', true, managed, { ...rebuilt, name: 'exam' }],
  ['a base beside another class', true, managed, { ...rebuilt, classId: 2 }],
  ['a base beside a registered one', true, managed, { buildId: 'b' }],
  ['a base beside an earlier revision', true, { ...managed, revision: 1, latestRevision: 1 }, rebuilt],
  ['a copy of a current base', true, { ...copy, baseId: 2 }, {}],
  ['a copy of an earlier revision', false, { ...copy, baseId: 2 }, { ...managed, latestRevision: 1 }],
  ['an unmatched copy', false, unmatched, {}],
])('%s is current: %s', (_title, expected, own, other) => {
  expect(isCurrent(base(1, own), [base(1, own), base(2, other)])).toBe(expected);
});

type Row = Parameters<typeof describeBases>[0][number];
type Step = Parameters<typeof describeBases>[1][number];

const row: Row = {
  ...template(1, { isClassTemplate: true }),
  classId: 1,
  state: 'PRESENT',
  isBaseCopy: false,
  replicate: false,
  generation: 'own',
  createdAt: new Date(1),
  discoveredAt: new Date(2),
  copiedAt: new Date(3),
  reopenedAt: null,
};
const step: Step = { classId: 1, vmid: 1, sourceGeneration: null, token: 'step' };
const published = { sourceGeneration: 'published-2-a' };

test.each<[string, Partial<Row>, Step[], Change]>([
  ['a registered base', {}, [], { isManaged: false, baseId: 1, revision: 0, addedAt: 2, isServable: true }],
  ['an imported base', { discoveredAt: null }, [], { addedAt: 1 }],
  ['a base that a step made', {}, [step], { isManaged: true, addedAt: 3 }],
  ['a base that a step copied', {}, [{ ...step, token: formatBaseCopyToken('a') }], { isManaged: false }],
  ['a published base without its step', published, [], { isManaged: true, revision: 2, latestRevision: 2 }],
  [
    'a base whose successor was deleted',
    {},
    [{ ...step, ...published, vmid: 2 }],
    { isManaged: false, latestRevision: 2 },
  ],
  [
    "a base with the VMID of another class's step",
    {},
    [{ ...step, ...published, classId: 2 }],
    { isManaged: false, latestRevision: 0 },
  ],
  ['a base of an unknown class', { classId: null }, [{ ...step, classId: null }], { isManaged: false }],
  ['a copy without its base', { isBaseCopy: true }, [], { baseId: null }],
  ['a revoked base', { unusableReason: 'REVOKED' }, [], { isServable: false }],
])('describes %s', (_title, change, steps, expected) => {
  expect(describeBases([{ ...row, ...change }], steps)).toMatchObject([expected]);
});

test('a published base sets the revision of its own class', () => {
  const bases = describeBases([row, { ...row, id: 2, ...published }, { ...row, id: 3, classId: 2 }], []);
  expect(bases.map(({ latestRevision }) => latestRevision)).toEqual([2, 2, 0]);
});

test.each([
  ['its deleted original', true, template(100), 'MISSING'],
  ['another original', true, template(200), 'PRESENT'],
  ['an orphan', true, template(201, { isReplica: true, sourceVmid: 200 }), 'ORPHANED'],
  ['another deleted original', false, template(200), 'MISSING'],
  ['a previous image', false, template(200), 'PREVIOUS'],
  ['its own replica', false, template(2, { isReplica: true, sourceVmid: 1 }), 'ORPHANED'],
] as const)('a base leaves its name to %s: %s', (_title, expected, other, state) => {
  expect(keepsNameFromBases({ ...other, state }, [base(1)])).toBe(expected);
});

test.each([
  ['only the newest base if that has a standing order', true, [2]],
  ['all bases otherwise', false, [1, 2]],
])('a shared name means %s', (_title, replicate, expected) => {
  const bases = [base(1), base(2, { replicate })];
  expect(toIds(narrowNamesakes(bases, bases))).toEqual(expected);
});
