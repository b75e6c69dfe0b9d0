/** Reads and writes the list of a class's students as CSV. */
import { stringify } from 'csv-stringify/sync';
import { maxCellLength } from '../../domain/roster-file/contents.ts';
import {
  isAddress,
  isNumberOrDate,
  isSummary,
  isTestStudent,
  readHeading,
} from '../../domain/roster-words.ts';
import { csvOptions } from '../../lib/csv.ts';
import { RosterError } from './errors.ts';
import {
  maxStudents,
  proxmoxUserSchema,
  rosterPreviewSchema,
  studentNameSchema,
  type RosterOptions,
} from './input.ts';
import type { ClassStatus } from './live-status.ts';
import type { MachineRow } from './model.ts';
import { chooseColumns, type ChosenColumns } from './roster-columns.ts';
import { describeQuestion, quote } from './roster-questions.ts';
import { readTable, tooManyStudents, type RosterTable } from './roster-table.ts';

export type RosterEntry = Pick<MachineRow, 'assignedTo' | 'proxmoxUser'>;

export interface RosterRules {
  /** The students who are already in the class. */
  existing?: readonly RosterEntry[];
  /** All users of the cluster. If omitted, only the format of a user ID is validated. */
  users?: ReadonlySet<string>;
}

/** How a roster was read. Column numbers start at 1. */
export interface Roster {
  hasHeader: boolean;
  /** The heading or a placeholder for each column. */
  columns: string[];
  /** Empty if the names are in doubt. `issues` then asks for their columns. */
  nameColumns: number[];
  userColumn: number | null;
  students: { assignedTo: string; proxmoxUser: string | null }[];
  /** Skipped lines, a first line that may be a heading, and ignored columns that look like logins. */
  warnings: string[];
  /** Problems that make the roster invalid. */
  issues: string[];
}

/** The cells of a row that are used. */
interface RowValues {
  readonly nameCells: readonly string[];
  readonly assignedTo: string;
  readonly login: string;
  /** The joined cells of the ignored columns that look like logins. */
  readonly otherLogins: string;
  /** Whether a number or date is in the place of the name. */
  readonly isNumber: boolean;
}

/**
 * Parses a roster: one student per line, with a name and optionally a Proxmox user.
 *
 * @throws {RosterError} With one issue per invalid line, and one for all unknown users.
 */
export function parseRoster(text: string, options: RosterOptions & RosterRules = {}): RosterEntry[] {
  const { students, issues } = interpret(text, options);
  if (issues.length > 0) throw new RosterError(issues);
  return students;
}

/** Describes how `parseRoster` reads a roster, also if the roster or an option is invalid. */
export function previewRoster(text: string, options: RosterOptions = {}): Roster {
  const [issue] = rosterPreviewSchema.safeParse({ roster: text, rosterOptions: options }).error?.issues ?? [];
  try {
    if (issue) throw new RosterError([`${issue.path.join('.')}: ${issue.message}`]);
    return interpret(text, options);
  } catch (error) {
    if (!(error instanceof RosterError)) throw error;
    const empty = { columns: [], nameColumns: [], students: [], warnings: [] };
    return { ...empty, hasHeader: false, userColumn: null, issues: [...error.issues] };
  }
}

