import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import { createNote, renderNote, wrap } from '../../../src/cli/output/text.ts';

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
