import { expect, test } from 'vitest';
import { formatCause } from '../../../src/domain/reason.ts';
import { chooseBlocker } from '../../../src/features/placements/blockers.ts';

type Row = Parameters<typeof chooseBlocker>[0];

const noSpace: Row = {
  subject: 'link',
  kind: 'BLOCKED',
  code: 'NO_SPACE',
  message: 'no space',
  cause: null,
  templateId: 1,
  node: null,
  linkTo: 'edge',
  basis: 'a',
};
const staleLock = { ...noSpace, code: 'SOURCE_LOCKED' };
const task = { ...staleLock, cause: formatCause({ type: 'task' }) };

test.each<[string, Row, boolean]>([
  ['missing space', noSpace, true],
  ['a stale lock', staleLock, true],
  ['an outage of the source, which has ended', { ...noSpace, code: 'SOURCE_UNAVAILABLE' }, false],
  ['an earlier task', { ...task, message: 'earlier' }, false],
  ['a note, which would let a run start', { ...noSpace, kind: 'PENDING' }, false],
  ["another template's blocker", { ...noSpace, templateId: 2 }, false],
  ["another link's blocker", { ...noSpace, linkTo: 'far' }, false],
  ['a blocker from before the template changed', { ...noSpace, basis: 'b' }, false],
])("whether a task's lock leaves %s in place", (_title, known, isKept) => {
  expect(chooseBlocker(task, [known])).toBe(isKept ? known : task);
});

test('any other finding replaces what was known', () => {
  expect(chooseBlocker(staleLock, [noSpace])).toBe(staleLock);
});
