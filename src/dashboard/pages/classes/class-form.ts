import { parseList, parseVmidRange, parseInteger } from '../../actions/input-parsers.ts';
import type { VariablesOf } from '../../live/graphql.ts';
import type { createClassDocument } from './documents.ts';

/** The `createClass` input, with every field required so that the compiler catches omissions. */
export type ClassInput = Required<Omit<VariablesOf<typeof createClassDocument>['input'], 'dryRun'>>;

/** Form values, keyed by their path in the mutation input. */
export interface ClassForm {
  readonly name: string;
  readonly teacher: string;
  readonly description: string;
  /** Global ID of the source template. */
  readonly source: string;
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
  students: '30',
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
  { clusterId, vmid }: { clusterId: string; vmid: number },
): ClassInput {
  const { teacherMachine, start, allowFullClones } = form;
  return {
    name: form.name.trim(),
    teacher: form.teacher.trim() || null,
    description: form.description.trim() || null,
    clusterId,
    sourceVmid: vmid,
    students: form.students.trim() ? parseInteger(form.students) : null,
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
