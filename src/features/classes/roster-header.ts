/** Finds the heading row of a roster, below any number of title rows. */
import {
  isAddress,
  isLogin,
  isNumberOrDate,
  readHeading,
  readNumberedHeading,
  toHeadingKey,
  toKey,
} from '../../domain/roster-words.ts';
import type { RosterOptions } from './input.ts';

type Row = readonly string[];

export interface Header {
  /** Index of the row. */
  readonly index: number;
  /** How clearly the row consists of headings. It is 0 if none of them is known. */
  readonly score: number;
}

/** Returns the row with the most known headings. Among equals, that is the widest, and then the first. */
export function findHeader(rows: readonly Row[], options: RosterOptions): Header | undefined {
  if (options.hasHeader === false) return undefined;
  const scores = scoreRows(rows, options);
  const [best] = rows
    .map((cells, index) => ({ index, score: scores[index] ?? 0, width: countFilled(cells) }))
    .filter(({ score }) => score > 0)
    .toSorted((a, b) => b.score - a.score || b.width - a.width);
  if (best && !areStudents(rows.slice(0, best.index))) return { index: best.index, score: best.score };
  const index = findUnknownHeadings(rows, options);
  return index === undefined ? undefined : { index, score: 0 };
}

/** A heading that the user chose counts 4, a clear one 2, and a word that could also be a title or a value 1. */
function scoreRows(rows: readonly Row[], { nameColumns = [], userColumn = 'none' }: RosterOptions): number[] {
  const chosen = new Set([...nameColumns, userColumn].map(toHeadingKey).filter((key) => /\D/.test(key)));
  chosen.delete('none');
  const roles = findRoles(rows);
  const firstWide = rows.findIndex((cells) => countFilled(cells) > 1);
  return rows.map((cells, index) => {
    if (cells.some(isLogin)) return 0;
    // "Name 1" is a heading beside "Name 2". Alone, it can be a placeholder for a student.
    const numbered = cells.map(readNumberedHeading);
    const areNumbered = numbered.filter(Boolean).length > 1;
    const weights = cells.flatMap((cell, column) => {
      if (cell === '' || roles.has(`${column} ${cell}`)) return [];
      if (chosen.has(toHeadingKey(cell))) return 4;
      const heading = readHeading(cell) ?? (areNumbered ? numbered[column] : undefined);
      if (heading === undefined) return [];
      return heading === 'person' || heading === 'email' || cell.endsWith(':') ? 1 : 2;
    });
    // Further down, a single match can be a student's surname or login.
    const mayBeStudent = index === rows.length - 1 || looksLikeStudent(cells);
    if (weights.length === 1 && index > Math.max(firstWide, 0) && mayBeStudent) return 0;
    return weights.reduce((sum, weight) => sum + weight, 0);
  });
}

/** Recognizes rows such as `Ben,Last` and `Guest,student`. */
function looksLikeStudent(cells: Row): boolean {
  const [name = '', login = ''] = cells;
  return (
    cells.some((cell) => /^(First|Last|Fio)$/.test(cell)) || (/^\P{Ll}/u.test(name) && /^[a-z]+$/.test(login))
  );
}

/** Returns the words such as "Student" that a column has in different rows, each as `<column index> <word>`. */
function findRoles(rows: readonly Row[]): Set<string> {
  const distinct = new Map(rows.map((cells) => [cells.join('\t'), cells]));
  const words = distinct
    .values()
    .filter((cells) => countFilled(cells) > 1)
    .flatMap((cells) =>
      cells.flatMap((cell, column) => (cell && readHeading(cell) === 'person' ? `${column} ${cell}` : [])),
    );
  const repeated = [...Map.groupBy(words, (word) => word)].filter(([, all]) => all.length > 1);
  return new Set(repeated.map(([word]) => word));
}

/** Returns whether the rows above the headings are no titles. Sorting a list can move its headings down. */
function areStudents(rows: readonly Row[]): boolean {
  const isLabel = (cell: string) =>
    cell.endsWith(':') ||
    /^(teacher|instructor|lehrer(in)?|lehrkraft|dozent(in)?|[ck]onta[ck]t)$/.test(toKey(cell));
  return rows.length > 0 && rows.every((cells) => cells.some(isLogin) && !cells.some(isLabel));
}

/**
 * Finds headings in any language: a row of words, one of which has only numbers, dates or logins below it. A first
 * row with a cell such as "Trainee name" counts too.
 */
function findUnknownHeadings(rows: readonly Row[], { hasHeader, realm }: RosterOptions): number | undefined {
  const width = Math.max(0, ...rows.map((cells) => cells.length));
  const lastNarrow = rows.findLastIndex((cells) => countFilled(cells) < 2);
  const firstLogin = rows.findIndex((cells) => cells.some(isLogin));
  for (let column = 0; column < width; column++) {
    // With a realm, a word above `ben@pve` in the second column is a login too.
    const isValue = (cell: string) =>
      isNumberOrDate(cell) || (isLogin(cell) && (!realm || column !== 1 || isAddress(cell)));
    const index = rows.findLastIndex((cells) => !isValue(cells[column] ?? ''));
    if (index === rows.length - 1 || !/^[^a-z\d]\D*$/.test(rows[index]?.[column] ?? '')) continue;
    if (index > lastNarrow && (firstLogin === -1 || index < firstLogin)) return index;
  }
  const saysName = rows.length > 1 && firstLogin !== 0 && rows[0]?.some((cell) => /\sname$/i.test(cell));
  return (hasHeader ?? saysName) && rows.length > 0 ? 0 : undefined;
}

function countFilled(cells: Row): number {
  return cells.filter(Boolean).length;
}