function interpret(text: string, { users, ...options }: RosterOptions & RosterRules): Roster {
  const table = readTable(text, options);
  const { columns, rows } = table;
  const hasHeader = table.headings !== undefined;
  const chosen = chooseColumns(table, options);
  const layout = {
    hasHeader,
    columns,
    nameColumns: chosen.names.map((column) => column + 1),
    userColumn: chosen.user === -1 ? null : chosen.user + 1,
  };
  const ask = (question: string) => ({ ...layout, students: [], warnings: [], issues: [question] });
  if (chosen.question) return { ...ask(describeQuestion(chosen.question, table)), nameColumns: [] };
  const { entries, warnings, issues } = readStudents(table, chosen, options);
  const isDeclared = hasHeader || options.hasHeader !== undefined;
  const withoutLogin = entries.filter(({ proxmoxUser, otherLogins }) => !proxmoxUser && !otherLogins);
  const isOddOneOut = entries.length > 1 && withoutLogin.length === 1 && withoutLogin[0] === entries[0];
  if (!isDeclared && entries[0] && isOddOneOut)
    return ask(
      `Only the first row, ${quote(entries[0].assignedTo)}, has no login. If it is a title, specify that the list has a heading row. If it is a student, specify that the list has none.`,
    );
  // A heading has lines below it, and contains no login.
  const mayBeHeading = rows.length > 1 && !rows[0]?.cells.join('').includes('@');
  if (!isDeclared && entries[0] && mayBeHeading)
    warnings.push(
      `${quote(entries[0].assignedTo)} at the top of the list was read as a student. If it is a title, delete it. If it is a heading, specify that the list has a heading row.`,
    );
  if (entries.some(({ proxmoxUser }) => proxmoxUser?.includes('@') === false))
    warnings.push('Some logins have no realm. Specify a realm to append, or choose another user column.');
  if (options.dropDomain && !options.realm?.trim())
    issues.push('Specify the realm, such as pve, that replaces the domain of the email addresses.');
  else issues.push(...describeUnknownUsers(entries, users));
  if (entries.length === 0) issues.push('The roster is empty. Enter one student per line.');
  const withoutUser = entries.filter(({ proxmoxUser, otherLogins }) => !proxmoxUser && otherLogins).length;
  if (withoutUser > 0)
    warnings.push(
      `${withoutUser} of ${entries.length} students get no Proxmox user and cannot open their VM. If ${chosen.logins.map((column) => JSON.stringify(columns[column])).join(' or ')} holds their logins, choose it as the user column.`,
    );
  return {
    ...layout,
    students: entries.map(({ assignedTo, proxmoxUser }) => ({ assignedTo, proxmoxUser })),
    warnings,
    issues: (options.existing?.length ?? 0) + entries.length > maxStudents ? [tooManyStudents] : issues,
  };
}

/** Returns the students, a warning for each skipped line, and an issue for each invalid one. */
function readStudents(
  { titles, headings, columns, rows }: RosterTable,
  { names, user, takesAddresses, logins }: ChosenColumns,
  { existing = [], ...options }: RosterOptions & RosterRules,
) {
  const areNamesChosen = Boolean(options.nameColumns?.length);
  // Without headings or chosen columns, a cell after the login is probably a second student or part of a name.
  const lastUsed = Math.max(...names, user === -1 ? (logins[0] ?? -1) : user);
  const maxCells = headings || areNamesChosen || options.userColumn ? columns.length : lastUsed + 1;
  const describeSkip = (line: number, text: string | undefined, reason: string) =>
    `Line ${line} was skipped: ${quote(text ?? '')} ${reason}.`;
  const warnings = titles.map(({ line, cells }) =>
    describeSkip(line, cells.find(Boolean), headings ? 'is above the headings' : 'looks like a title'),
  );
  const issues: string[] = [];
  const entries: (Roster['students'][number] & { otherLogins: string; key: string })[] = [];
  for (const { line, cells } of rows) {
    const nameCells = names.flatMap((column) => cells[column] || []);
    const assignedTo = nameCells.join(' ');
    const login = takesAddresses || !isAddress(cells[user] ?? '') ? (cells[user] ?? '') : '';
    const otherLogins = logins.map((column) => cells[column] ?? '').join('');
    // Numbers are accepted in a chosen column, because some courses know their students only by ID.
    const isNumber = !areNamesChosen && isNumberOrDate(assignedTo);
    const reason = findSkipReason({ nameCells, assignedTo, login, otherLogins, isNumber }, cells, headings);
    if (reason) {
      warnings.push(describeSkip(line, assignedTo || cells.find(Boolean), reason));
      continue;
    }
    const proxmoxUser = login ? toProxmoxUser(login, options) : null;
    const entry = { assignedTo, proxmoxUser, otherLogins, key: assignedTo.toLowerCase() };
    // Students of the same name can also be distinguished by an ignored column, such as their email addresses.
    const others = entries.filter((other) =>
      login
        ? other.proxmoxUser === proxmoxUser
        : other.key === entry.key && (!otherLogins || other.otherLogins === otherLogins),
    );
    let issue = validateStudent(entry, { existing: [...existing, ...others] });
    if (isNumber) issue = `${JSON.stringify(assignedTo)} is a number or date. Enter the student's name.`;
    if (cells.slice(maxCells).some(Boolean))
      issue =
        'The roster line has too many columns. Choose the columns to use, or put a name that contains a comma in double quotes.';
    if ([...nameCells, login].some((cell) => cell.length > maxCellLength))
      issue = `A name or login has more than ${maxCellLength} characters.`;
    if (issue !== undefined) issues.push(`Line ${line}: ${issue}`);
    entries.push(entry);
  }
  return { entries, warnings, issues };
}

