import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { quoteShell, wrapShell } from '../../src/lib/shell.ts';

test('a plain word stays unquoted', () => {
  expect(quoteShell('local:100/vm-100-disk-0.qcow2')).toBe('local:100/vm-100-disk-0.qcow2');
});

test.each(['', 'a b', "o'neil@pve", 'a;echo b', '$(echo a)`echo b`', 'a\nb', '*', '~', '"\\'])(
  'a shell reads %j as one unchanged word',
  (value) => {
    const script = `printf '[%s]' ${quoteShell(value)}`;
    expect(execFileSync('sh', ['-c', script], { encoding: 'utf8' })).toBe(`[${value}]`);
  },
);

test.each([
  ['short one', ['short one']],
  ['add "one two three four"', ['add "one two \\', '  three four"']],
  ["add 'one two three four'", ['add \\', "  'one two three four'"]],
  ['a || b', ['a \\', '  || b']],
])('wrapShell continues the lines of %s', (command, lines) => {
  expect(wrapShell(command, 16)).toEqual(lines);
});
