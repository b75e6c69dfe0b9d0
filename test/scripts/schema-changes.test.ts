import { expect, test } from 'vitest';
import { explainAcceptance, listBreakingChanges } from '../../scripts/schema-changes.ts';

const before = `
type Query { templates(first: Int, old: Int @deprecated(reason: "use first")): [Template!]!, older: Older @deprecated(reason: "use templates") }
type Template implements Node { id: ID!, name: String, size: Int @deprecated(reason: "use bytes"), state: State! }
type Older { word: String }
interface Node { id: ID! }
enum State { PRESENT GONE @deprecated(reason: "never answered") }
input Where { vmid: Int }
type Mutation { remove(where: Where): Boolean }
`;

test('the schema compatibility check accepts an unchanged schema and backward-compatible additions', () => {
  expect(listBreakingChanges(before, before)).toEqual([]);
  const more = before
    .replace('name: String,', 'name: String!, bytes: Int,')
    .replace('vmid: Int', 'vmid: Int, node: String');
  expect(listBreakingChanges(before, more)).toEqual([]);
});

test.each([
  ['removing a field', 'name: String,', '', /Template\.name was removed/],
  ['making a field nullable', 'state: State!', 'state: State', /Template\.state changed type/],
  ['removing an argument', 'first: Int,', '', /first.* was removed/],
  ['making an argument required', 'first: Int', 'first: Int!', /first.* has changed type/],
  ['removing an enum value', 'PRESENT', 'HERE', /PRESENT was removed/],
  ['adding a required input field', 'vmid: Int', 'vmid: Int, node: String!', /node was added/],
  ['removing an interface', ' implements Node', '', /Node/],
  [
    'removing an operation type',
    'type Mutation { remove(where: Where): Boolean }',
    '',
    /Mutation was removed/,
  ],
])('the schema compatibility check reports %s as a breaking change', (_name, old, now, message) => {
  const breaks = listBreakingChanges(before, before.replace(old, now));
  expect(breaks.join('\n')).toMatch(message);
});

test('the schema compatibility check allows removing a deprecated element', () => {
  const after = `
type Query { templates(first: Int): [Template!]! }
type Template implements Node { id: ID!, name: String, state: State! }
interface Node { id: ID! }
enum State { PRESENT }
input Where { vmid: Int }
type Mutation { remove(where: Where): Boolean }
`;
  expect(listBreakingChanges(before, after)).toEqual([]);
});

test('the schema compatibility check allows a field to be deprecated first and removed later', () => {
  const marked = before.replace('name: String,', 'name: String @deprecated(reason: "x"),');
  expect(listBreakingChanges(before, marked)).toEqual([]);
  expect(listBreakingChanges(marked, before.replace('name: String,', ''))).toEqual([]);
});

test.each([
  ['0.1.0', '0.2.0', true],
  ['0.9.3', '0.10.0', true],
  ['0.2.0', '1.0.0', true],
  ['1.4.0', '2.0.0', true],
  ['0.2.0', '0.2.0', false],
  ['0.2.0', '0.2.1', false],
  ['0.2.0', '0.1.0', false],
  ['1.0.0', '1.1.0', false],
  ['1.0.0', '0.3.0', false],
  ['0.10.0', '0.11.0-dev', true],
  ['0.11.0-dev', '0.11.0-dev', true],
  ['0.11.0-dev', '0.11.0', false],
  ['0.11.0-rc.1', '0.11.0-rc.1', false],
])('breaking changes from %s to %s are accepted: %s', (from, to, expected) => {
  expect(explainAcceptance(from, to) !== undefined).toBe(expected);
});
