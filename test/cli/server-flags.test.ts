import type { Command } from 'commander';
import { expect, it } from 'vitest';
import { createProcessContext } from '../../src/cli/context.ts';
import { createProgram } from '../../src/cli/program.ts';
import { addServerFlagsToText, formatServerFlags, usesApi } from '../../src/cli/server-flags.ts';

const program = await createProgram(createProcessContext());

function listCommands(command: Command, line: string): { line: string; hasFlag: boolean }[] {
  if (command.commands.length === 0)
    return [{ line, hasFlag: command.options.some(({ long }) => long === '--server') }];
  return command.commands.flatMap((child) => listCommands(child, `${line} ${child.name()}`));
}

it('adds --server to exactly the commands that accept it', () => {
  const commands = listCommands(program, 'template-hub');
  const changed = commands.filter(({ line }) => usesApi(line));
  expect(changed).toEqual(commands.filter(({ hasFlag }) => hasFlag));
});

it.each([
  ['http://[::1]:8080', "'http://[::1]:8080'"],
  ['https://hub/$&;x', "'https://hub/$&;x'"],
  ['https://me:secret@hub/path?token=secret@other#secret', 'https://hub/path'],
  ['me:secret@hub:8080', 'hub:8080'],
])('prints the server %s as %s', (server, printed) => {
  expect(formatServerFlags({ server })).toBe(` --server ${printed}`);
});

it.each([
  [{ database: 'file:a.db', clusters: 'my lab.yaml' }, " --database file:a.db --clusters 'my lab.yaml'"],
  [{ database: 'file:a.db', server: 'hub' }, ' --server hub'],
  [{ database: 'postgresql://me:secret@localhost/hub' }, ''],
])('repeats the options %j as %j', (options, flags) => {
  expect(formatServerFlags(options)).toBe(flags);
});

it.each([
  'See: template-hub template show ubuntu-24.04%',
  'Run "template-hub scan%" or "template-hub doctor".',
  'Wait (template-hub status%), or run: template-hub scan%. Then try again.',
  String.raw`  template-hub class show 'Ada'\''s (new), # 1'%`,
  'template-hub scan%   # afterwards',
  'pveum user add template-hub@pve',
  'systemctl restart template-hub now',
])('adds the flag at the percent signs of %j', (marked) => {
  const text = marked.replaceAll('%', '');
  expect(addServerFlagsToText(text, { server: 'hub' })).toBe(marked.replaceAll('%', ' --server hub'));
  expect(addServerFlagsToText(text, { plainHttp: true })).toBe(text);
});
