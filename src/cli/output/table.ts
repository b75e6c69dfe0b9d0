import CliTable from 'cli-table3';
import stringWidth from 'string-width';
import wrapAnsi from 'wrap-ansi';
import { toPrintable } from '../../telemetry/printable.ts';
import type { TextOutput } from '../context.ts';
import { formatRelative } from './format.ts';
import { createNote, mapText, plainText, renderNote, renderText, styled, type Text } from './text.ts';

/** A cell: a text, a number (set to the right), a moment (shown from now), or nothing. */
export type Cell = Text | number | bigint | boolean | Date | null | undefined;

/** A table as data; how wide it becomes is decided where it is written. */
export interface Table {
  readonly headings: readonly string[];
  readonly rows: readonly (readonly Cell[])[];
}

/** A table. Columns without any value are left out when it is written. */
export function createTable(headings: readonly string[], rows: readonly (readonly Cell[])[]): Table {
  return { headings, rows };
}

/** A moment of the API as a cell. */
export function toDateCell(time: string | null | undefined): Date | null {
  return time ? new Date(time) : null;
}

/** Nothing is to be seen in such a cell. */
function isEmptyCell(cell: Cell): boolean {
  return cell === null || cell === undefined || cell === '';
}

/** What a column needs, in terminal columns. */
export interface ColumnWidths {
  /** The longest of its texts. */
  readonly natural: number;
  /** The least in which it can still be read; `natural` where it is not to be wrapped. */
  readonly least: number;
}

/** Between two columns. */
export const columnGap = 2;

/**
 * Widths with which columns fit into `width`: the widest give way first, one at a time, down to their least. Undefined
 * when that is not enough.
 */
export function fitColumns(needs: readonly ColumnWidths[], width: number): number[] | undefined {
  const room = width - columnGap * (needs.length - 1);
  const widths = needs.map((need) => need.natural);
  let excess = sum(widths) - room;
  while (excess > 0) {
    const widest = findWidest(needs, widths);
    if (widest === undefined) return undefined;
    widths[widest] = (widths[widest] ?? 0) - 1;
    excess -= 1;
  }
  return widths;
}

function findWidest(needs: readonly ColumnWidths[], widths: readonly number[]): number | undefined {
  let widest: number | undefined;
  for (const [index, { least }] of needs.entries()) {
    const width = widths[index] ?? 0;
    if (width > least && (widest === undefined || width > (widths[widest] ?? 0))) widest = index;
  }
  return widest;
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}

/** Where and when a table is shown. */
export interface RenderOptions {
  readonly output: TextOutput;
  /** Columns of the terminal; undefined where nothing limits a line. */
  readonly width: number | undefined;
  /** Epoch milliseconds. */
  readonly now: number;
}

/** A column that is shown. */
interface Column {
  readonly heading: string;
  readonly cells: readonly Text[];
  readonly alignRight: boolean;
}

/** A text is not wrapped into less than this. */
const minColumnWidth = 12;

const noBorders = {
  top: '',
  'top-mid': '',
  'top-left': '',
  'top-right': '',
  bottom: '',
  'bottom-mid': '',
  'bottom-left': '',
  'bottom-right': '',
  left: '',
  'left-mid': '',
  mid: '',
  'mid-mid': '',
  right: '',
  'right-mid': '',
  middle: ' '.repeat(columnGap),
};

/**
 * A table as lines. Texts are wrapped until it fits; where even that does not help, each row becomes lines of its own,
 * one for each value.
 */
export function renderTable(table: Table, place: RenderOptions): string[] {
  const columns = readColumns(table, place);
  if (columns.length === 0 || table.rows.length === 0) return [];
  const widths = fitColumns(columns.map(measure), place.width ?? Number.POSITIVE_INFINITY);
  return widths ? renderColumns(columns, widths, place) : renderRecords(columns, place);
}

/** The columns that have a value in any row. */
function readColumns({ headings, rows }: Table, { now }: RenderOptions): Column[] {
  return headings.flatMap((heading, index) => {
    const cells = rows.map((row) => row[index]);
    if (cells.every(isEmptyCell)) return [];
    return {
      heading: heading.toUpperCase(),
      cells: cells.map((cell) => formatCell(cell, now)),
      alignRight: cells.some((cell) => typeof cell === 'number' || typeof cell === 'bigint'),
    };
  });
}

function formatCell(cell: Cell, now: number): Text {
  if (isEmptyCell(cell)) return '–';
  if (typeof cell === 'boolean') return cell ? 'yes' : 'no';
  if (cell instanceof Date) return formatRelative(cell, now);
  return typeof cell === 'object' && cell !== null ? mapText(cell, toPrintable) : toPrintable(String(cell));
}

function measure({ heading, cells, alignRight }: Column): { natural: number; least: number } {
  const natural = Math.max(stringWidth(heading), ...cells.map((cell) => stringWidth(plainText(cell))));
  return {
    natural,
    least: alignRight ? natural : Math.min(natural, Math.max(minColumnWidth, heading.length)),
  };
}

function renderColumns(
  columns: readonly Column[],
  widths: readonly number[],
  { output }: RenderOptions,
): string[] {
  const fit = (cell: Text, column: number) =>
    wrapAnsi(renderText(cell, output), widths[column] ?? 1, { hard: true });
  const table = new CliTable({
    head: columns.map(({ heading }) => renderText(styled('bold', heading), output)),
    chars: noBorders,
    colAligns: columns.map(({ alignRight }) => (alignRight ? 'right' : 'left')),
    colWidths: [...widths],
    style: { head: [], border: [], 'padding-left': 0, 'padding-right': 0 },
  });
  const count = columns[0]?.cells.length ?? 0;
  for (let row = 0; row < count; row += 1)
    table.push(columns.map(({ cells }, column) => fit(cells[row] ?? '', column)));
  return table
    .toString()
    .split('\n')
    .map((line) => line.trimEnd());
}

function renderRecords(columns: readonly Column[], place: RenderOptions): string[] {
  const longest = Math.max(...columns.map(({ heading }) => heading.length));
  const count = columns[0]?.cells.length ?? 0;
  return Array.from({ length: count }, (_, row) => [
    ...(row > 0 ? [''] : []),
    ...columns.flatMap(({ heading, cells }) =>
      renderNote(createNote(styled('bold', heading.padEnd(longest + 1)), plainText(cells[row] ?? '')), place),
    ),
  ]).flat();
}
