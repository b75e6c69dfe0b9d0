import { expect, test, vi } from 'vitest';
import { applyEdits, findEdits } from '../../../src/dashboard/actions/use-draft.ts';

// The session would send a request when it is imported.
vi.mock('../../../src/dashboard/live/session.ts', () => ({}));

const saved = { pool: '', nodes: ['pve1'] };
const edits = findEdits(saved, { pool: 'gold', nodes: ['pve1'] }, {});

test("a draft keeps someone else's change to another field", () => {
  expect(applyEdits({ ...saved, nodes: [] }, edits)).toEqual({
    form: { pool: 'gold', nodes: [] },
    hasConflict: false,
  });
});

test("someone else's change to an edited field is a conflict, also after further edits", () => {
  const changed = { ...saved, pool: 'other' };
  const further = findEdits(changed, { ...saved, pool: 'golden' }, edits);
  expect(applyEdits(changed, further)).toEqual({ form: { ...saved, pool: 'golden' }, hasConflict: true });
});

test('an edit that is undone leaves no draft', () => {
  expect(findEdits(saved, saved, edits)).toEqual({});
});
