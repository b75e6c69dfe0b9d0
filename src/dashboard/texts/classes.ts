import type { DisplayState } from '../components/state-icon.tsx';
import type { ClassForm } from '../pages/classes/class-form.ts';
import type { ClassPlan, ClassView } from '../pages/classes/documents.ts';
import { pluralize } from './common.ts';

type ClassState = ClassView['state'];
type VmState = ClassView['students'][number]['state'];
type Role = ClassPlan['create'][number]['role'];

export const classStateLabels: Readonly<Record<ClassState, readonly [label: string, variant: string]>> = {
  DRAFT: ['Draft', ''],
  DEPLOYING: ['Deploying', 'busy'],
  READY: ['Ready', 'good'],
  DEGRADED: ['Degraded', 'warn'],
  DELETING: ['Deleting', 'busy'],
  DELETED: ['Deleted', ''],
};

export const vmStateLabels: Readonly<Record<VmState, readonly [label: string, variant: DisplayState]>> = {
  PRESENT: ['Present', 'PRESENT'],
  PLANNED: ['Planned', 'WAITING'],
  MISSING: ['Missing', 'MISSING'],
  IMPORTED: ['Imported', 'UNKNOWN'],
};

const roleLabels: Readonly<Record<Role, string>> = {
  BASE: 'base template',
  TEACHER: 'teacher VM',
  STUDENT: 'student VM',
};

export const classesTexts = {
  title: 'Classes',
  none: 'No classes yet. A class gives the teacher and each student their own VM, cloned from a template.',
  create: 'New class',
  columns: {
    name: 'Class',
    state: 'State',
    teacher: 'Teacher',
    cluster: 'Cluster',
    students: 'Students',
    created: 'Created',
  },
  existing: (present: number, all: number) => `${present} of ${all}`,
  deleted: (count: number) => pluralize(count, 'deleted class', 'deleted classes'),
};

export const classFieldTexts: Readonly<Record<keyof ClassForm, readonly [string, string?]>> = {
  name: ['Name'],
  teacher: ['Teacher'],
  description: ['Description'],
  source: ['Source template'],
  students: ['Students'],
  teacherMachine: ['Create a teacher VM'],
  start: ['Start student VMs after cloning'],
  allowFullClones: [
    'Allow full clones if the storage does not support linked clones',
    'Full clones take more time and disk space.',
  ],
  nodes: ['Nodes for student VMs', 'Leave empty to use all nodes.'],
  storage: [
    'Storage for the class’s base templates and teacher VM',
    'Defaults to the storage of the source template.',
  ],
  pool: ['Pool', 'The pool must already exist in Proxmox.'],
  tags: ['Tags', 'Comma-separated.'],
  namePattern: ['Student VM name pattern', 'Placeholders: <class>, <teacher>, <n>, <nn> and <nnn>.'],
  snapshot: ['Initial snapshot name', 'Leave empty to create student VMs without an initial snapshot.'],
  'vmids.first': ['First VMID'],
  'vmids.last': [
    'Last VMID',
    'Leave both VMID fields empty to use the first free blocks of 100 VMIDs, starting at 10000.',
  ],
};

export const newClassTexts = {
  title: 'New class',
  more: 'Advanced options',
  create: 'Create class',
  back: 'All classes',
  noSources: 'No source templates are available. Templates appear after the first cluster scan.',
  source: (name: string, vmid: number, cluster: string) => `${name} (${vmid}, ${cluster})`,
  preview: 'Preview',
  next: 'No VMs are created in Proxmox until you deploy the class.',
};

export const classTexts = {
  missing: 'Class not found',
  facts: {
    teacher: 'Teacher',
    cluster: 'Cluster',
    source: 'Source template',
    vmids: 'VMIDs',
    pool: 'Pool',
    tags: 'Tags',
    nodes: 'Nodes',
  },
  deploy: 'Deploy',
  deployTitle: 'Deploy class',
  fullClones: 'Allow full clones if the storage does not support linked clones',
  add: 'Add students',
  count: 'Number of students to add',
  reset: (count: number) => `Reset ${pluralize(count, 'VM')}`,
  resetTitle: 'Reset student VMs',
  refresh: 'Use the latest version of the source template',
  all: 'Select all',
  delete: 'Delete class',
  teacherMachine: 'Teacher VM',
  noTeacherMachine: 'None.',
  bases: 'Base templates',
  noBases: 'None yet.',
  students: 'Students',
  noStudents: 'No student VMs yet.',
  student: (number: number | null) => `Student ${number ?? '?'}`,
  guest: (name: string | null, vmid: number | null, node: string | null) =>
    [name, vmid === null ? null : `(${vmid})`, node === null ? null : `on ${node}`].filter(Boolean).join(' '),
  incompleteGuests: 'Partially created guests (the next run will delete them)',
  pendingRemovals: 'Pending removal',
  runs: 'Runs',
  noRuns: 'None yet.',
};

export const classPlanTexts = {
  noChanges: 'No changes are needed.',
  create: (count: number, bytes: string) =>
    `${pluralize(count, 'guest')} would be created (${bytes} to copy):`,
  creation: (role: Role, name: string, node: string) => `${name} on ${node}, ${roleLabels[role]}`,
  remove: (count: number) => `${pluralize(count, 'guest')} would be removed:`,
  keep: (count: number) => `${pluralize(count, 'guest')} would be kept:`,
  rollBack: (count: number) => `${pluralize(count, 'partially created guest')} would be deleted:`,
  kept: (name: string, message: string) => `${name}: ${message}`,
};
