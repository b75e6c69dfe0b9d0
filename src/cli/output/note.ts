import stringWidth from 'string-width';
import wrapAnsi from 'wrap-ansi';
import { nameCommands } from '../../telemetry/own-command.ts';
import { toPrintable } from '../../telemetry/printable.ts';
import type { TextOutput } from '../surroundings.ts';
import { renderText, wordsOf, type Text } from './line.ts';

/** A sentence with a mark before it, wrapped between words where it is longer than the terminal is wide. */
export interface Note {
  readonly mark: Text;
  readonly words: string;
}

/** A sentence with a mark (or a name) before it. */
export function makeNote(mark: Text, words: string): Note {
  return { mark, words };
}

/** Words are not wrapped into less than this. */
const leastRoom = 8;

/** A note as lines: what does not fit goes below, as far in as the words began. */
export function renderNote(
  { mark, words }: Note,
  { output, width }: { output: TextOutput; width: number | undefined },
): string[] {
  const indent = stringWidth(wordsOf(mark)) + 1;
  const room = width === undefined ? undefined : Math.max(leastRoom, width - indent);
  const [first = '', ...rest] = wrap(nameCommands(toPrintable(words), output), room);
  return [`${renderText(mark, output)} ${first}`, ...rest.map((line) => `${' '.repeat(indent)}${line}`)];
}

function wrap(text: string, room: number | undefined): string[] {
  return room === undefined ? [text] : wrapAnsi(text, room, { hard: true }).split('\n');
}
