import { expect, onTestFinished, test } from 'vitest';
import { claimDrafts, readDraft, writeDraft } from '../../../src/dashboard/live/drafts.ts';

test('drafts are kept for the same user, and deleted when another signs in', () => {
  // Node.js has a `sessionStorage` of its own.
  onTestFinished(() => sessionStorage.clear());
  const edits = { name: { from: '', to: 'Linux' } };
  claimDrafts('token:1');
  writeDraft('new class', edits);
  claimDrafts('token:1');
  expect(readDraft('new class')).toEqual(edits);
  claimDrafts('token:2');
  expect(readDraft('new class')).toEqual({});
});
