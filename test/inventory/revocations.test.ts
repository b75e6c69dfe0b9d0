import { expect, test } from 'vitest';
import {
  changeRevocation,
  computeRevocationTags,
  findUnrecordedRevocation,
} from '../../src/inventory/revocations.ts';

const at = (time: number | null) => (time === null ? null : new Date(time));
const times = (from: number | null, undone: number | null = null) => ({
  revokedFrom: at(from),
  unrevokedAt: at(undone),
});
const template = {
  id: 1,
  buildId: 'a',
  machineId: '0123abcd',
  generation: null,
  tags: [],
  versionId: null,
  isReplica: false,
};
const { wanted: tags } = computeRevocationTags(template, times(10));
const own = (from: number | null, undone?: number) => [
  { buildId: 'a', machineId: null, ...times(from, undone) },
];
const other = (from: number | null) => [{ buildId: 'b', machineId: template.machineId, ...times(from) }];

test.each([
  ['its own tag', { tags }, [], 10],
  ['its own tag on a replica', { tags, isReplica: true }, [], 10],
  ['a tag that was copied from another template', { tags, machineId: 'ffffffff' }, [], undefined],
  ['a tag with a year that cannot be stored', { tags: ['revoked-0123abcd-zzzzzzzzzz'] }, [], undefined],
  ['a tag that the database knows', { tags }, own(10), undefined],
  ['a tag that is earlier than the stored revocation', { tags }, own(90), 10],
  ['a tag of an undone revocation', { tags }, own(null, 50), undefined],
  ['a tag of a postponed revocation', { tags }, own(90, 50), undefined],
  ['a tag that is later than an undone revocation', { tags }, own(null, 5), 10],
  ['the machine ID of a revoked original', {}, other(30), 30],
  ['the machine ID of a reinstated original', {}, other(null), undefined],
  ['a version, and a machine ID that a revoked original copied', { versionId: 1 }, other(30), undefined],
])('what a scan records for a template with %s', (_name, changes, rows, from) => {
  expect(findUnrecordedRevocation({ ...template, ...changes }, rows)?.getTime()).toBe(from);
});

test.each<[string, number | null, number | null, boolean, number | null]>([
  ['scheduling', null, 90, true, null],
  ['bringing forward', 70, 50, false, null],
  ['postponing', 70, 90, true, 70],
  ['undoing', 10, null, false, 50],
  ['cancelling', 70, null, false, 70],
])('the columns after %s a revocation', (_name, ...[before, from, revokesLater, undone]) => {
  expect(changeRevocation(times(before), at(from), 50)).toEqual({ ...times(from, undone), revokesLater });
});

test('a tag stays until its revocation is undone', () => {
  expect(computeRevocationTags({ ...template, tags }, undefined).wanted).toEqual(tags);
  expect(computeRevocationTags({ ...template, tags }, times(null, 50))).toEqual({ wanted: [], own: tags });
});
