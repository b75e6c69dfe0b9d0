import { expect, test } from 'vitest';
import { detectCommandName, createProcessContext } from '../../src/cli/context.ts';
import { createProgram } from '../../src/cli/program.ts';
import { rewriteCommandHints, cliCommandNames } from '../../src/telemetry/command-hints.ts';

test('recognizes every CLI command in hints', () => {
  const names = createProgram(createProcessContext()).commands.map((command) => command.name());
  expect(cliCommandNames.toSorted()).toEqual(names.toSorted());
});

test.each([
  ['hub', 'See: hub doctor'],
  ['template-hub', 'See: template-hub doctor'],
  ['/checkout/bin/template-hub.js', 'See: npm run -s hub -- doctor'],
])('if the program was started as %s, rewrites the suggested command to "%s"', (script, expected) => {
  const reader = { ownCommand: detectCommandName(script) };
  expect(rewriteCommandHints('See: hub doctor', reader)).toBe(expected);
  expect(rewriteCommandHints(expected, reader), 'rewriting is idempotent').toBe(expected);
});

test.each(['Template Hub scans', 'the hub is closed', 'template-hub scan', './hub scan', 'github class'])(
  'leaves "%s" unchanged',
  (text) => expect(rewriteCommandHints(text, { ownCommand: 'other' })).toBe(text),
);
