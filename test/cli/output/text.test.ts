import { execFileSync } from 'node:child_process';
import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import { createNote, renderNote, wrap } from '../../../src/cli/output/text.ts';
import { quoteShell } from '../../../src/lib/shell.ts';

it.each([' ', '\u00A0', '\u2800', '\u3164', '\n'])(
  '%j cannot indent a line of a note like a command',
  (blank) => {
    const note = createNote('!', `Class ${blank.repeat(40)}pveum acl`);
    expect(renderNote(note, { output: new PassThrough(), width: 40 })).toEqual(['! Class pveum acl']);
  },
);

it.each([
  [['This sentence is too', 'long for one line']],
  [['  This one keeps its', '  indentation']],
  [['Run:', 'template-hub problem acknowledge <key>']],
  [['Then run', '"qm unlock 100"', 'as-root']],
  [['See:', 'template-hub status.', 'It lists the causes']],
  [['Open', 'https://example.org/a/long/path']],
])('wrapping splits no word or command: %j', (lines) => {
  expect(
    wrap(
      lines.reduce((text, line) => `${text} ${line.trim()}`),
      20,
    ),
  ).toEqual(lines);
});

it.each([
  'alpha/template-130/ORIGINAL_DELETED_WITH_REPLICAS',
  'a-cluster/class one/STORAGE_LOW_ON_EVERY_NODE',
])('a command that ends a note fits the width, and a shell reads its argument %s whole', (key) => {
  const note = createNote(' ', `To leave it as it is: template-hub problem acknowledge ${quoteShell(key)}`);
  const lines = renderNote(note, { output: new PassThrough(), width: 80 });
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
  const words = execFileSync('sh', ['-c', `printf '%s\\n' ${lines.slice(1).join('\n')}`], {
    encoding: 'utf8',
  });
  expect(words).toBe(`template-hub\nproblem\nacknowledge\n${key}\n`);
});
