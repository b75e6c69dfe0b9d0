import { expect, test } from 'vitest';
import { detectCommandName, createProcessContext } from '../../src/cli/context.ts';
import { createProgram } from '../../src/cli/program.ts';
import { rewriteCommandHints, cliCommandNames } from '../../src/telemetry/command-hints.ts';

test('cliCommandNames lists exactly the commands that the CLI defines', () => {
  const names = createProgram(createProcessContext()).commands.map((command) => command.name());
  expect(cliCommandNames.toSorted()).toEqual(names.toSorted());
});

test.each([
  ['hub', 'See: hub doctor'],
  ['template-hub', 'See: template-hub doctor'],
  ['/checkout/bin/template-hub.js', 'See: npm run -s hub -- doctor'],
])('if the CLI was started as %s, the command suggested in a message is "%s"', (script, expected) => {
  const reader = { ownCommand: detectCommandName(script) };
  expect(rewriteCommandHints('See: hub doctor', reader)).toBe(expected);
  expect(rewriteCommandHints(expected, reader), 'rewriting is idempotent').toBe(expected);
});

test.each(['Template Hub scans', 'the hub is closed', 'template-hub scan', './hub scan', 'github class'])(
  'rewriteCommandHints leaves "%s" unchanged because the text does not suggest a CLI command',
  (text) => expect(rewriteCommandHints(text, { ownCommand: 'other' })).toBe(text),
);
