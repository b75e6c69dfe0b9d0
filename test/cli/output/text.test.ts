import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import { createNote, renderNote } from '../../../src/cli/output/text.ts';

it.each([' ', '\u00A0', '\u2800', '\u3164', '\n'])(
  '%j cannot indent a line of a note like a command',
  (blank) => {
    const note = createNote('!', `Class ${blank.repeat(40)}pveum acl`);
    expect(renderNote(note, { output: new PassThrough(), width: 40 })).toEqual(['! Class pveum acl']);
  },
);
