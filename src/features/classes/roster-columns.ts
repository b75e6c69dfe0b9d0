/** Chooses the columns of a roster that hold names and Proxmox users. */
import {
  isAboutStudent,
  isAddress,
  isNumberOrDate,
  mayBeLogin,
  readHeading,
  toHeadingKey,
  type Heading,
} from '../../domain/roster-words.ts';
import { RosterError } from './errors.ts';
import type { RosterOptions } from './input.ts';
import { findDoubt, type Question } from './roster-questions.ts';
import type { RosterTable } from './roster-table.ts';

type Rows = readonly (readonly string[])[];

/** Indexes of columns. */
export interface ChosenColumns {
  /** The columns that are joined to a name. */
  readonly names: readonly number[];
  /** Why the user must choose the columns of the names. */
  readonly question: Question | undefined;
  /** -1 for none. */
  readonly user: number;
  /** Whether an email address in that column is a Proxmox user. */
  readonly takesAddresses: boolean;
  /** The columns with values that look like logins, but are not used. */
  readonly logins: readonly number[];
}

/** In order of preference. */
const userHeadings: readonly Heading[] = ['proxmoxUser', 'login', 'userId'];

/** @throws {RosterError} If a chosen column does not exist. */
export function chooseColumns(table: RosterTable, options: RosterOptions): ChosenColumns {
  const { nameColumns = [], userColumn, realm } = options;
  const { columns, headings } = table;
  const rows = table.rows.map(({ cells }) => cells);
  const kinds = columns.map(readHeading);
  const resolve = (column: string) => findColumn(columns, column);
  const chosenNames = [...new Set(nameColumns)].map(resolve);
  const chosenUser =
    userColumn === undefined ? undefined : /^(none)?$/.test(userColumn) ? -1 : resolve(userColumn);
  const detected = headings
    ? detectByHeadings(headings, rows)
    : detectByPosition(columns, rows, { realm, chosenUser });
  const names = chosenNames.length > 0 ? chosenNames : detected.names;
  const takesAddresses = headings !== undefined || chosenUser !== undefined || Boolean(realm?.trim());
  const isUnused = (login: string) => !takesAddresses && isAddress(login);
  const hasUsers = headings !== undefined || !listValues(rows, detected.user).every(isUnused);
  const isTaken = !headings && names.includes(detected.user);
  const user = chosenUser ?? (hasUsers && !isTaken ? detected.user : -1);
  const hasUnusedLogins = (index: number) =>
    index === user
      ? listValues(rows, index).some(isUnused)
      : userHeadings.some((kind) => kind === kinds[index]) ||
        rows.some((cells) => cells[index]?.includes('@'));
  return {
    names,
    question: chosenNames.length > 0 || rows.length === 0 ? undefined : detected.question,
    user,
    takesAddresses,
    logins: [...columns.keys()].filter(hasUnusedLogins),
  };
}

function findColumn(columns: readonly string[], column: string): number {
  const index = /^\d+$/.test(column)
    ? Number(column) - 1
    : columns.findIndex((heading) => toHeadingKey(heading) === toHeadingKey(column));
  if (index in columns) return index;
  throw new RosterError([`The roster has no column "${column}". Its columns are: ${columns.join(', ')}.`]);
}

type Detection = Pick<ChosenColumns, 'names' | 'question' | 'user'>;

function detectByHeadings(headings: readonly string[], rows: Rows): Detection {
  const kinds = headings.map(readHeading);
  const user = userHeadings.map((kind) => kinds.indexOf(kind)).find((index) => index >= 0) ?? -1;
  const onlyColumn = holdsNumbers(rows, 0) ? [] : [0];
  const names = headings.length === 1 ? onlyColumn : findNameColumns(headings, rows);
  const textColumns = [...headings.keys()].filter((index) => mostValues(rows, index, isText));
  const additions = textColumns.filter(
    (index) => (kinds[index] === 'firstName' || kinds[index] === 'lastName') && addsWords(rows, index, names),
  );
  return { names, user, question: findDoubt(headings, { names, textColumns, additions }) };
}

/** Returns whether most values of a column have a word that the name in their row lacks. */
function addsWords(rows: Rows, column: number, names: readonly number[]): boolean {
  const toWords = (text = '') => new Set(text.toLowerCase().match(/\p{L}+/gu));
  const filled = rows.filter((cells) => cells[column]);
  const adding = filled.filter(
    (cells) => !toWords(cells[column]).isSubsetOf(toWords(names.map((index) => cells[index]).join(' '))),
  );
  return adding.length > filled.length / 2;
}

/** Without headings, the first column holds the names and the second the logins. Empty columns do not count. */
function detectByPosition(
  columns: readonly string[],
  rows: Rows,
  { realm, chosenUser }: { realm: string | undefined; chosenUser: number | undefined },
): Detection {
  const [first = 0, second = -1] = [...columns.keys()].filter((index) => listValues(rows, index).length > 0);
  const isUser = second === chosenUser || !mostValues(rows, second, (cell) => !mayBeLogin(cell, realm));
  const user = isUser ? second : -1;
  if (holdsNumbers(rows, first)) return { names: [], user, question: { kind: 'numbers' } };
  return { names: [first], user, question: isUser ? undefined : { kind: 'secondColumn' } };
}

/** Returns the columns whose headings mark them as names, the first name before the last. */
function findNameColumns(columns: readonly string[], rows: Rows): number[] {
  const usable = columns
    .map((heading, index) => ({ index, kind: readHeading(heading), isOwn: isAboutStudent(heading) }))
    .filter(({ index, kind }) => kind !== undefined && !holdsNumbers(rows, index));
  const filled = usable.filter(({ index }) => listValues(rows, index).length > 0);
  const choose = (candidates: typeof usable, wholeNames: readonly Heading[]) => {
    const find = (...kinds: readonly Heading[]) =>
      kinds.flatMap((kind) => candidates.filter((column) => column.kind === kind))[0]?.index;
    const [first, last] = [find('firstName', 'name'), find('lastName', 'name')];
    if (first !== undefined && last !== undefined && first !== last)
      return dropRepeatedPart(rows, first, last);
    const whole = find(...wholeNames);
    return whole === undefined ? undefined : [whole];
  };
  const own = filled.filter(({ isOwn }) => isOwn);
  const anyName = ['fullName', 'name', 'person', 'lastName', 'firstName'] as const;
  return choose(own, ['fullName', 'name']) ?? choose(filled, anyName) ?? choose(usable, anyName) ?? [];
}

/** "Name" beside "First name" holds either the last name or the full name. */
function dropRepeatedPart(rows: Rows, first: number, last: number): number[] {
  const contains = (whole: number, part: number) =>
    rows.every(
      ({ [whole]: name = '', [part]: word = '' }) =>
        ` ${name.replace(',', '')} `.includes(` ${word} `) && name !== word,
    );
  if (rows.length === 0) return [first, last];
  if (contains(last, first)) return [last];
  return contains(first, last) ? [first] : [first, last];
}

function listValues(rows: Rows, column: number): string[] {
  return rows.flatMap((cells) => cells[column] || []);
}

function mostValues(rows: Rows, column: number, matches: (cell: string) => boolean): boolean {
  const values = listValues(rows, column);
  return values.filter(matches).length > values.length / 2;
}

function holdsNumbers(rows: Rows, column: number): boolean {
  return mostValues(rows, column, isNumberOrDate);
}

/** Returns whether a cell could be a part of a name. A mark such as "x" or "B+" cannot. */
function isText(cell: string): boolean {
  return /\p{L}{2}|\p{Lo}/u.test(cell) && !/[\d@]/.test(cell);
}
