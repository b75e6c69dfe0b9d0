/** Reads and writes the list of a class's students as CSV. */
import { CsvError, parse } from 'csv-parse/sync';
import { stringify } from 'csv-stringify/sync';
import { RosterError } from './errors.ts';
import { maxStudents, proxmoxUserSchema, studentNameSchema } from './input.ts';
import type { ClassStatus } from './live-status.ts';
import type { MachineRow } from './model.ts';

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

const nameHeader = /^(name|student|(student|full)[ _-]?name)$/i;
const userHeader = /^(proxmox[ _-]?)?user[ _-]?(name|id)?$/i;

/**
 * Parses a roster: one student per line, with a name and optionally a Proxmox user. With a header row, columns
 * are selected by name and other columns are ignored.
 *
 * @throws {RosterError} With one issue per invalid line.
 */
export function parseRoster(text: string, { existing = [], users }: RosterRules = {}): RosterEntry[] {
  const { rows, nameColumn, userColumn, width } = splitHeader(readRows(text));
  if (rows.length === 0) throw new RosterError(['The roster is empty. Enter one student per line.']);
  if (existing.length + rows.length > maxStudents)
    throw new RosterError([`A class can have at most ${maxStudents} students. Split the roster.`]);
  const entries = [...existing];
  const issues: string[] = [];
  for (const { line, cells } of rows) {
    const entry = { assignedTo: cells[nameColumn] ?? '', proxmoxUser: cells[userColumn] || null };
    const issue = cells.slice(width).some((cell) => cell !== '')
      ? 'The roster line has too many columns. Enter one student per line, and put a name that contains a comma in double quotes.'
      : validateStudent(entry, { existing: entries, users });
    if (issue !== undefined) issues.push(`Line ${line}: ${issue}`);
    entries.push(entry);
  }
  if (issues.length > 0) throw new RosterError(issues);
  return entries.slice(existing.length);
}

/** Returns the reason why a student cannot be in a class, or undefined if the student is valid. */
export function validateStudent(
  { assignedTo, proxmoxUser }: RosterEntry,
  { existing = [], users }: RosterRules,
): string | undefined {
  const nameIssue = studentNameSchema.nullable().safeParse(assignedTo).error?.issues[0];
  if (nameIssue) return `The name ${nameIssue.message}.`;
  if (proxmoxUser !== null) return validateUser(proxmoxUser, { existing, users });
  if (
    assignedTo !== null &&
    existing.some((other) => other.assignedTo?.toLowerCase() === assignedTo.toLowerCase())
  )
    return `"${assignedTo}" is already on the roster. Add an initial or a Proxmox user if this is another student.`;
  return undefined;
}

function validateUser(user: string, { existing = [], users }: RosterRules): string | undefined {
  if (!proxmoxUserSchema.safeParse(user).success)
    return `${JSON.stringify(user)} is not a Proxmox user. Use the form name@realm, for example anna@pve.`;
  if (existing.some(({ proxmoxUser }) => proxmoxUser === user))
    return `Proxmox user ${user} is already assigned to another student.`;
  if (users?.has(user) === false)
    return `Proxmox user ${user} does not exist. Create the user in Proxmox first.`;
  return undefined;
}

function readRows(text: string): CsvRow[] {
  const rows: CsvRow[] = [];
  // Spreadsheets use tabs on the clipboard, and semicolons in locales with a decimal comma.
  const unquoted = text.replaceAll(/"[^"]*"/g, '');
  const delimiter = ['\t', ';'].find((candidate) => unquoted.includes(candidate)) ?? ',';
  try {
    parse(text.replaceAll(/\r\n?/g, '\n'), {
      delimiter,
      bom: true,
      relax_column_count: true,
      relax_quotes: true,
      // Trimming a tab would drop an empty column.
      trim: delimiter !== '\t',
      on_record: (cells, { lines }) => {
        rows.push({ line: lines, cells: cells.map((cell) => cell.trim()) });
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

function splitHeader(rows: CsvRow[]) {
  const header = rows[0]?.cells ?? [];
  const nameColumn = header.findIndex((cell) => nameHeader.test(cell));
  if (nameColumn === -1 || header.some((cell) => cell.includes('@')))
    return { rows, nameColumn: 0, userColumn: 1, width: 2 };
  const userColumn = header.findIndex((cell) => userHeader.test(cell));
  return { rows: rows.slice(1), nameColumn, userColumn, width: header.length };
}

/** Formats students as CSV. A cell that a spreadsheet would evaluate as a formula is prefixed with `'`. */
export function formatRoster(students: readonly MachineRow[], status: ClassStatus | undefined): string {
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
  ];
  const rows = students.map(({ id, number, assignedTo, proxmoxUser, name, vmid, node }) => {
    const { power = 'UNKNOWN', ipAddress, consoleUrl } = status?.get(id) ?? {};
    return [number, assignedTo, proxmoxUser, name, vmid, node, power.toLowerCase(), ipAddress, consoleUrl];
  });
  // A spreadsheet that splits at semicolons or tabs ignores the quotes, so a cell can also start within a value.
  const string = (value: string) => value.replaceAll(/[;\t](?=[\s"]*[-=+@－＝＋＠])/g, "$&'");
  return stringify([header, ...rows], { escape_formulas: true, quoted_match: /[;\t]/, cast: { string } });
}
