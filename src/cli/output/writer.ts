import { describeError } from '../../lib/hub-error.ts';
import type { CliContext, TextOutput } from '../context.ts';
import { renderTable, type RenderOptions, type Table } from './table.ts';
import { renderLine, renderNote, type Line, type Note } from './text.ts';

/** What a command has to say to people: lines, tables, and sentences that may be long. */
export type Block = Line | Table | Note;

/** Writes a line of text. */
export function writeLine(output: TextOutput, line: Line = ''): void {
  output.write(`${renderLine(line, output)}\n`);
}

/** Writes a text that may have several lines. */
export function writeText(output: TextOutput, text: string): void {
  for (const line of text.split('\n')) writeLine(output, line);
}

/** Writes blocks to the standard output, none wider than the terminal but lines, which are as they are. */
export function writeBlocks(surroundings: CliContext, blocks: readonly Block[]): void {
  const { stdout, clock } = surroundings;
  const place = { output: stdout, width: findWidth(surroundings), now: clock.now() };
  for (const block of blocks) {
    for (const line of renderBlock(block, place)) stdout.write(`${line}\n`);
  }
}

function renderBlock(block: Block, place: RenderOptions): string[] {
  if (isTable(block)) return renderTable(block, place);
  return isNote(block) ? renderNote(block, place) : [renderLine(block, place.output)];
}

function isNote(block: Block): block is Note {
  return typeof block === 'object' && 'mark' in block;
}

function isTable(block: Block): block is Table {
  return typeof block === 'object' && 'headings' in block;
}

/** Columns of a terminal that does not tell how many it has. */
const defaultWidth = 80;

/** Columns of the terminal; elsewhere COLUMNS where it is set, and else no limit. */
function findWidth({ stdout, environment }: CliContext): number | undefined {
  const told = Number(environment['COLUMNS']);
  if (stdout.columns) return stdout.columns;
  if (told > 0) return told;
  return stdout.isTTY ? defaultWidth : undefined;
}

/** Control characters that JSON lets stand in its texts, though a terminal may obey them. */
const unescapedControls = /[\u007F-\u009F\u061C\u200E\u200F\u2028-\u202E\u2066-\u2069\uFEFF]/g;

/** Writes one value as one line of JSON, exact, with every control character escaped; big integers become texts. */
export function writeJson(output: TextOutput, value: unknown): void {
  const json = JSON.stringify(value, (_key, part: unknown) =>
    typeof part === 'bigint' ? String(part) : part,
  );
  output.write(`${json.replaceAll(unescapedControls, escapeCharacter)}\n`);
}

function escapeCharacter(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

/** Waits until everything written so far has left the process. */
export function flush(output: TextOutput): Promise<void> {
  return new Promise((resolve) => output.write('', () => resolve()));
}

/** What becomes of outputs that can no longer be written. */
export interface OutputGuard {
  /** Whether anything was lost that somebody still wanted: a reader who has left wanted no more. */
  isLost(): boolean;
}

/**
 * Lets the process go on where an output cannot be written, instead of ending it with a stack: quietly where the reader
 * has left (`hub doctor | head`); with one sentence on the error output where, for example, the disk is full.
 */
export function guardOutputs({ stdout, stderr }: { stdout: TextOutput; stderr: TextOutput }): OutputGuard {
  let lost = false;
  stdout.on('error', (error) => {
    if (isBrokenPipe(error) || lost) return;
    lost = true;
    stderr.write(`The output cannot be written and is lost: ${describeError(error)}. The command goes on.\n`);
  });
  stderr.on('error', () => {
    // There is nowhere left to tell it.
  });
  return { isLost: () => lost };
}

function isBrokenPipe(error: Error): boolean {
  return 'code' in error && error.code === 'EPIPE';
}
