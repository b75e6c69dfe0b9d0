import { styleText } from 'node:util';
import stringWidth from 'string-width';
import wrapAnsi from 'wrap-ansi';
import { groupCommands, parseHostMark, type HostCommand } from '../../domain/host-commands.ts';
import { wrapShell } from '../../lib/shell.ts';
import { toPrintable, toSingleLine } from '../../telemetry/printable.ts';
import type { TextOutput } from '../context.ts';
import { formatServerFlags, usesApi, type ServerOptions } from '../server-flags.ts';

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

export interface CommandList {
  readonly commands: readonly HostCommand[];
  readonly indent: string;
}

/** Returns the blocks that show the commands of an error or a preview, which are only text. */
export function describeCommands(texts: readonly string[], indent = '  '): CommandList[] {
  const commands = texts.map((command): HostCommand =>
    usesApi(command) ? { command, host: 'CLIENT' } : parseHostMark(command),
  );
  return commands.length > 0 ? [{ commands, indent }] : [];
}

/**
 * Formats commands to paste, under headings that say where they run. They are not wrapped. Messages cannot imitate
 * them, because messages lose their escape sequences, line breaks and padding.
 */
export function formatCommands({ commands, indent }: CommandList, options?: ServerOptions): Line[] {
  const complete = commands.map((item) =>
    item.host === 'CLIENT' ? { ...item, command: item.command + formatServerFlags(options) } : item,
  );
  return groupCommands(complete, options?.server !== undefined).flatMap(({ heading, lines }) => [
    indent + heading,
    ...lines.map((line) => [`${indent}  `, styled('cyan', line)]),
  ]);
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

/** Renders a note with a hanging indent. A final command that is too wide continues on the next line, as in a shell. */
export function renderNote(
  { mark, message }: Note,
  { output, width }: { output: TextOutput; width: number | undefined },
): string[] {
  const indent = stringWidth(plainText(mark)) + 1;
  const maxWidth = width === undefined ? undefined : Math.max(minWrapWidth, width - indent);
  const lines = wrap(toSingleLine(message), maxWidth, true);
  const last = lines.at(-1) ?? '';
  if (maxWidth && last.startsWith('template-hub ') && last.length > maxWidth)
    lines.splice(-1, 1, ...wrapShell(last, maxWidth));
  const [first = '', ...rest] = lines;
  return [`${renderText(mark, output)} ${first}`, ...rest.map((line) => `${' '.repeat(indent)}${line}`)];
}

const program = '(?:template-hub|sudo|systemctl|chmod|ha-manager|qm|pct|pve(?:um|sm|sh)) ';
/** A command in quotes or parentheses, or one that starts a line or follows a colon. */
const commandPattern = new RegExp(
  `"${program}[^"]*"|\\(${program}[^)]*\\)|(?<=^|[:,] )${program}.*?(?=[.,] |$)`,
  'g',
);

/**
 * Breaks a line between words and keeps its indentation. A command counts as one word, so that it can be pasted.
 *
 * @param hard - Whether to split a word that is wider than `width`, unless the line has a command.
 */
export function wrap(line: string, width: number | undefined, hard = false): string[] {
  if (!width || stringWidth(line) <= width) return [line];
  const text = line.trimStart();
  const indent = line.slice(0, line.length - text.length);
  const joined = text.replaceAll(commandPattern, (command) => command.replaceAll(' ', '\u00A0'));
  return wrapAnsi(joined, width - indent.length, { hard: hard && joined === text })
    .split('\n')
    .map((part) => indent + part.replaceAll('\u00A0', ' '));
}
