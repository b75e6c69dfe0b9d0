import { expect, test } from 'vitest';
import { findField, wordError, wordOutcome } from '../../../src/dashboard/actions/field-errors.ts';

const fields = [
  { name: 'name', label: 'Name' },
  { name: 'tags', label: 'Replica tags' },
  { name: 'templates.include.tags', label: 'Tags' },
  { name: 'vmidRange.first', label: 'First VMID' },
  { name: 'allowFullClones', label: 'Allow full clones' },
  { name: 'bandwidthLimit', label: 'Bandwidth (MiB/s)', rule: 'must be a number' },
];

const toError = (path: string | null, message = '') => ({ field: path?.split('.') ?? null, message });

test.each([
  ['input.policy.templates.include.tags.1', 'templates.include.tags'],
  ['input.policy.tags.add', 'tags'],
  ['input.policy.vmidRange', 'vmidRange.first'],
  ['input.namePattern', undefined],
  [null, undefined],
])('an error at %s belongs to the field %s', (path, name) => {
  expect(findField(toError(path), fields)?.name).toBe(name);
});

test.each([
  ['input.name', 'name: must not be empty', 'Name must not be empty.'],
  ['input.definition.tags.0', 'tags.0: is required', 'Replica tags is required.'],
  ['input.name', 'Anna: has no VM.', 'Anna: has no VM.'],
  ['input.bandwidthLimit', 'must be a whole number of KiB/s', 'Bandwidth (MiB/s) must be a number.'],
  ['input.nodes', 'nodes: must not be empty', 'nodes: must not be empty'],
  [null, 'Set allowFullClones. See name.example.', 'Set “Allow full clones”. See name.example.'],
])('an error at %s with the message %j reads %j', (path, message, expected) => {
  expect(wordError(toError(path, message), fields)).toBe(expected);
});

test('an outcome has the labels in its errors and its warnings', () => {
  const outcome = {
    userErrors: [toError('input.name', 'name: is required')],
    warnings: ['Check vmidRange.first'],
  };
  expect(wordOutcome(outcome, fields)).toMatchObject({
    userErrors: [{ message: 'Name is required.' }],
    warnings: ['Check “First VMID”'],
  });
});
