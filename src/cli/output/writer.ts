import type { CliContext, TextOutput } from '../context.ts';
import { renderTable, type RenderOptions, type Table } from './table.ts';
import { renderLine, renderNote, type Line, type Note } from './text.ts';

/** A unit of human-readable output. */
export type Block = Line | Table | Note;

export function writeLine(output: TextOutput, line: Line = ''): void {
  output.write(`${renderLine(line, output)}\n`);
}

/** Writes multiline text, sanitizing each line. */
export function writeText(output: TextOutput, text: string): void {
  for (const line of text.split('\n')) writeLine(output, line);
}

/** Writes blocks to stdout. Tables and notes wrap to the terminal width; plain lines do not. */
export function writeBlocks(context: CliContext, blocks: readonly Block[]): void {
  const { stdout, clock } = context;
  const options = { output: stdout, width: findWidth(context), now: clock.now() };
  for (const block of blocks) {
    for (const line of renderBlock(block, options)) stdout.write(`${line}\n`);
  }
}

function renderBlock(block: Block, options: RenderOptions): string[] {
  if (typeof block === 'object' && 'headings' in block) return renderTable(block, options);
  if (typeof block === 'object' && 'mark' in block) return renderNote(block, options);
  return [renderLine(block, options.output)];
}

/** The width to assume if the terminal does not report one. */
const defaultWidth = 80;

/** Returns the output width from the terminal or the COLUMNS variable, or undefined for no limit. */
function findWidth({ stdout, environment }: CliContext): number | undefined {
  const columns = Number(environment['COLUMNS']);
  if (stdout.columns) return stdout.columns;
  if (columns > 0) return columns;
  return stdout.isTTY ? defaultWidth : undefined;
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
