import { expect, test } from 'vitest';
import { ClassError } from '../../../../src/features/classes/errors.ts';
import {
  findCreatorKey,
  findOwnerId,
  findRegisteredBuild,
  findReplicatedVmid,
  hasStandingOrder,
  isMarkedAs,
  isRepeated,
  keepsRecordedSource,
  rejectBaseCopy,
  rejectConflictingMarker,
  rejectOwnSource,
  rejectPublishedBase,
  rejectUnverified,
  type RegistrationRow,
} from '../../../../src/features/classes/plan/registration.ts';
import { registeredToken, type Marker } from '../../../../src/inventory/lineage/marker.ts';

type Row = RegistrationRow;

const original: Row = {
  vmid: 100,
  state: 'PRESENT',
  generation: 'new',
  buildId: 'new build',
  isReplica: false,
  isClassTemplate: false,
  isBaseCopy: false,
  classId: null,
  sourceVmid: null,
  sourceClusterId: null,
  sourceGeneration: null,
  integrity: 'VERIFIED',
  integrityDetail: null,
};
const replica: Row = {
  ...original,
  vmid: 101,
  generation: 'own',
  buildId: 'old build',
  isReplica: true,
  sourceVmid: 100,
  sourceGeneration: 'old',
};
const base: Row = { ...replica, vmid: 400, isClassTemplate: true, classId: 1 };
const request = { classId: 1, vmid: 400, sourceVmid: 100 };
const marker: Marker = {
  kind: 'class-base',
  vmid: 400,
  source: 100,
  generation: 'old',
  classId: 1,
  classKey: 'key',
  token: 'step',
};

function catchCode(check: () => void): string | undefined {
  try {
    check();
    return undefined;
  } catch (error) {
    if (error instanceof ClassError) return error.code;
    throw error;
  }
}

test.each<[string, Row, number | null, string]>([
  ['an original', original, null, 'new'],
  ['a replica of an older build', { ...replica, state: 'OUTDATED' }, 100, 'old'],
  ['a legacy replica', { ...replica, sourceGeneration: null }, 100, 'new'],
  ['an orphan', { ...replica, state: 'ORPHANED' }, null, 'own'],
  ['a previous image', { ...replica, state: 'PREVIOUS', sourceVmid: null }, null, 'own'],
  ['a link copy', { ...replica, isReplica: false, sourceClusterId: 'edge' }, null, 'own'],
])('a clone of %s is registered with the build that was cloned', (_title, source, vmid, sourceGeneration) => {
  expect(findReplicatedVmid(source)).toBe(vmid);
  expect(findRegisteredBuild(null, source, vmid === null ? source : original)).toEqual({
    sourceGeneration,
    buildId: source.buildId,
  });
});

test.each<[string, string, Partial<Row>]>([
  ['the same base', 'old', {}],
  ['a base whose VMID was reused', 'new', { state: 'MISSING' }],
  ['a base of another original', 'new', { sourceVmid: 200 }],
  ['an imported base', 'new', { sourceGeneration: null }],
  ['a template that is no base', 'new', { isClassTemplate: false }],
])('after a rebuild, registering %s records the %s build', (_title, age, change) => {
  expect(findRegisteredBuild({ ...base, ...change }, original, original)).toEqual({
    sourceGeneration: age,
    buildId: `${age} build`,
  });
});

test.each<[Partial<Row> | null, boolean]>([
  [{}, true],
  [null, false],
  [{ classId: 2 }, false],
  [{ sourceVmid: 200 }, false],
  [{ isClassTemplate: false }, false],
])('the registration of a base with %j is a repetition: %s', (change, expected) => {
  expect(isRepeated(change && { ...base, ...change }, request)).toBe(expected);
});

test.each<[Partial<Marker> | undefined, boolean]>([
  [{}, true],
  [{ classKey: undefined }, true],
  [undefined, false],
  [{ classKey: 'other' }, false],
  [{ classId: 2 }, false],
  [{ source: 200 }, false],
])('a marker with %o is kept: %s', (change, expected) => {
  expect(isMarkedAs(change && { ...marker, ...change }, { ...request, classKey: 'key' })).toBe(expected);
});

test("only a step's marker names the class that created a base", () => {
  expect(findCreatorKey(marker)).toBe('key');
  expect(findCreatorKey({ ...marker, token: registeredToken })).toBeUndefined();
});

const live = { id: 1, deletedAt: null };
const deleted = { id: 2, deletedAt: new Date(0) };

