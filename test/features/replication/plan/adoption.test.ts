import { expect, test } from 'vitest';
import { planAdoption } from '../../../../src/features/replication/plan/adoption.ts';
import type { Marker } from '../../../../src/inventory/lineage/marker.ts';
import type { TemplateRow } from '../../../../src/inventory/template-rows.ts';
import { templateRow } from '../../../inventory/support/template-row.ts';

const inherited: Marker = {
  kind: 'replica',
  vmid: 100,
  source: 9000,
  generation: 'g1',
  build: 'b1',
  token: 't1',
};
const row = templateRow({ vmid: 151, integrity: 'UNVERIFIED' });
const confirmed = { asCopy: true, confirm: '151' };
const gone = { state: 'MISSING' } as const;

/** Adopts template 151, whose notes come from replica 100. */
function adopt(choice: Partial<Parameters<typeof planAdoption>[0]>, replica: Partial<TemplateRow>) {
  const claim = { vmid: 151, name: 'clone', template: true, identity: 'i2', generation: 'g2', inherited };
  const rows = [
    row,
    templateRow({ vmid: 100, isReplica: true, sourceVmid: 9000, buildId: 'b1', ...replica }),
  ];
  return planAdoption({ row, claim, rows, token: 't2', now: new Date(0), ...choice });
}

test.each([
  ['ADOPTION_NOT_POSSIBLE', 'the replica exists', confirmed, {}],
  [
    'ADOPTION_NOT_POSSIBLE',
    'the replica became the original',
    confirmed,
    { isReplica: false, sourceVmid: null },
  ],
  [
    'ADOPTION_NOT_POSSIBLE',
    'the replica is unverified',
    confirmed,
    { integrity: 'UNVERIFIED', sourceVmid: null, buildId: null },
  ],
  ['ADOPTION_NOT_POSSIBLE', 'the replica has another build', confirmed, { buildId: 'b2' }],
  ['ADOPTION_NOT_POSSIBLE', 'no role is chosen', { confirm: '151' }, gone],
  ['ADOPTION_NOT_POSSIBLE', 'both roles are chosen', { ...confirmed, asOriginal: true }, gone],
  ['CONFIRMATION_NEEDED', 'the confirmation is missing', { asCopy: true }, gone],
  ['CONFIRMATION_NEEDED', 'another VMID is confirmed', { asCopy: true, confirm: '100' }, gone],
] as const)('adoption as a copy fails with %s if %s', (code, _condition, choice, replica) => {
  expect(() => adopt(choice, replica)).toThrow(expect.objectContaining({ code }));
});

test.each([
  ['the replica is gone', gone],
  ["another template has the replica's VMID", { sourceVmid: 9001, buildId: 'b2' }],
])('a confirmed adoption as a copy succeeds if %s', (_condition, replica) => {
  expect(adopt(confirmed, replica).columns).toMatchObject({ isReplica: true, sourceVmid: 9000 });
});

test.each<[string, Partial<Marker> | undefined, Parameters<typeof adopt>[0]]>([
  ['no marker', undefined, confirmed],
  ['itself as its source', { source: 151 }, confirmed],
  ['the marker of a student VM', { kind: 'student' }, confirmed],
  ['the marker of a class replica', { classId: 1 }, confirmed],
  ['published content, as an original,', { generation: 'published-1-7981490f' }, { asOriginal: true }],
  ['published content and no chosen role', { kind: 'class-base', generation: 'published-1-7981490f' }, {}],
  [
    'the role of a class base',
    { kind: 'class-base' },
    {
      asOriginal: true,
      row: templateRow({
        state: 'ORPHANED',
        isReplica: true,
        isClassTemplate: true,
        sourceVmid: 9000,
        buildId: 'b1',
      }),
    },
  ],
  ['the marker of an unpublished class base', { kind: 'class-base' }, confirmed],
  [
    'published content but no class base marker',
    { kind: 'student', generation: 'published-1-7981490f' },
    confirmed,
  ],
  [
    'a registration and no chosen role',
    { token: 'registered' },
    { row: templateRow({ isClassTemplate: true }) },
  ],
  [
    'a lost original and no chosen role',
    {},
    { row: templateRow({ state: 'ORPHANED', isReplica: true, sourceVmid: 9000, buildId: 'b1' }) },
  ],
])('a template with %s is not adopted', (_name, change, choice) => {
  const marker = change && { ...inherited, ...change };
  const claim = { vmid: 151, name: 'clone', template: true, identity: 'i2', generation: 'g2', marker };
  expect(() => adopt({ ...choice, claim }, gone)).toThrow(
    expect.objectContaining({ code: 'ADOPTION_NOT_POSSIBLE' }),
  );
});

const orphan = templateRow({
  name: 'debian-replica',
  state: 'ORPHANED',
  isReplica: true,
  sourceVmid: 9000,
  buildId: 'b1',
});

/** Adopts replica 100 as the original. Its original 9000 is missing by default. */
function adoptAsOriginal(change: Partial<TemplateRow>, original: Partial<TemplateRow> = {}) {
  const replica = { ...orphan, ...change };
  const claim = { vmid: 100, name: replica.name, template: true, identity: 'i1', generation: 'g2' };
  const rows = [replica, templateRow({ vmid: 9000, name: 'debian-1', buildId: 'b1', ...gone, ...original })];
  return planAdoption({ row: replica, claim, rows, asOriginal: true, token: 't2', now: new Date(0) });
}

test.each<[string, Partial<TemplateRow>, Partial<TemplateRow>]>([
  ['the original exists', { state: 'PRESENT' }, { state: 'PRESENT' }],
  ['another original has the same build', {}, { vmid: 9001, state: 'PRESENT' }],
  ['the replica was edited', { integrity: 'MODIFIED' }, {}],
  ['the replica is untrusted', { integrity: 'UNTRUSTED' }, {}],
  ['the replica has lost a disk', { integrity: 'DISK_MISSING' }, {}],
  ['the replica belongs to a class', { classId: 1 }, {}],
  ['the replica still follows an original', { state: 'PRESENT' }, {}],
  ['the template is a link copy', { isReplica: false }, {}],
  ['the source is unknown', { sourceVmid: null }, {}],
  ['the template was published', { sourceGeneration: 'published-1-7981490f' }, {}],
  ['the template is already an original', { isReplica: false, sourceVmid: null }, {}],
])('adoption as the original is rejected if %s', (_condition, change, original) => {
  expect(() => adoptAsOriginal(change, original)).toThrow(
    expect.objectContaining({ code: 'ADOPTION_NOT_POSSIBLE' }),
  );
});

test('a replica that replaces its original keeps the build, and thus its promotions and revocations', () => {
  const { columns, marker } = adoptAsOriginal({});
  expect({ ...orphan, ...columns }).toMatchObject({ name: 'debian-1', isReplica: false, buildId: 'b1' });
  expect(marker).toMatchObject({ kind: 'original', source: 9000, build: 'b1' });
});

test('an unverified template that is adopted as an original loses the markers of its build', () => {
  expect(adopt({ asOriginal: true }, gone)).toEqual({
    columns: { integrity: 'VERIFIED', integrityCode: null, integrityDetail: null },
    marker: null,
  });
});

test("a replica that replaces its original gets the user's tags, but not those of former channels", () => {
  expect(adoptAsOriginal({}, { tags: 'channel-stable;debian;gold' }).tags).toEqual(['debian', 'gold']);
});

test("a replica gets no tags from another template that has its original's VMID", () => {
  expect(adoptAsOriginal({}, { tags: 'rocky', buildId: 'b2', state: 'PRESENT' }).tags).toEqual([]);
});
