import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { groupByHost, inCluster, onNode, quoteShell, wrapShell } from '../../src/lib/shell.ts';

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

test('commands are grouped by where they run, in their order', () => {
  const forged = `template-hub x ${quoteShell(' # as root on pve9')}`;
  const commands = [onNode('pve2', 'pvesm a'), 'pveum b', 'pvesm c', inCluster('edge', 'pveum d'), forged];
  expect(groupByHost(commands)).toEqual([
    { heading: expect.stringContaining('pve2'), lines: ['pvesm a'] },
    { heading: expect.stringContaining('any Proxmox node'), lines: ['pveum b', 'pvesm c'] },
    { heading: expect.stringContaining('edge'), lines: ['pveum d'] },
    { heading: expect.stringContaining('Template Hub'), lines: [forged] },
  ]);
});
