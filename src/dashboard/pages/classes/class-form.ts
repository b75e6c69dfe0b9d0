import { parseList, parseVmidRange } from '../../actions/input-parsers.ts';
import type { VariablesOf } from '../../live/graphql.ts';
import type { createClassDocument } from './documents.ts';

/** The `createClass` input, with every field required so that the compiler catches omissions. */
export type ClassInput = Required<Omit<VariablesOf<typeof createClassDocument>['input'], 'dryRun'>>;

/** Form values, keyed by their path in the mutation input. */
export interface ClassForm {
  readonly name: string;
  readonly teacher: string;
  readonly description: string;
  /** Key of the selected source template or channel. */
  readonly source: string;
  /** A roster or a number of students. */
  readonly students: string;
  readonly teacherMachine: boolean;
  readonly start: boolean;
  readonly allowFullClones: boolean;
  readonly nodes: readonly string[];
  readonly storage: string;
  readonly pool: string;
  readonly tags: string;
  readonly namePattern: string;
  readonly snapshot: string;
  readonly 'vmids.first': string;
  readonly 'vmids.last': string;
}

export const emptyClass: ClassForm = {
  name: '',
  teacher: '',
  description: '',
  source: '',
  students: '',
  teacherMachine: true,
  start: false,
  allowFullClones: false,
  nodes: [],
  storage: '',
  pool: '',
  tags: '',
  namePattern: '',
  snapshot: '',
  'vmids.first': '',
  'vmids.last': '',
};

/** Converts the form values and source template to the `createClass` input. */
export function toClassInput(
  form: ClassForm,
  { clusterId, vmid, channel }: { clusterId: string; vmid: number; channel?: string },
): ClassInput {
  const { teacherMachine, start, allowFullClones } = form;
  const { count, roster } = parseStudents(form.students);
  return {
    name: form.name.trim(),
    teacher: form.teacher.trim() || null,
    description: form.description.trim() || null,
    clusterId,
    sourceVmid: channel ? null : vmid,
    source: channel ?? null,
    students: count,
    roster,
    teacherMachine,
    start,
    allowFullClones,
    nodes: form.nodes.length > 0 ? [...form.nodes] : null,
    storage: form.storage.trim() || null,
    pool: form.pool.trim() || null,
    tags: parseList(form.tags),
    namePattern: form.namePattern.trim() || null,
    snapshot: form.snapshot.trim() || null,
    vmids: parseVmidRange(form['vmids.first'], form['vmids.last']),
  };
}

/** Reads the Students field as a number or a roster. A roster is not trimmed, so that line numbers match. */
export function parseStudents(text: string): { count: number | null; roster: string | null } {
  if (/^\s*-?\d{1,9}\s*$/.test(text)) return { count: Number(text), roster: null };
  return { count: null, roster: text.trim() ? text : null };
}

/** Decodes a CSV file as UTF-8, or else as Windows-1252, which Excel writes by default. */
export function decodeCsv(bytes: ArrayBuffer | Uint8Array): string {
  const text = new TextDecoder().decode(bytes);
  return text.includes('\u{FFFD}') ? new TextDecoder('windows-1252').decode(bytes) : text;
}
