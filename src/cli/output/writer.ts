import type { CliContext, TextOutput } from '../context.ts';
import { defaultWidth } from './streams.ts';
import { renderTable, type RenderOptions, type Table } from './table.ts';
import { renderLine, renderNote, wrap, type Line, type Note } from './text.ts';

/** A unit of human-readable output. */
export type Block = Line | Table | Note;

export function writeLine(output: TextOutput, line: Line = ''): void {
  output.write(`${fitLine(line, output, output.columns).join('\n')}\n`);
}

/** Writes multiline text to stderr, sanitizing and wrapping each line. */
export function writeError({ stderr, environment }: CliContext, text: string): void {
  const width = findWidth(stderr, environment);
  const lines = text.split('\n').flatMap((line) => wrap(renderLine(line, stderr), width));
  stderr.write(`${lines.join('\n')}\n`);
}

/** Indented lines are commands or YAML, which wrapping would break. */
function fitLine(line: Line, output: TextOutput, width: number | undefined): string[] {
  const text = renderLine(line, output);
  return text.startsWith(' ') ? [text] : wrap(text, width);
}

/** Writes blocks to stdout, wrapped to the terminal width. */
export function writeBlocks(context: CliContext, blocks: readonly Block[]): void {
  const { stdout, clock } = context;
  const options = { output: stdout, width: findWidth(stdout, context.environment), now: clock.now() };
  for (const block of blocks) {
    for (const line of renderBlock(block, options)) stdout.write(`${line}\n`);
  }
}

function renderBlock(block: Block, options: RenderOptions): string[] {
  if (typeof block === 'object' && 'headings' in block) return renderTable(block, options);
  if (typeof block === 'object' && 'mark' in block) return renderNote(block, options);
  return fitLine(block, options.output, options.width);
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
