/** Chooses the columns of a roster that hold names and Proxmox users. */
import {
  isAboutStudent,
  isNumberOrDate,
  readHeading,
  toHeadingKey,
  type Heading,
} from '../../domain/roster-words.ts';
import { RosterError } from './errors.ts';
import type { RosterOptions } from './input.ts';

type Rows = readonly (readonly string[])[];

/** Indexes of columns. */
export interface ChosenColumns {
  /** The columns that are joined to a name. Empty if the user must choose them. */
  readonly names: readonly number[];
  /** -1 for none. */
  readonly user: number;
  /** The other columns that look like logins. */
  readonly logins: readonly number[];
}

/** In order of preference. */
const userHeadings: readonly Heading[] = ['proxmoxUser', 'login', 'userId'];

/**
 * @param columns - The headings, or placeholders if the roster has none.
 * @param rows - The cells below the headings.
 * @throws {RosterError} If a chosen column does not exist.
 */
export function chooseColumns(
  columns: readonly string[],
  rows: Rows,
  { nameColumns = [], userColumn, hasHeader }: RosterOptions,
): ChosenColumns {
  const headings = columns.map(readHeading);
  const resolve = (column: string) => {
    const index = /^\d+$/.test(column)
      ? Number(column) - 1
      : columns.findIndex((heading) => toHeadingKey(heading) === toHeadingKey(column));
    if (index in columns) return index;
    throw new RosterError([`The roster has no column "${column}". Its columns are: ${columns.join(', ')}.`]);
  };
  // A table can start to the right of the first column.
  const first = Math.max(
    0,
    columns.findIndex((_, index) => listValues(rows, index).length > 0),
  );
  const detectNames = () => {
    if (hasHeader && columns.length > 1) return findNameColumns(columns, rows);
    return holdsNumbers(rows, first) ? [] : [first];
  };
  const names = nameColumns.length > 0 ? [...new Set(nameColumns)].map(resolve) : detectNames();
  const detectUser = () => {
    if (hasHeader)
      return userHeadings.map((kind) => headings.indexOf(kind)).find((index) => index >= 0) ?? -1;
    return names.length > 0 && !names.includes(first + 1) && first + 1 in columns ? first + 1 : -1;
  };
  const chooseUser = (column: string) => (/^(none)?$/.test(column) ? -1 : resolve(column));
  const user = userColumn === undefined ? detectUser() : chooseUser(userColumn);
  const looksLikeLogins = (index: number) =>
    userHeadings.some((kind) => kind === headings[index]) ||
    rows.some((cells) => cells[index]?.includes('@'));
  return {
    names,
    user,
    logins: [...columns.keys()].filter((index) => index !== user && looksLikeLogins(index)),
  };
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

/** Returns whether most values in a column are numbers or dates. */
function holdsNumbers(rows: Rows, column: number): boolean {
  const values = listValues(rows, column);
  return values.filter(isNumberOrDate).length > values.length / 2;
}
