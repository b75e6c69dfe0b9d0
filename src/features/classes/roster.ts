/** Reads and writes the list of a class's students as CSV. */
import { CsvError, parse } from 'csv-parse/sync';
import { stringify } from 'csv-stringify/sync';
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
import { chooseColumns, findHeader, toKey } from './roster-layout.ts';

export type RosterEntry = Pick<MachineRow, 'assignedTo' | 'proxmoxUser'>;

export interface RosterRules {
  /** The students who are already in the class. */
  existing?: readonly RosterEntry[];
  /** All users of the cluster. If omitted, only the format of a user ID is validated. */
  users?: ReadonlySet<string>;
}

interface CsvRow {
  line: number;
  cells: string[];
}

/** How a roster was read. Column numbers start at 1. */
export interface Roster {
  hasHeader: boolean;
  /** The heading or a placeholder for each column. */
  columns: string[];
  nameColumns: number[];
  userColumn: number | null;
  students: { assignedTo: string; proxmoxUser: string | null }[];
  /** Skipped lines, a first line that may be a heading, and ignored columns that look like logins. */
  warnings: string[];
  /** Problems that make the roster invalid. */
  issues: string[];
}

const maxColumns = 1000;
/** Includes empty rows. The parser is slow on rows of different lengths. */
const maxRows = 5 * maxStudents;
const tooLong = `A class can have at most ${maxStudents} students. Split the roster.`;
/** Rows that Canvas, Blackboard and spreadsheets add to the students, as `toKey` returns their names. */
const nonStudent =
  /^(pointspossibles?|moglichepunkte|puntosposibles|(student|teilnehmer|etudiant)test|test(student|teilnehmer|etudiant)|estudiantedeprueba|total|summe|gesamt(durchschnitt)?|anzahl|(overall)?average)\d*$|previewuser$/;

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

function interpret(text: string, { existing = [], users, ...options }: RosterOptions & RosterRules): Roster {
  const all = readRows(text);
  if (all.length > 2 * maxStudents) throw new RosterError([tooLong]);
  const table = all.map(({ cells }) => cells);
  const start = findHeader(table, options) + 1;
  const header = table[start - 1];
  const width = header?.length ?? Math.max(0, ...table.map((cells) => cells.findLastIndex(Boolean) + 1));
  if (width > maxColumns) throw new RosterError([`A roster can have at most ${maxColumns} columns.`]);
  const columns = Array.from({ length: width }, (_, index) => header?.[index] || `Column ${index + 1}`);
  const hasHeader = header !== undefined;
  const { names, user, logins } = chooseColumns(columns, table.slice(start), { ...options, hasHeader });
  // Without headings or chosen columns, a third cell is probably a second student or part of a name.
  const maxCells = hasHeader || options.nameColumns?.length || options.userColumn ? width : 2;
  const warnings: string[] = [];
  const issues: string[] = [];
  const entries: (Roster['students'][number] & { otherLogins: string; key: string })[] = [];
  for (const [index, { line, cells }] of all.entries()) {
    if (index === start - 1) continue;
    const assignedTo = names.flatMap((column) => cells[column] || []).join(' ');
    const login = cells[user] ?? '';
    const otherLogins = logins.map((column) => cells[column] ?? '').join('');
    const reason =
      index < start
        ? 'is above the headings'
        : header && findSkipReason(cells, header, { assignedTo, login });
    if (reason) {
      warnings.push(
        `Line ${line} was skipped: ${JSON.stringify(assignedTo || cells.find(Boolean))} ${reason}.`,
      );
      continue;
    }
    const proxmoxUser = login ? toProxmoxUser(login, options) : null;
    const entry = { assignedTo, proxmoxUser, otherLogins, key: assignedTo.toLowerCase() };
    // Students of the same name can also be told apart by an ignored column, such as their email addresses.
    const others = entries.filter((other) =>
      login
        ? other.proxmoxUser === proxmoxUser
        : other.key === entry.key && (!otherLogins || other.otherLogins === otherLogins),
    );
    const issue = cells.slice(maxCells).some(Boolean)
      ? 'The roster line has too many columns. Choose the columns to use, or put a name that contains a comma in double quotes.'
      : validateStudent(entry, { existing: [...existing, ...others] });
    if (issue !== undefined) issues.push(`Line ${line}: ${issue}`);
    entries.push(entry);
  }
  // A heading has lines below it, and contains no login.
  const mayBeHeading = table.length > 1 && !table[0]?.join('').includes('@');
  if (!hasHeader && options.hasHeader === undefined && entries[0] && mayBeHeading)
    warnings.push(
      `${JSON.stringify(entries[0].assignedTo)} in the first line was read as a student. If it is a heading, specify that the list has a heading row.`,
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
      `${withoutUser} of ${entries.length} students get no Proxmox user and cannot open their VM. If ${logins.map((column) => JSON.stringify(columns[column])).join(' or ')} holds their logins, choose it as the user column.`,
    );
  return {
    hasHeader,
    columns,
    nameColumns: names.map((column) => column + 1),
    userColumn: user === -1 ? null : user + 1,
    students: entries.map(({ assignedTo, proxmoxUser }) => ({ assignedTo, proxmoxUser })),
    warnings,
    issues: existing.length + entries.length > maxStudents ? [tooLong] : issues,
  };
}