test.each([
  ['a template of no class', undefined, null, null],
  ['a registered base', 1, live, null],
  ['a registered base of a deleted class', undefined, deleted, null],
  ['a base that a deleted class created', 2, deleted, deleted],
  ['a base whose marker and row disagree', 2, live, deleted],
])('the owner of %s is %s', (_title, expected, storedClass, markedClass) => {
  expect(findOwnerId({ storedClass, markedClass })).toBe(expected);
});

test('a base cannot be its own source', () => {
  expect(catchCode(() => rejectOwnSource(request))).toBeUndefined();
  expect(catchCode(() => rejectOwnSource({ ...request, sourceVmid: 400 }))).toBe('INVALID_INPUT');
});

test.each<[Partial<Row>, (row: Row | null) => void]>([
  [{ sourceGeneration: 'published-1-a' }, (row) => rejectPublishedBase(row, request)],
  [{ isBaseCopy: true }, rejectBaseCopy],
  [{ integrity: 'UNTRUSTED' }, (row) => rejectUnverified(row, 400, undefined)],
  [{ integrity: 'MODIFIED' }, (row) => rejectUnverified(row, 400, undefined)],
])('a template with %j is rejected, but not a later one with its VMID', (change, check) => {
  expect(catchCode(() => check({ ...base, ...change }))).toBe('SOURCE_NOT_USABLE');
  for (const row of [null, base, { ...base, ...change, state: 'MISSING' as const }])
    expect(catchCode(() => check(row))).toBeUndefined();
});

test('a template that was not scanned must have a trusted VMID', () => {
  const rule = { pools: [], vmidRanges: [{ first: 400, last: 499 }] };
  expect(catchCode(() => rejectUnverified(null, 400, rule))).toBeUndefined();
  expect(catchCode(() => rejectUnverified(null, 500, rule))).toBe('SOURCE_NOT_USABLE');
});

test.each<[Partial<Marker> | undefined, string | undefined]>([
  [undefined, undefined],
  [{}, undefined],
  [{ kind: 'teacher' }, undefined],
  [{ kind: 'student' }, undefined],
  [{ kind: 'replica' }, 'INVALID_INPUT'],
  [{ source: 200 }, 'INVALID_INPUT'],
])('keeping a marker with %j gives the error %s', (change, code) => {
  expect(catchCode(() => rejectConflictingMarker(change && { ...marker, ...change }, request))).toBe(code);
});

test.each<[string, boolean, Partial<Row>, Row | null]>([
  ['its original', true, {}, original],
  ['a template that is gone', true, {}, null],
  ['a replica that lost its original', true, {}, { ...replica, state: 'ORPHANED' }],
  ['a replica that follows a rebuild', true, {}, { ...replica, state: 'OUTDATED', sourceVmid: 200 }],
  ['another original', false, {}, { ...original, vmid: 200 }],
  ['another class', false, { classId: 2 }, original],
  ['a missing row', false, { state: 'MISSING' }, null],
  ['a template that is no base', false, { isClassTemplate: false }, null],
  ['a copy of a base', false, { isBaseCopy: true }, null],
  ['no recorded build', false, { sourceGeneration: null }, original],
  [
    'no recorded build and a reused source VMID',
    true,
    { sourceGeneration: null, state: 'ORPHANED' },
    original,
  ],
])('a registration with %s keeps the recorded source: %s', (_title, expected, change, named) => {
  expect(keepsRecordedSource({ ...base, ...change }, request, named)).toBe(expected);
});

test.each([
  ['a first call with replicate', true, null, { clusterId: 'lab', replicate: true }],
  ['a first call without it', false, null, { clusterId: 'lab', replicate: false }],
  ['a later call with it', true, { replicate: false, classId: 1 }, { clusterId: 'lab', replicate: true }],
  ['two calls without it', false, { replicate: false, classId: 1 }, { clusterId: 'lab', replicate: false }],
  [
    'a later call that leaves it out',
    true,
    { replicate: true, classId: 1 },
    { clusterId: 'lab', replicate: false },
  ],
  [
    "an earlier class's order",
    false,
    { replicate: true, classId: 2 },
    { clusterId: 'lab', replicate: false },
  ],
  ['a class without a cluster', true, null, { clusterId: null, replicate: true }],
  ['a class in another cluster', false, null, { clusterId: 'edge', replicate: true }],
])('with %s, a base has a standing order: %s', (_title, expected, row, { clusterId, replicate }) => {
  expect(hasStandingOrder(row, { id: 1, clusterId }, { replicate, clusterId: 'lab' })).toBe(expected);
});
