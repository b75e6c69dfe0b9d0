import { expect, test } from 'vitest';
import { createProgram } from '../../src/cli/program.ts';
import { findOwnCommand, takeSurroundings } from '../../src/cli/surroundings.ts';
import { nameCommands, ownCommands } from '../../src/telemetry/own-command.ts';

test('every command can be named in a hint', () => {
  const names = createProgram(takeSurroundings()).commands.map((command) => command.name());
  expect(ownCommands.toSorted()).toEqual(names.toSorted());
});

test.each([
  ['hub', 'See: hub doctor'],
  ['template-hub', 'See: template-hub doctor'],
  ['/checkout/bin/template-hub.js', 'See: npm run -s hub -- doctor'],
])('a program that was started as %s hints: %s', (script, expected) => {
  const reader = { ownCommand: findOwnCommand(script) };
  expect(nameCommands('See: hub doctor', reader)).toBe(expected);
  expect(nameCommands(expected, reader), 'once is enough').toBe(expected);
});

test.each(['Template Hub scans', 'the hub is closed', 'template-hub scan', './hub scan', 'github class'])(
  '%s is no hint',
  (text) => expect(nameCommands(text, { ownCommand: 'other' })).toBe(text),
);
