/** Splits the text of a roster into title rows, headings and rows of cells. */
import { CsvError, parse } from 'csv-parse/sync';
import { cleanCell, isLogin, mayBeLogin, toKey } from '../../domain/roster-words.ts';
import { RosterError } from './errors.ts';
import { maxStudents, type RosterOptions } from './input.ts';
import { findHeader, type Header } from './roster-header.ts';
import { findLastTitleLine } from './roster-titles.ts';

export interface RosterRow {
  readonly line: number;
  readonly cells: readonly string[];
}

/** The rows of a roster that are not empty. */
export interface RosterTable {
  readonly titles: readonly RosterRow[];
  readonly headings: readonly string[] | undefined;
  /** The heading or a placeholder for each column. */
  readonly columns: string[];
  readonly rows: readonly RosterRow[];
}

/** The result of reading the text with one delimiter. */
interface Reading {
  readonly delimiter: string;
  readonly rows: readonly RosterRow[];
  readonly header: Header | undefined;
  /** A syntax error, before which `rows` end. Quotes that are right for one delimiter can be wrong for another. */
  readonly error: RosterError | undefined;
}

const maxColumns = 1000;
/** Includes rows of empty cells, but not empty lines. The parser is slow on rows of different lengths. */
const maxRows = 5 * maxStudents;
export const tooManyStudents = `A class can have at most ${maxStudents} students. Split the roster.`;

/** Spreadsheets use tabs on the clipboard, and semicolons in locales with a decimal comma. */
const delimiters = ['\t', ';', ',', '|'];

/** @throws {RosterError} If the text is not CSV, or is too large. */
export function readTable(raw: string, options: RosterOptions): RosterTable {
  const lines = raw.replaceAll(/[\uFEFF\u200B]/g, '').replaceAll(/\r\n?/g, '\n');
  // Some school systems export HTML under the name of a spreadsheet.
  if (/^\s*(<[!?a-z]|\{\\rtf|%PDF-)/i.test(lines))
    throw new RosterError(['The roster is an HTML, XML, RTF or PDF document. Save it as .xlsx or CSV.']);
  // Excel reads the delimiter from a first line such as `sep=;`.
  const [hint = '', declared] = /^"?sep=([^"\n])"?[,;\t]*$/imy.exec(lines) ?? [];
  const text = dropEmptyEnd(lines.slice(hint.length));
  const lastTitle = findLastTitleLine(text.split('\n', maxRows), options);
  const list = text.split('\n').slice(lastTitle).join('\n');
  const read = (delimiter: string) => {
    const reading = readWith(delimiter, text, options);
    const isTitle = !options.hasHeader && hasTitleAsHeader(reading, lastTitle);
    return isTitle ? { ...reading, header: undefined } : reading;
  };
  const candidates = declared ? [] : delimiters.filter((delimiter) => text.includes(delimiter));
  const reading = chooseByHeadings(candidates.map(read)) ?? read(declared ?? findFirstDelimiter(list));
  if (reading.error) throw reading.error;
  const { header } = reading;
  const isTitle = options.hasHeader === true && isAboveLogins(reading, options);
  const titles = header
    ? reading.rows.slice(0, header.index + Number(isTitle))
    : reading.rows.filter(({ line }) => line <= lastTitle);
  const headings = header && !isTitle ? reading.rows[header.index]?.cells : undefined;
  const body = reading.rows.slice(titles.length + (headings ? 1 : 0));
  const isOneColumn = headings ? headings.length === 1 : isListOfSortableNames(list, body, options);
  const joined = isOneColumn && reading.delimiter === ',' ? body.map(joinSortableName) : body;
  const rows = isBrightspace(headings, joined) ? joined.map(dropNumberSigns) : joined;
  const width = headings?.length ?? Math.max(0, ...rows.map(({ cells }) => cells.findLastIndex(Boolean) + 1));
  return {
    titles,
    headings,
    columns: Array.from(
      { length: width },
      (_, index) => headings?.[index]?.replaceAll('\n', ' ') || `Column ${index + 1}`,
    ),
    rows,
  };
}

/** A title can pass for unknown headings, or for the heading of one column, as "Students" does above names and logins. */
function hasTitleAsHeader({ rows, header }: Reading, lastTitle: number): boolean {
  const [row, next] = header ? rows.slice(header.index) : [];
  if (!row || row.line > lastTitle) return false;
  return header?.score === 0 || (row.cells.length === 1 && isLogin(next?.cells[1] ?? ''));
}

/** Returns whether the heading row is a single cell above names and logins, which makes it a title. */
function isAboveLogins({ rows, header }: Reading, { realm }: RosterOptions): boolean {
  const [row = [], next = []] = (header ? rows.slice(header.index) : []).map(({ cells }) =>
    cells.filter(Boolean),
  );
  return row.length === 1 && next.length === 2 && mayBeLogin(next[1] ?? '', realm);
}

