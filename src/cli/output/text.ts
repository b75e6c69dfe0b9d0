import { styleText } from 'node:util';
import stringWidth from 'string-width';
import wrapAnsi from 'wrap-ansi';
import { toPrintable, toSingleLine } from '../../telemetry/printable.ts';
import type { TextOutput } from '../context.ts';

type Style = 'bold' | 'dim' | 'red' | 'green' | 'yellow' | 'cyan';

/** Text with a style that applies only if the output supports color. */
export interface Styled {
  readonly style: Style;
  readonly text: string;
}

export type Text = string | Styled;

/** A line of output. It may contain untrusted text, which is sanitized during rendering. */
export type Line = string | readonly Text[];

export function styled(style: Style, text: string): Styled {
  return { style, text };
}

/**
 * Formats a command to paste. It is not wrapped. Messages cannot imitate it, because they lose their escape
 * sequences, line breaks and padding.
 */
export function commandLine(command: string, indent = 4): Line {
  return [' '.repeat(indent), styled('cyan', command)];
}

/** Transforms text while preserving its style. */
export function mapText(text: Text, change: (message: string) => string): Text {
  return typeof text === 'string' ? change(text) : { ...text, text: change(text.text) };
}

export function plainText(text: Text): string {
  return typeof text === 'string' ? text : text.text;
}

/** Renders text without control characters. Styles apply only on a terminal with NO_COLOR unset. */
export function renderText(text: Text, output: TextOutput): string {
  const message = toPrintable(plainText(text));
  if (typeof text === 'string') return message;
  return styleText(text.style, message, { stream: output, validateStream: true });
}

export function renderLine(line: Line, output: TextOutput): string {
  if (typeof line === 'string') return renderText(line, output);
  return line.map((part) => renderText(part, output)).join('');
}

/** A message prefixed with a symbol or label and word-wrapped to the terminal width. */
export interface Note {
  readonly mark: Text;
  readonly message: string;
}

export function createNote(mark: Text, message: string): Note {
  return { mark, message };
}

const minWrapWidth = 8;

/** Renders a note with a hanging indent. */
export function renderNote(
  { mark, message }: Note,
  { output, width }: { output: TextOutput; width: number | undefined },
): string[] {
  const indent = stringWidth(plainText(mark)) + 1;
  const maxWidth = width === undefined ? undefined : Math.max(minWrapWidth, width - indent);
  const [first = '', ...rest] = wrap(toSingleLine(message), maxWidth);
  return [`${renderText(mark, output)} ${first}`, ...rest.map((line) => `${' '.repeat(indent)}${line}`)];
}

function wrap(text: string, maxWidth: number | undefined): string[] {
  return maxWidth === undefined ? [text] : wrapAnsi(text, maxWidth, { hard: true }).split('\n');
}
