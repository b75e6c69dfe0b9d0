import { expect, test } from 'vitest';
import { findNamesake } from '../../../../src/dashboard/pages/classes/class-names.ts';

const linux = { databaseId: 1, name: 'Linux', ownerId: 'token:1', state: 'READY', deletedAt: null } as const;

test.each(['Linux', ' linux '])('the name "%s" is taken by a class of the same owner', (name) => {
  expect(findNamesake({ name, ownerId: 'token:1' }, [linux])).toBe(linux);
});

test('a name is free for another owner, for the class itself, and after a deletion', () => {
  const candidate = { name: 'Linux', ownerId: 'token:1' };
  expect(findNamesake({ ...candidate, ownerId: 'token:2' }, [linux])).toBeUndefined();
  expect(findNamesake({ ...candidate, databaseId: 1 }, [linux])).toBeUndefined();
  expect(findNamesake(candidate, [{ ...linux, state: 'DELETED' }])).toBeUndefined();
  expect(findNamesake(candidate, [{ ...linux, deletedAt: '2026-01-01T00:00:00Z' }])).toBeUndefined();
});