/** Takes the delimiter that gives the clearest headings, because a title or a name can contain another one. */
function chooseByHeadings(readings: readonly Reading[]): Reading | undefined {
  const score = ({ header }: Reading) => header?.score ?? 0;
  const width = ({ rows, header }: Reading) => rows[header?.index ?? 0]?.cells.length ?? 0;
  const [best] = readings
    .filter((reading) => reading.header && (score(reading) > 0 || width(reading) > 1))
    .toSorted((a, b) => score(b) - score(a) || Number(width(b) > 1) - Number(width(a) > 1));
  return best;
}

/** A spreadsheet also saves the formatted rows below its last value, and there can be thousands. */
function dropEmptyEnd(text: string): string {
  const lines = text.split('\n');
  return lines.slice(0, lines.findLastIndex((line) => /[^\s,;]/.test(line)) + 1).join('\n');
}

function findFirstDelimiter(text: string): string {
  const lines = text.replaceAll(/"[^"]*"/g, '').split('\n');
  const line = lines.find((candidate) => /[\t;,]/.test(candidate)) ?? ',';
  if (line.includes('\t')) return '\t';
  return line.split(';').length >= line.split(',').length ? ';' : ',';
}

function readWith(delimiter: string, text: string, options: RosterOptions): Reading {
  const { records, error } = parseRecords(unquoteTitles(text, delimiter), delimiter);
  const rows = records.filter(({ cells }) => cells.some(Boolean));
  if (rows.length > 2 * maxStudents) throw new RosterError([tooManyStudents]);
  const table = rows.map(({ cells }) => cells);
  return { delimiter, rows, header: findHeader(table, options), error };
}

/** Removes the quotes from a line such as `"Linux 101", spring`, which is not valid CSV for another delimiter. */
function unquoteTitles(text: string, delimiter: string): string {
  return text.replaceAll(/^"[^"\n]+" *[^"\s].*/gm, (line) =>
    line.includes(delimiter) ? line : line.replaceAll('"', ''),
  );
}

function parseRecords(text: string, delimiter: string): { records: RosterRow[]; error?: RosterError } {
  const records: RosterRow[] = [];
  try {
    parse(text, {
      delimiter,
      record_delimiter: '\n',
      relax_column_count: true,
      relax_quotes: true,
      skip_empty_lines: true,
      // Trimming a tab would drop an empty column.
      trim: delimiter !== '\t',
      on_record: (cells, { lines: line }) => {
        if (records.length >= maxRows) throw new RosterError([tooManyStudents]);
        if (cells.length > maxColumns)
          throw new RosterError([`A roster can have at most ${maxColumns} columns.`]);
        records.push({ line, cells: cells.map(cleanCell) });
        return null;
      },
    });
    return { records };
  } catch (cause) {
    if (!(cause instanceof CsvError)) throw cause;
    const previous = records.at(-1)?.line ?? 0;
    const line = text.split('\n').findIndex((other, index) => index >= previous && other.trim() !== '') + 1;
    return {
      records,
      error: new RosterError([`Line ${line}: A double quote is misplaced or not closed.`], cause),
    };
  }
}

/** Returns whether a list without headings has lines such as `Berg, Anna`, and not such as `Anna Berg, aberg`. */
function isListOfSortableNames(text: string, rows: readonly RosterRow[], options: RosterOptions): boolean {
  if (options.realm || options.userColumn || options.nameColumns?.length || /,\S/.test(text)) return false;
  return rows.every(
    ({ cells }) => cells.length === 1 || (isSortableName(cells) && /^\P{Ll}/u.test(cells[1] ?? '')),
  );
}

function isSortableName(cells: readonly string[]): boolean {
  return cells.length === 2 && cells.every((cell) => /^\p{L}[^\d@]*$/u.test(cell));
}

/** A spreadsheet that separates with semicolons does not quote `Berg, Anna`, even if the file has only one column. */
function joinSortableName(row: RosterRow): RosterRow {
  return isSortableName(row.cells) ? { ...row, cells: [row.cells.join(', ')] } : row;
}

/** Brightspace ends each line with a column of `#`, whose heading is in the user's language. */
function isBrightspace(headings: readonly string[] | undefined, rows: readonly RosterRow[]): boolean {
  if (!headings) return false;
  const last = headings.findLastIndex(Boolean);
  return (
    toKey(headings[last] ?? '') === 'endoflineindicator' || rows.every(({ cells }) => cells[last] === '#')
  );
}

/** Brightspace puts `#` before IDs and logins, so that spreadsheets keep their leading zeros. */
function dropNumberSigns(row: RosterRow): RosterRow {
  return { ...row, cells: row.cells.map((cell) => cell.replace(/^#/, '')) };
}
