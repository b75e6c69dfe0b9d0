/** Asks for the columns of a roster whose names are in doubt. A guess would drop surnames or students unnoticed. */
import {
  isAboutStudent,
  readHeading,
  readNumberedHeading,
  toHeadingKey,
  type Heading,
} from '../../domain/roster-words.ts';
import type { RosterTable } from './roster-table.ts';

const causes = {
  noHeading: () => 'No heading marks a column of names.',
  numbers: () => 'The first column holds numbers or dates, not names.',
  secondColumn: () =>
    'The second column holds neither Proxmox users nor email addresses. If it holds logins, specify a realm. If the list has a heading row, specify that too.',
  repeated: (heading: string) =>
    `The heading ${heading} is repeated or numbered. If its columns are separate lists, move them into one.`,
  merged: (heading: string) => `The heading ${heading} spans several columns.`,
  partial: (heading: string) => `The column ${heading} may hold only a part of each name.`,
};

export interface Question {
  readonly kind: keyof typeof causes;
  /** The heading that the cause quotes. */
  readonly subject?: string;
}

const nameParts: ReadonlySet<Heading | undefined> = new Set(['firstName', 'lastName']);
const nameHeadings = nameParts.union(new Set<Heading>(['name', 'fullName', 'person']));

/**
 * Returns why the columns that the headings suggest may not hold the whole names of all students.
 *
 * @param columns.names - The indexes of the suggested columns.
 * @param columns.textColumns - The indexes of all columns whose values could be parts of names.
 * @param columns.additions - The indexes of the columns of first or last names with words that the suggested columns lack.
 */
export function findDoubt(
  headings: readonly string[],
  {
    names,
    textColumns,
    additions,
  }: Readonly<Record<'names' | 'textColumns' | 'additions', readonly number[]>>,
): Question | undefined {
  const used = names.map((index) => headings[index] ?? '');
  const unused = textColumns.filter((index) => !names.includes(index));
  const others = unused.map((index) => headings[index] ?? '');
  const repeated = others.find(
    (other) =>
      nameHeadings.has(readNumberedHeading(other)) || used.some((heading) => repeats(other, heading)),
  );
  if (repeated !== undefined) return { kind: 'repeated', subject: repeated };
  const [first] = used;
  if (first === undefined) return { kind: 'noHeading' };
  // Only the first cell of a merged heading has its text.
  const merged = names.find((index) => headings[index + 1] === '' && unused.includes(index + 1));
  if (merged !== undefined) return { kind: 'merged', subject: headings[merged] ?? '' };
  const isPartial =
    (nameParts.has(readHeading(first)) && others.some((other) => readHeading(other) === undefined)) ||
    additions.length > 0;
  return used.length === 1 && isPartial ? { kind: 'partial', subject: first } : undefined;
}

/** A second surname can also have a word for its number, as in "Segundo apellido" beside "Apellido". */
function repeats(other: string, heading: string): boolean {
  const [otherKey, key] = [toHeadingKey(other), toHeadingKey(heading)];
  const isSurname = readHeading(heading) === 'lastName' && !isAboutStudent(heading);
  return otherKey === key || (isSurname && otherKey.includes(key));
}

/** Returns the cause, and the columns to choose from with an example of each. */
export function describeQuestion(
  { kind, subject = '' }: Question,
  { headings, columns, rows }: RosterTable,
): string {
  const choices = columns.map((column, index) => {
    const example = rows.find(({ cells }) => cells[index])?.cells[index];
    const label = headings?.[index] ? `${index + 1} ${quote(column)}` : column;
    return example ? `${label} (${quote(example)})` : label;
  });
  return `${causes[kind](quote(subject))} Choose the name columns from: ${choices.join(', ')}.`;
}

/** Quotes the start of a cell for a message. */
export function quote(cell: string): string {
  return JSON.stringify(cell.length > 60 ? `${cell.slice(0, 60).toWellFormed()}…` : cell);
}
