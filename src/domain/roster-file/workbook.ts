import { stringify } from 'csv-stringify/browser/esm/sync';
import { strFromU8, Unzip, UnzipInflate, zipSync } from 'fflate';
import readXlsxFile, { type CellValue, type Row, type Sheet } from 'read-excel-file/universal';
import { readHeading, type Heading } from '../roster-words.ts';
import { createTooLargeError, RosterFileError, type RosterFile } from './contents.ts';

/** The XML files in a workbook, by path. */
type Parts = Record<string, Uint8Array>;

const maxUnpackedBytes = 20_000_000;
const maxParts = 2000;
/** Includes the empty cells above and to the left of a value, for which the reader allocates memory too. */
const maxCells = 4_000_000;
/** Deflate expands data at most about 1000 times, so one chunk cannot exceed the limit by much. */
const chunkBytes = 8192;

/** Converts one sheet of an .xlsx workbook to tab-separated text, whose line numbers are the sheet's row numbers. */
export async function readWorkbook(bytes: Uint8Array): Promise<RosterFile> {
  try {
    const parts = await unpack(bytes);
    const selected = findSelectedSheet(parts);
    if (Object.values(parts).reduce((sum, part) => sum + countCells(strFromU8(part)), 0) > maxCells)
      throw createTooLargeError();
    // The reader has no limits, and would inflate large parts in a worker that the dashboard's CSP blocks.
    const sheets = await readXlsxFile(new Blob([zipSync(parts, { level: 0 })]));
    const filled = [...new Set([sheets[selected], ...sheets])].flatMap((other) =>
      other?.data.some(hasValue) ? other : [],
    );
    const { sheet, data } = chooseSheet(filled);
    const rows = data.slice(0, data.findLastIndex(hasValue) + 1).map((row) => row.map(formatCell));
    const warning = `Only the sheet ${JSON.stringify(sheet)} was read. To use another one, select it and save the workbook.`;
    return {
      text: stringify(rows, { delimiter: '\t', quoted_match: /[,;|]/ }),
      warnings: filled.length > 1 ? [warning] : [],
    };
  } catch (cause) {
    if (cause instanceof RosterFileError) throw cause;
    throw new RosterFileError(
      'FILE_DAMAGED',
      'The workbook is damaged or incomplete. Download or save it again.',
      { cause },
    );
  }
}

/**
 * Returns the first sheet with a heading for names, because a workbook can also have notes or a cover sheet.
 *
 * @param sheets - The sheets that are not empty, the selected one first.
 */
function chooseSheet(sheets: readonly Sheet[]): Sheet {
  if (sheets.length <= 1) return sheets[0] ?? { sheet: '', data: [] };
  const findWith = (...headings: readonly (Heading | undefined)[]) =>
    sheets.find(({ data }) =>
      data.flat().some((cell) => typeof cell === 'string' && headings.includes(readHeading(cell))),
    );
  const found = findWith('name', 'fullName', 'firstName', 'lastName') ?? findWith('person');
  if (found) return found;
  throw new RosterFileError(
    'SHEET_UNCLEAR',
    'The workbook has several sheets, and none has a heading such as "Name". Add that heading above the students, or delete the other sheets.',
  );
}

/** Counts the bytes while it unpacks them, because the sizes that an archive declares can be false. */
async function unpack(bytes: Uint8Array): Promise<Parts> {
  const chunks = new Map<string, Uint8Array<ArrayBuffer>[]>();
  let size = 0;
  const unzip = new Unzip((file) => {
    if (!/\.(xml|rels)$/.test(file.name)) return;
    const received: Uint8Array<ArrayBuffer>[] = [];
    chunks.set(file.name, received);
    file.ondata = (error, chunk) => {
      if (error) throw error;
      size += chunk.length;
      if (size > maxUnpackedBytes || chunks.size > maxParts) throw createTooLargeError();
      received.push(chunk);
    };
    file.start();
  });
  unzip.register(UnzipInflate);
  for (let start = 0; start < bytes.length; start += chunkBytes)
    unzip.push(bytes.subarray(start, start + chunkBytes), start + chunkBytes >= bytes.length);
  const parts: Parts = {};
  for (const [path, received] of chunks) parts[path] = new Uint8Array(await new Blob(received).arrayBuffer());
  return parts;
}

/** Returns the index of the sheet that was selected when the workbook was saved. */
function findSelectedSheet(parts: Parts): number {
  const workbook = parts['xl/workbook.xml'];
  if (workbook) return Number(/\sactiveTab="(\d+)"/.exec(strFromU8(workbook))?.[1] ?? 0);
  const format = parts['content.xml']
    ? 'an OpenDocument file, such as .ods'
    : 'a ZIP archive or document, but not an .xlsx workbook';
  throw new RosterFileError('UNSUPPORTED_FORMAT', `The file is ${format}. Save the list as .xlsx or CSV.`);
}

/** Returns the size of the grid that the reader would build for a sheet. A cell such as `<c r="C7"/>` is empty. */
function countCells(xml: string): number {
  const tags = xml.matchAll(/<(?:\w+:)?(?:row|c)\s(?:[^<>]*?\s)?r=["']([A-Z]*)(\d+)["']([^<>]*)/g);
  const last = { row: 0, filledRow: 0, filledColumn: 0 };
  for (const [, letters = '', row, rest = ''] of tags) {
    last.row = Math.max(last.row, Number(row));
    if (letters === '' || rest.endsWith('/')) continue;
    const column = letters.split('').reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0);
    last.filledRow = Math.max(last.filledRow, Number(row));
    last.filledColumn = Math.max(last.filledColumn, column);
  }
  return last.row + last.filledRow * last.filledColumn;
}

function hasValue(row: Row): boolean {
  return row.some((cell) => cell !== null);
}

function formatCell(value: CellValue | null): string {
  if (value instanceof Date) return value.toJSON()?.slice(0, 10) ?? '';
  return String(value ?? '').replaceAll(/\s+/g, ' ');
}
