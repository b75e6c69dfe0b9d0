import stringWidth from 'string-width';
import wrapAnsi from 'wrap-ansi';
import { toPrintable } from '../../telemetry/printable.ts';
import type { TextOutput } from '../context.ts';
import { formatRelative } from './format.ts';
import { createNote, mapText, plainText, renderNote, renderText, styled, type Text } from './text.ts';

/** A table cell. Numbers are right-aligned and dates are shown as relative times. */
export type Cell = Text | number | bigint | boolean | Date | null | undefined;

/** Table contents. Column widths are computed during rendering. */
export interface Table {
  readonly headings: readonly string[];
  readonly rows: readonly (readonly Cell[])[];
  /** Headings of the columns to omit, in this order, while the table is too wide. */
  readonly minor: readonly string[];
}

/** Creates a table. Columns with no values are not rendered. */
export function createTable(
  headings: readonly string[],
  rows: readonly (readonly Cell[])[],
  minor: readonly string[] = [],
): Table {
  return { headings, rows, minor };
}

/** Converts an ISO 8601 timestamp to a cell. */
export function toDateCell(time: string | null | undefined): Date | null {
  return time ? new Date(time) : null;
}

function isEmptyCell(cell: Cell): boolean {
  return cell === null || cell === undefined || cell === '';
}

/** The width that a table column needs, in characters. */
export interface ColumnWidths {
  /** Width of the longest value in the column, in characters. */
  readonly natural: number;
  /** Minimum readable width. Equals `natural` for columns that must not wrap. */
  readonly least: number;
}

export const columnGap = 2;

/** Computes column widths by shrinking the widest columns. Returns undefined if the table cannot fit. */
export function fitColumns(columns: readonly ColumnWidths[], width: number): number[] | undefined {
  const available = width - columnGap * (columns.length - 1);
  const widths = columns.map((column) => column.natural);
  let excess = widths.reduce((total, columnWidth) => total + columnWidth, 0) - available;
  while (excess > 0) {
    const widest = findWidest(columns, widths);
    if (widest === undefined) return undefined;
    widths[widest] = (widths[widest] ?? 0) - 1;
    excess -= 1;
  }
  return widths;
}

function findWidest(columns: readonly ColumnWidths[], widths: readonly number[]): number | undefined {
  let widest: number | undefined;
  for (const [index, { least }] of columns.entries()) {
    const width = widths[index] ?? 0;
    if (width > least && (widest === undefined || width > (widths[widest] ?? 0))) widest = index;
  }
  return widest;
}

export interface RenderOptions {
  readonly output: TextOutput;
  /** Terminal width in columns, or undefined for no limit. */
  readonly width: number | undefined;
  /** The current time in epoch milliseconds. */
  readonly now: number;
}

interface Column {
  readonly heading: string;
  readonly cells: readonly Text[];
  readonly alignRight: boolean;
}

const minColumnWidth = 12;

/**
 * Renders a table, omitting minor columns and then wrapping cells to fit. Falls back to one line per value
 * if the table is still too wide.
 */
export function renderTable(table: Table, options: RenderOptions): string[] {
  const columns = readColumns(table, options);
  if (columns.length === 0 || table.rows.length === 0) return [];
  const width = options.width ?? Number.POSITIVE_INFINITY;
  const shown = omitMinorColumns(columns, table.minor, width);
  const widths = fitColumns(shown.map(measureWholeWords), width) ?? fitColumns(shown.map(measure), width);
  return widths ? renderColumns(shown, widths, options) : renderRecords(columns, options);
}

function omitMinorColumns(columns: Column[], [next, ...later]: readonly string[], width: number): Column[] {
  if (next === undefined) return columns;
  const needed = columns.reduce((sum, column) => sum + columnGap + measure(column).natural, -columnGap);
  if (needed <= width) return columns;
  const remaining = columns.filter(({ heading }) => heading !== next.toUpperCase());
  return omitMinorColumns(remaining, later, width);
}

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

function measure({ heading, cells, alignRight }: Column): ColumnWidths {
  const natural = Math.max(stringWidth(heading), ...cells.map((cell) => stringWidth(plainText(cell))));
  return {
    natural,
    least: alignRight ? natural : Math.min(natural, Math.max(minColumnWidth, heading.length)),
  };
}

/** Measures a column so that wrapping splits no word, such as a name. */
function measureWholeWords(column: Column): ColumnWidths {
  const { natural, least } = measure(column);
  const words = column.cells.flatMap((cell) => plainText(cell).split(' '));
  return { natural, least: words.reduce((longest, word) => Math.max(longest, stringWidth(word)), least) };
}

function renderColumns(
  columns: readonly Column[],
  widths: readonly number[],
  { output }: RenderOptions,
): string[] {
  const rendered = columns.map((column, index) => renderCells(column, widths[index] ?? 1, output));
  const [firstColumn = []] = rendered;
  return firstColumn.flatMap((_, row) => {
    const cells = rendered.map((column) => column[row] ?? []);
    const height = Math.max(...cells.map((lines) => lines.length));
    return Array.from({ length: height }, (_unused, line) =>
      cells
        .map((lines, index) => lines[line] ?? ' '.repeat(widths[index] ?? 1))
        .join(' '.repeat(columnGap))
        .trimEnd(),
    );
  });
}

/** Returns the lines of a column's heading and of each of its cells, padded to the column's width. */
function renderCells({ heading, cells, alignRight }: Column, width: number, output: TextOutput): string[][] {
  return [styled('bold', heading), ...cells].map((cell) =>
    wrapAnsi(renderText(cell, output), width, { hard: true })
      .split('\n')
      .map((line) => {
        const padding = ' '.repeat(Math.max(0, width - stringWidth(line)));
        return alignRight ? padding + line : line + padding;
      }),
  );
}

function renderRecords(columns: readonly Column[], options: RenderOptions): string[] {
  const longest = Math.max(...columns.map(({ heading }) => heading.length));
  const count = columns[0]?.cells.length ?? 0;
  return Array.from({ length: count }, (_, row) => [
    ...(row > 0 ? [''] : []),
    ...columns.flatMap(({ heading, cells }) =>
      renderNote(
        createNote(styled('bold', heading.padEnd(longest + 1)), plainText(cells[row] ?? '')),
        options,
      ),
    ),
  ]).flat();
}