/** Returns why a row below the headings is not a student. A row with a Proxmox user is never skipped. */
function findSkipReason(
  cells: readonly string[],
  header: readonly string[],
  { assignedTo, login }: { assignedTo: string; login: string },
): string | undefined {
  if (login.includes('@')) return undefined;
  if (header.every((cell, index) => cell === cells[index])) return 'repeats the headings';
  if (assignedTo === '' && login === '') return 'has no name';
  return nonStudent.test(toKey(assignedTo)) ? 'is not a student' : undefined;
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
  const hasAddresses = unknown.some((user) => /@[^@.]*\./.test(user));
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

function readRows(raw: string): CsvRow[] {
  const rows: CsvRow[] = [];
  const lines = raw.replaceAll('\uFEFF', '').replaceAll(/\r\n?/g, '\n');
  // Excel reads the delimiter from a first line such as `sep=;`.
  const [hint = '', declared] = /^"?sep=([^"\n])"?[,;\t]*$/imy.exec(lines) ?? [];
  const text = lines.slice(hint.length);
  const delimiter = declared ?? detectDelimiter(text);
  try {
    parse(text, {
      delimiter,
      relax_column_count: true,
      relax_quotes: true,
      // Trimming a tab would drop an empty column.
      trim: delimiter !== '\t',
      on_record: (cells, { lines: line }) => {
        if (rows.length >= maxRows) throw new RosterError([tooLong]);
        rows.push({ line, cells: cells.map((cell) => cell.trim()) });
        return null;
      },
    });
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    const line = (rows.at(-1)?.line ?? 0) + 1;
    throw new RosterError([`Line ${line}: A double quote is misplaced or not closed.`], error);
  }
  return rows.filter(({ cells }) => cells.some((cell) => cell !== ''));
}

/**
 * Takes the delimiter from the first line that has one. Spreadsheets use tabs on the clipboard, and semicolons
 * in locales with a decimal comma.
 */
function detectDelimiter(text: string): string {
  const lines = text.replaceAll(/"[^"]*"/g, '').split('\n');
  const line = lines.find((candidate) => /[\t;,]/.test(candidate)) ?? ',';
  if (line.includes('\t')) return '\t';
  return line.split(';').length >= line.split(',').length ? ';' : ',';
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
  // A spreadsheet that splits at semicolons or tabs ignores the quotes, so a cell can also start within a value.
  const string = (value: string) => value.replaceAll(/[;\t](?=[\s"]*[-=+@－＝＋＠])/g, "$&'");
  return stringify([header, ...rows], { escape_formulas: true, quoted_match: /[;\t]/, cast: { string } });
}
