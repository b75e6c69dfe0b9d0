import type { DisplayState } from '../components/state-icon.tsx';
import type { ClassForm } from '../pages/classes/class-form.ts';
import type { ClassPlan, ClassView } from '../pages/classes/documents.ts';
import { pluralize } from './common.ts';

type ClassState = ClassView['state'];
type MachineState = ClassView['students'][number]['state'];
type Role = ClassPlan['make'][number]['role'];

export const classStateLabels: Readonly<Record<ClassState, readonly [word: string, look: string]>> = {
  DRAFT: ['no machines yet', ''],
  DEPLOYING: ['machines are being made', 'busy'],
  READY: ['ready', 'good'],
  DEGRADED: ['incomplete', 'warn'],
  DELETING: ['machines are being removed', 'busy'],
  DELETED: ['deleted', ''],
};

export const machineStateLabels: Readonly<Record<MachineState, readonly [word: string, look: DisplayState]>> =
  {
    PRESENT: ['there', 'PRESENT'],
    PLANNED: ['to be made', 'WAITING'],
    MISSING: ['gone', 'MISSING'],
    IMPORTED: ['not seen yet', 'UNKNOWN'],
  };

const roleLabels: Readonly<Record<Role, string>> = {
  BASE: 'base',
  TEACHER: 'teacher’s machine',
  STUDENT: 'student’s machine',
};

export const classesTexts = {
  title: 'Classes',
  none: 'There is no class yet. A class gives a teacher and each student a machine of their own, made from a template.',
  create: 'New class',
  columns: {
    name: 'Class',
    state: 'State',
    teacher: 'Teacher',
    cluster: 'Cluster',
    students: 'Students',
    created: 'Made',
  },
  there: (present: number, all: number) => `${present} of ${all}`,
  deleted: (many: number) => `${pluralize(many, 'class', 'classes')} deleted`,
};

export const classFieldTexts: Readonly<Record<keyof ClassForm, readonly [string, string?]>> = {
  name: ['Name'],
  teacher: ['Teacher'],
  description: ['What it is about'],
  source: ['Made from'],
  students: ['Students'],
  teacherMachine: ['The teacher gets a machine, too'],
  start: ['Start students’ machines at once'],
  allowFullClones: ['Full copies where the storage can make no linked clones', 'They take time and room.'],
  nodes: ['Nodes of the students’ machines', 'None chosen: all.'],
  storage: ['Storage of bases and the teacher’s machine', 'Empty: that of the template.'],
  pool: ['Pool', 'It has to be there in Proxmox.'],
  tags: ['Tags', 'Separated by commas.'],
  namePattern: ['Names of students’ machines', '<class>, <teacher>, <n>, <nn> and <nnn> are put in.'],
  snapshot: ['Snapshot that each begins with', 'Its name; empty for none.'],
  'vmids.first': ['First VMID'],
  'vmids.last': ['Last VMID', 'Both empty: the first free hundreds from 10000 on.'],
};

export const newClassTexts = {
  title: 'New class',
  more: 'More',
  book: 'Book the class',
  back: 'All classes',
  noSources:
    'There is no template that a class could be made from. They appear with the first scan of a cluster.',
  source: (name: string, vmid: number, cluster: string) => `${name} (${vmid}, ${cluster})`,
  preview: 'What it comes to',
  next: 'Booking makes nothing in Proxmox yet: the machines are made when you start that.',
};

export const classTexts = {
  missing: 'There is no class of that number.',
  facts: {
    teacher: 'Teacher',
    cluster: 'Cluster',
    source: 'Made from',
    vmids: 'VMIDs',
    pool: 'Pool',
    tags: 'Tags',
    nodes: 'Nodes',
  },
  deploy: 'Make what is missing',
  deployTitle: 'Make the machines',
  fullClones: 'Allow full copies where the storage can make no linked clones',
  add: 'Add students',
  many: 'How many',
  reset: (many: number) => `Make ${pluralize(many, 'machine')} anew`,
  resetTitle: 'Make machines anew',
  refresh: 'from the template as it is now',
  all: 'Select all',
  delete: 'Delete class',
  teacherMachine: 'Teacher’s machine',
  noTeacherMachine: 'None.',
  bases: 'Base templates',
  noBases: 'None yet.',
  students: 'Students',
  noStudents: 'No student has a machine yet.',
  student: (number: number | null) => `Student ${number ?? '?'}`,
  guest: (name: string | null, vmid: number | null, node: string | null) =>
    [name, vmid === null ? null : `(${vmid})`, node === null ? null : `on ${node}`].filter(Boolean).join(' '),
  halfMade: 'Left half made; the next run takes it back',
  leaving: 'Still to go',
  runs: 'Runs',
  noRuns: 'None yet.',
};

export const classPlanTexts = {
  nothing: 'Nothing has to be done.',
  make: (many: number, bytes: string) => `${pluralize(many, 'machine')} would be made, ${bytes} copied:`,
  made: (role: Role, name: string, node: string) => `${name} on ${node}, ${roleLabels[role]}`,
  remove: (many: number) => `${pluralize(many, 'machine')} would go:`,
  keep: (many: number) => `${pluralize(many, 'machine')} would stay:`,
  takeBack: (many: number) => `${pluralize(many, 'machine')} left half made would be taken back:`,
  kept: (name: string, message: string) => `${name}: ${message}`,
};
