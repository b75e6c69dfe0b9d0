/** Reads a workbook as Excel shows it: without what is hidden, and with the formats of its numbers. */
import { stringify } from 'csv-stringify/browser/esm/sync';
import { formatValue, readXlsx, type Cell, type Sheet } from 'hucre';
import { readHeading, type Heading } from '../roster-words.ts';
import { limitWorkbook } from './archive.ts';
import {
  createTooLargeError,
  cutCell,
  maxRosterLength,
  RosterFileError,
  type RosterFile,
} from './contents.ts';

/** A cell with a value. Rows and columns start at 0. */
interface PlacedCell {
  readonly row: number;
  readonly column: number;
  readonly cell: Cell;
}

interface ShownSheet {
  readonly name: string;
  readonly cells: readonly PlacedCell[];
  /** The hidden rows and columns that have values. */
  readonly hiddenRows: ReadonlySet<number>;
  readonly hiddenColumns: ReadonlySet<number>;
}

const maxSheets = 150;

/** Converts one sheet of an .xlsx workbook to tab-separated text, whose line numbers are the sheet's row numbers. */
export async function readWorkbook(bytes: Uint8Array): Promise<RosterFile> {
  try {
    const { visible, selectedName } = await readVisibleSheets(bytes);
    const sheets = visible.map(show).filter(({ cells }) => cells.length > 0);
    const sheet = chooseSheet(sheets, selectedName);
    if (!sheet) return { text: '', warnings: [] };
    const choice = `Only the sheet ${quoteName(sheet)} was read. To use another one, select it and save the workbook.`;
    const warnings = [
      ...(sheets.length > 1 ? [choice] : []),
      ...describeHidden(sheet.hiddenRows.size, 'row'),
      ...describeHidden(sheet.hiddenColumns.size, 'column'),
    ];
    return { text: toText(sheet), warnings };
  } catch (cause) {
    if (cause instanceof RosterFileError) throw cause;
    throw new RosterFileError(
      'FILE_DAMAGED',
      'The workbook is damaged or incomplete. Download or save it again.',
      { cause },
    );
  }
}

/** Returns the sheet that was selected when the workbook was saved first. */
async function readVisibleSheets(bytes: Uint8Array): Promise<{ visible: Sheet[]; selectedName?: string }> {
  const tabs: number[] = [];
  const { sheets, activeSheet = 0 } = await readXlsx(await limitWorkbook(bytes), {
    readStyles: true,
    // A grid would also have to hold the empty cells above and to the left of a value.
    sparse: true,
    onWarning: ({ code, message }) => {
      const isCellLost = code === 'unresolved-shared-string' || code === 'malformed-cell-ref';
      if (isCellLost) throw new SyntaxError(message);
    },
    sheets: ({ index, hidden, veryHidden }) => {
      if (hidden || veryHidden) return false;
      if (tabs.push(index) > maxSheets) throw createTooLargeError();
      return true;
    },
  });
  const selected = sheets[tabs.indexOf(activeSheet)];
  return { visible: [...new Set(selected ? [selected, ...sheets] : sheets)], selectedName: selected?.name };
}

function show({ name, cells: all = new Map<string, Cell>(), rowDefs, columns }: Sheet): ShownSheet {
  const cells: PlacedCell[] = [];
  const hiddenRows = new Set<number>();
  const hiddenColumns = new Set<number>();
  for (const [position, cell] of all) {
    if (isBlank(cell)) continue;
    const [row = 0, column = 0] = position.split(',').map(Number);
    const [rowFormat, columnFormat] = [rowDefs?.get(row), columns?.[column]];
    if (rowFormat?.hidden || rowFormat?.height === 0) hiddenRows.add(row);
    else if (columnFormat?.hidden || columnFormat?.width === 0) hiddenColumns.add(column);
    else cells.push({ row, column, cell });
  }
  return { name, cells, hiddenRows, hiddenColumns };
}

/** An error such as #N/A counts as blank, because it is neither a name nor a login. */
function isBlank({ value, type, formulaResultType }: Cell): boolean {
  if (value === null || type === 'error' || formulaResultType === 'error') return true;
  return typeof value === 'string' && cutCell(value).trim() === '';
}

/**
 * Returns the first sheet with a heading for names, because a workbook can also have notes or a cover sheet. It never
 * passes over a selected sheet that has data, because the other one may be last year's list.
 *
 * @param sheets - The sheets that are not empty, the selected one first.
 */
function chooseSheet(
  sheets: readonly ShownSheet[],
  selectedName: string | undefined,
): ShownSheet | undefined {
  if (sheets.length <= 1) return sheets[0];
  const findWith = (...headings: readonly (Heading | undefined)[]) =>
    sheets.find(({ cells }) =>
      cells.some(({ cell: { value } }) => typeof value === 'string' && headings.includes(readHeading(value))),
    );
  const found = findWith('name', 'fullName', 'firstName', 'lastName') ?? findWith('person');
  const selected = sheets.find(({ name }) => name === selectedName);
  if (found && selected && found !== selected) {
    const [shown, other] = [quoteName(selected), quoteName(found)];
    throw new RosterFileError(
      'SHEET_UNCLEAR',
      `The selected sheet ${shown} has no heading such as "Name", but ${other} has one. To use ${shown}, hide the other sheets. To use ${other}, select it. Then save the workbook.`,
    );
  }
  if (found) return found;
  throw new RosterFileError(
    'SHEET_UNCLEAR',
    'The workbook has several sheets, and none has a heading such as "Name". Add that heading above the students, or delete the other sheets.',
  );
}

function quoteName({ name }: ShownSheet): string {
  return JSON.stringify(cutCell(name));
}

/** A hidden row becomes an empty line, and a hidden column is left out. */
function toText({ cells, hiddenColumns }: ShownSheet): string {
  const lastColumn = cells.reduce((last, { column }) => Math.max(last, column), 0);
  const columns = [...Array.from({ length: lastColumn + 1 }).keys()].filter(
    (column) => !hiddenColumns.has(column),
  );
  const rows: (string[] | undefined)[] = [];
  let length = 0;
  for (const [row, rowCells] of Map.groupBy(cells, (cell) => cell.row)) {
    const texts = new Map(rowCells.map(({ column, cell }) => [column, formatCell(cell)]));
    rows[row] = columns.map((column) => texts.get(column) ?? '');
    length += texts.values().reduce((sum, text) => sum + text.length, columns.length);
    if (Math.max(length, row) > maxRosterLength) throw createTooLargeError();
  }
  return stringify(
    Array.from(rows, (row) => row ?? []),
    { delimiter: '\t', quoted_match: /[,;|]/ },
  );
}

/** A date is always written as 2027-02-03, so that it cannot pass for a name. */
function formatCell({ value, style }: Cell): string {
  if (value instanceof Date) return value.toJSON()?.slice(0, 10) ?? '';
  const text = typeof value === 'number' ? formatValue(value, style?.numFmt ?? 'General') : String(value);
  return cutCell(text).replaceAll(/\s/g, ' ');
}

function describeHidden(count: number, noun: string): string[] {
  if (count === 0) return [];
  return [count === 1 ? `1 hidden ${noun} was skipped.` : `${count} hidden ${noun}s were skipped.`];
}
