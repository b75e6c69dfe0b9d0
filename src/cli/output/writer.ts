import type { CliContext, TextOutput } from '../context.ts';
import { addServerFlagsToText, type ServerOptions } from '../server-flags.ts';
import { defaultWidth } from './streams.ts';
import { renderTable, type RenderOptions, type Table } from './table.ts';
import {
  formatCommands,
  mapText,
  renderLine,
  renderNote,
  wrap,
  type CommandList,
  type Line,
  type Note,
} from './text.ts';

/** A unit of human-readable output. */
export type Block = Line | Table | Note | CommandList;

export function writeLine(output: TextOutput, line: Line = ''): void {
  output.write(`${fitLine(line, output, output.columns).join('\n')}\n`);
}

/** Writes multiline text to stderr, sanitizing and wrapping each line. */
export function writeError(context: CliContext, text: string): void {
  const { stderr, environment } = context;
  const width = findWidth(stderr, environment);
  const lines = text
    .split('\n')
    .map((line) => addServerFlagsToText(line, context.getServerOptions?.()))
    .flatMap((line) => wrap(renderLine(line, stderr), width));
  stderr.write(`${lines.join('\n')}\n`);
}

/** Indented lines are commands or YAML, which wrapping would break. */
function fitLine(line: Line, output: TextOutput, width: number | undefined): string[] {
  const text = renderLine(line, output);
  return text.startsWith(' ') ? [text] : wrap(text, width);
}

/** Writes blocks to stdout, wrapped to the terminal width. Commands outside tables get the user's `--server`. */
export function writeBlocks(context: CliContext, blocks: readonly Block[]): void {
  const { stdout, clock } = context;
  const options = { output: stdout, width: findWidth(stdout, context.environment), now: clock.now() };
  for (const block of blocks) {
    for (const line of renderBlock(block, options, context.getServerOptions?.())) stdout.write(`${line}\n`);
  }
}

function renderBlock(block: Block, options: RenderOptions, server?: ServerOptions): string[] {
  const addFlags = (text: string) => addServerFlagsToText(text, server);
  const fit = (line: Line) => fitLine(line, options.output, options.width);
  if (typeof block === 'string') return fit(addFlags(block));
  if ('headings' in block) return renderTable(block, options);
  if ('mark' in block) return renderNote({ ...block, message: addFlags(block.message) }, options);
  if ('commands' in block) return formatCommands(block, server).flatMap(fit);
  return fit(block.map((text) => mapText(text, addFlags)));
}

/** Returns the output width from the terminal or the COLUMNS variable, or undefined for no limit. */
function findWidth(output: TextOutput, environment: CliContext['environment']): number | undefined {
  const columns = Number(environment['COLUMNS']);
  if (output.columns) return output.columns;
  if (columns > 0) return columns;
  return output.isTTY ? defaultWidth : undefined;
}

/** Control characters that `JSON.stringify` leaves unescaped but a terminal may interpret. */
const unescapedControls = /[\u007F-\u009F\u061C\u200E\u200F\u2028-\u202E\u2066-\u2069\uFEFF]/g;

/** Writes one line of JSON, escaping all control characters and converting bigints to strings. */
export function writeJson(output: TextOutput, value: unknown): void {
  const json = JSON.stringify(value, (_key, part: unknown) =>
    typeof part === 'bigint' ? String(part) : part,
  );
  output.write(`${json.replaceAll(unescapedControls, escapeCharacter)}\n`);
}

function escapeCharacter(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}
