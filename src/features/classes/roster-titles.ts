/** Finds the title lines of a roster that has no headings to mark where they end. */
import {
  cleanCell,
  isLogin,
  isNumberOrDate,
  isSummary,
  isTitle,
  readHeading,
  toKey,
} from '../../domain/roster-words.ts';
import type { RosterOptions } from './input.ts';

interface Line {
  /** Starts at 1. */
  readonly number: number;
  /** The first cell that is not empty. */
  readonly text: string;
  readonly hasLogin: boolean;
  readonly isTitle: boolean;
  /** Whether the line is only a date, a number, a comment or a total. */
  readonly isFiller: boolean;
}

/**
 * Returns the number of the last title line, or 0. A line that is in doubt stays a student. It takes lines instead of
 * rows, because a title can have another delimiter than the list.
 */
export function findLastTitleLine(lines: readonly string[], options: RosterOptions): number {
  if (options.hasHeader === false) return 0;
  const filled = lines.flatMap((line, index) => describeLine(line, index + 1, options) ?? []);
  const count = Math.max(countLeadingTitles(filled), countLinesSetApart(filled));
  const above = filled.slice(0, count);
  const students = filled.slice(count).filter(({ isFiller }) => !isFiller);
  // "Desk 101" is a name if "Desk 102" follows, and so is "Al 7a" in a list that also has "Cy 7b".
  const stems = above.filter((line) => line.isTitle).map(({ text }) => toKey(text).replaceAll(/\d/g, ''));
  const areNames = new Set(stems).size < stems.length || students.some((line) => line.isTitle);
  return students.length === 0 || areNames ? 0 : (above.at(-1)?.number ?? 0);
}

function countLeadingTitles(lines: readonly Line[]): number {
  return Math.max(
    0,
    lines.findIndex((line) => line.hasLogin || !(line.isTitle || line.isFiller)),
  );
}

/** Counts the lines above the first empty one, if they end with a title. */
function countLinesSetApart(lines: readonly Line[]): number {
  const count = lines.findIndex(({ number }, index) => number > (lines[index - 1]?.number ?? number) + 1);
  if (count === -1 || lines.slice(0, count).some(({ hasLogin }) => hasLogin)) return 0;
  return lines[count - 1]?.isTitle ? count : 0;
}

function describeLine(line: string, number: number, { realm }: RosterOptions): Line | undefined {
  const cells = line.split(/[\t;,]/).flatMap((cell) => cleanCell(cell.replaceAll('"', '')) || []);
  const [text, second = ''] = cells;
  if (text === undefined) return undefined;
  // "Kurs, Anna" is a name.
  const isSurname = cells.length > 1 && /^\p{L}+$/u.test(text);
  return {
    number,
    text,
    hasLogin: cells.some(isLogin) || (Boolean(realm) && /^[a-z]\S*$/.test(second)),
    isTitle: (isTitle(text) && !isSurname) || (cells.length === 1 && readHeading(text) !== undefined),
    isFiller: cells.every((cell) => isNumberOrDate(cell) || isSummary(cell)),
  };
}
