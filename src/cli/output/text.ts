import { styleText } from 'node:util';
import stringWidth from 'string-width';
import wrapAnsi from 'wrap-ansi';
import { rewriteCommandHints } from '../../telemetry/command-hints.ts';
import { toPrintable } from '../../telemetry/printable.ts';
import type { TextOutput } from '../context.ts';

type Style = 'bold' | 'dim' | 'red' | 'green' | 'yellow';

/** A text with a look, where the output shows colours. */
export interface Styled {
  readonly style: Style;
  readonly text: string;
}

/** A piece of a line, with or without a look. */
export type Text = string | Styled;

/** A line of output. Its texts may come from anywhere: they are made printable when they are written. */
export type Line = string | readonly Text[];

/** Gives a text a look. */
export function styled(style: Style, text: string): Styled {
  return { style, text };
}

/** Gives a text another wording, and leaves its look. */
export function mapText(text: Text, change: (message: string) => string): Text {
  return typeof text === 'string' ? change(text) : { ...text, text: change(text.text) };
}

/** The words of a text. */
export function plainText(text: Text): string {
  return typeof text === 'string' ? text : text.text;
}

/** A text as it is written: without control characters; with colours on a terminal, unless NO_COLOR is set. */
export function renderText(text: Text, output: TextOutput): string {
  const message = rewriteCommandHints(toPrintable(plainText(text)), output);
  if (typeof text === 'string') return message;
  return styleText(text.style, message, { stream: output, validateStream: true });
}

/** A line as it is written. */
export function renderLine(line: Line, output: TextOutput): string {
  if (typeof line === 'string') return renderText(line, output);
  return line.map((part) => renderText(part, output)).join('');
}

/** A sentence with a mark before it, wrapped between words where it is longer than the terminal is wide. */
export interface Note {
  readonly mark: Text;
  readonly message: string;
}

/** A sentence with a mark (or a name) before it. */
export function createNote(mark: Text, message: string): Note {
  return { mark, message };
}

/** Words are not wrapped into less than this. */
const minWrapWidth = 8;

/** A note as lines: what does not fit goes below, as far in as the words began. */
export function renderNote(
  { mark, message }: Note,
  { output, width }: { output: TextOutput; width: number | undefined },
): string[] {
  const indent = stringWidth(plainText(mark)) + 1;
  const room = width === undefined ? undefined : Math.max(minWrapWidth, width - indent);
  const [first = '', ...rest] = wrap(rewriteCommandHints(toPrintable(message), output), room);
  return [`${renderText(mark, output)} ${first}`, ...rest.map((line) => `${' '.repeat(indent)}${line}`)];
}

function wrap(text: string, room: number | undefined): string[] {
  return room === undefined ? [text] : wrapAnsi(text, room, { hard: true }).split('\n');
}
