import { expect, test } from 'vitest';
import { assertNoConflict } from '../../src/domain/edits.ts';

const current = { name: 'Unix', teacher: null, nodes: ['pve1'], start: true };

test.each([
  ['nothing is expected', { name: 'Go' }, undefined],
  ['only other fields have changed', { nodes: [] }, { nodes: ['pve1'] }],
  ['an empty string is expected for no value', { teacher: 'Ada' }, { teacher: '' }],
  ['the field already has its new value', { name: 'Unix' }, { name: 'Linux' }],
])('an edit is accepted if %s', (_case, changes, expected) => {
  expect(() => assertNoConflict(current, changes, expected)).not.toThrow();
});

test.each([
  ['name', { name: 'Go' }, { name: 'Linux' }],
  ['teacher', {}, { teacher: 'Ada' }],
  ['nodes', { nodes: ['pve2'] }, { nodes: [] }],
  ['start', {}, { start: false }],
])('an edit is refused if %s has another value', (name, changes, expected) => {
  expect(() => assertNoConflict(current, changes, expected)).toThrow(
    expect.objectContaining({ code: 'STATE_CHANGED', field: [name] }),
  );
});
