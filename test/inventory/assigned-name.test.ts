import { expect, test } from 'vitest';
import { readRegularName, stripNameNotes, writeNameNote } from '../../src/inventory/assigned-name.ts';

const names = { vmid: 100, regular: 'debian-1', assigned: 'debian' };
const description = writeNameNote('Notes', names);

test.each([
  ['the guest itself', 100, 'debian', 'debian-1'],
  ['a clone', 101, 'debian', 'debian'],
  ['a manually renamed guest', 100, 'mine', 'mine'],
])('reads the regular name of %s', (_title, vmid, name, expected) => {
  expect(readRegularName(vmid, { name, description })).toBe(expected);
});

test.each(['$(id)', 'a;b', '-a', 'a..b', 'a_b'])('ignores a note with the invalid name %s', (regular) => {
  const forged = writeNameNote('', { ...names, regular });
  expect(readRegularName(100, { name: 'debian', description: forged })).toBe('debian');
});

test.each(['\n', '\r', '\u2028'])('strips every note, also one that trimming would validate (%j)', (end) => {
  const line = writeNameNote('', names);
  expect(stripNameNotes([` ${line}`, line, 'Notes', `${line} `].join(end)).trim()).toBe('Notes');
});

test('removing the note restores the description', () => {
  expect(writeNameNote(description, { ...names, assigned: null })).toBe('Notes');
});