/** Returns why a row is not a student. A row with a Proxmox user is never skipped. */
function findSkipReason(
  { nameCells, assignedTo, login, otherLogins, isNumber }: RowValues,
  cells: readonly string[],
  headings: RosterTable['headings'],
): string | undefined {
  if (login.includes('@')) return undefined;
  if (headings?.every((cell, index) => cell === cells[index])) return 'repeats the headings';
  // A merged heading can have a second row, such as "First" and "Last" below "Name".
  if (headings && nameCells.length > 1 && nameCells.every(readHeading)) return 'is a row of headings';
  if (headings && assignedTo === '' && login === '') return 'has no name';
  if (headings && isTestStudent(assignedTo)) return 'is not a student';
  // The row of a total can have a count in the column of the logins.
  const hasAccount = (login !== '' && (isNumber || !isNumberOrDate(login))) || otherLogins.includes('@');
  return !hasAccount && (isNumber || isSummary(assignedTo)) ? 'is not a student' : undefined;
}

/** Appends the realm unless the login has one. A suffix with a dot is taken for the domain of an email address. */
function toProxmoxUser(login: string, { realm = '', dropDomain }: RosterOptions): string {
  const suffix = `@${realm.trim().replace(/^@/, '')}`;
  if (suffix === '@' || login.endsWith(suffix) || /@[^.@]+$/.test(login)) return login;
  return (dropDomain ? login.replace(/@[^@]*$/, '') : login) + suffix;
}

/** Returns at most one issue for all users that Proxmox does not have, because they usually share a cause. */
function describeUnknownUsers(entries: readonly RosterEntry[], users: RosterRules['users']): string[] {
  const unknown = entries
    .flatMap(({ proxmoxUser }) => proxmoxUserSchema.safeParse(proxmoxUser).data ?? [])
    .filter((user) => users?.has(user) === false);
  if (unknown.length === 0) return [];
  const hasAddresses = unknown.some(isAddress);
  const listed = unknown.slice(0, hasAddresses ? 3 : 30);
  const more = unknown.length > listed.length ? ` and ${unknown.length - listed.length} more` : '';
  const remedy = hasAddresses
    ? 'If a login is the part before the @, drop the email domain and append a realm. Otherwise, create'
    : 'Correct the spelling or create';
  const [subject, object] =
    unknown.length === 1 ? ['1 student has', 'user'] : [`${unknown.length} students have`, 'users'];
  return [`${subject} no Proxmox account: ${listed.join(', ')}${more}. ${remedy} the ${object} in Proxmox.`];
}

/** Returns the reason why a student cannot be in a class, or undefined if the student is valid. */
export function validateStudent(
  { assignedTo, proxmoxUser }: RosterEntry,
  { existing = [], users }: RosterRules,
): string | undefined {
  const nameIssue = studentNameSchema.nullable().safeParse(assignedTo).error?.issues[0];
  if (nameIssue) return `The name ${nameIssue.message}.`;
  if (proxmoxUser !== null)
    return (
      validateUser(proxmoxUser, existing) ?? describeUnknownUsers([{ assignedTo, proxmoxUser }], users)[0]
    );
  if (
    assignedTo !== null &&
    existing.some((other) => other.assignedTo?.toLowerCase() === assignedTo.toLowerCase())
  )
    return `"${assignedTo}" is already on the roster. Add an initial or a Proxmox user if this is another student.`;
  return undefined;
}

function validateUser(user: string, existing: readonly RosterEntry[]): string | undefined {
  if (!proxmoxUserSchema.safeParse(user).success)
    return `${JSON.stringify(user)} is not a Proxmox user. Use the form name@realm, for example anna@pve.`;
  if (existing.some(({ proxmoxUser }) => proxmoxUser === user))
    return `Proxmox user ${user} is already assigned to another student.`;
  return undefined;
}

/** Formats students as CSV. A cell that a spreadsheet would evaluate as a formula is prefixed with `'`. */
export function formatRoster(
  students: readonly (MachineRow & { revision?: number | null })[],
  status: ClassStatus | undefined,
): string {
  const header = [
    'Number',
    'Name',
    'Proxmox user',
    'VM name',
    'VMID',
    'Node',
    'Power',
    'IP address',
    'Console',
    'Revision',
  ];
  const rows = students.map(({ id, number, assignedTo, proxmoxUser, name, vmid, node, revision }) => {
    const { power = 'UNKNOWN', ipAddress, consoleUrl } = status?.get(id) ?? {};
    const vm = [
      name,
      vmid,
      status?.get(id)?.node ?? node,
      power.toLowerCase(),
      ipAddress,
      consoleUrl,
      revision,
    ];
    return [number, assignedTo, proxmoxUser, ...vm];
  });
  return stringify([header, ...rows], csvOptions);
}
