import type { ClassForm } from '../pages/classes/class-form.ts';
import type { ClassPlan, ClassView, Machine, MachineStatus } from '../pages/classes/documents.ts';
import { pluralize } from './common.ts';

type ClassState = ClassView['state'];
type VmState = Machine['state'] | MachineStatus['power'] | 'FAILED';
type Role = ClassPlan['create'][number]['role'];

export const classStateLabels: Readonly<Record<ClassState, readonly [label: string, variant: string]>> = {
  DRAFT: ['Draft', ''],
  DEPLOYING: ['Deploying', 'busy'],
  READY: ['Ready', 'good'],
  DEGRADED: ['Degraded', 'warn'],
  DELETING: ['Deleting', 'busy'],
  DELETED: ['Deleted', ''],
};

export const vmStateLabels: Readonly<Record<VmState, readonly [label: string, variant: string]>> = {
  RUNNING: ['Running', 'good'],
  STOPPED: ['Stopped', ''],
  UNKNOWN: ['Unknown', ''],
  PRESENT: ['Created', ''],
  PLANNED: ['Not created', ''],
  FAILED: ['Failed', 'bad'],
  MISSING: ['Missing', 'warn'],
  IMPORTED: ['Imported', ''],
};

const formatVms = (count: number) => (count === 1 ? 'VM' : pluralize(count, 'VM'));

const roleLabels: Readonly<Record<Role, string>> = {
  BASE: 'base template',
  TEACHER: 'teacher VM',
  STUDENT: 'student VM',
};

export const classesTexts = {
  title: 'Classes',
  viewsLabel: 'View',
  views: { active: 'Active', deleted: 'Deleted' },
  none: { active: 'No classes yet', deleted: 'No deleted classes' },
  description: 'A class gives the teacher and each student their own VM, cloned from a template.',
  create: 'New class',
  columns: {
    name: 'Class',
    state: 'State',
    teacher: 'Teacher',
    cluster: 'Cluster',
    template: 'Template',
    students: 'Student VMs',
    created: 'Created',
  },
  existing: (present: number, all: number) => `${present} of ${all}`,
};

export const classFieldTexts: Readonly<Record<keyof ClassForm, readonly [string, string?]>> = {
  name: ['Name'],
  teacher: ['Teacher'],
  description: ['Description'],
  source: ['Template or channel'],
  students: [
    'Students',
    'One student per line: a name, and optionally a comma and the Proxmox user who gets access to the VM. For unnamed VMs, enter only the number of students.',
  ],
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
  namePattern: [
    'Student VM name pattern',
    'Placeholders: <class>, <teacher>, <student>, <n>, <nn> and <nnn>.',
  ],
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
  source: (name: string, detail: string | number, cluster: string) => `${name} (${detail}, ${cluster})`,
  previewHint: 'Enter the list of students to see which VMs will be created.',
  preview: 'Preview',
  next: 'No VMs are created in Proxmox until you deploy the class.',
};

export const classTexts = {
  missing: 'Class not found',
  facts: {
    teacher: 'Teacher',
    cluster: 'Cluster',
    owner: 'Owner',
    source: 'Template',
    vmids: 'VMIDs',
    pool: 'Pool',
    tags: 'Tags',
    nodes: 'Nodes',
  },
  deploy: 'Deploy',
  details: 'Details',
  more: 'More actions',
  edit: 'Edit class',
  repair: 'Recreate missing VMs',
  add: 'Add students',
  remove: 'Remove student',
  reset: (count: number) => `Reset ${formatVms(count)}`,
  delete: 'Delete class',
  allowFullClones: classFieldTexts.allowFullClones[0],
  refreshBase: 'Use the current contents of the source template',
  draft: 'The VMs of this class are created when you deploy it.',
  readOnly: 'Only the owner of this class or an administrator can change it.',
  failed: (count: number) =>
    count === 0 ? 'The last run failed' : `The last run failed for ${pluralize(count, 'guest')}`,
  viewRun: (id: number) => `View run ${id}`,
  bases: 'Base templates',
  assignee: ({ role, assignedTo, number }: Machine) =>
    role === 'TEACHER' ? 'Teacher VM' : (assignedTo ?? `Student ${number ?? '?'}`),
  guest: (name: string | null, vmid: number | null, node: string | null) =>
    [name, vmid === null ? null : `(${vmid})`, node === null ? null : `on ${node}`].filter(Boolean).join(' '),
  incompleteGuests: 'Partially created guests (the next run will delete them)',
  pendingRemovals: 'Pending removal',
  runs: 'Runs',
};

export const classPlanTexts = {
  noChanges: 'No guests would be created or removed.',
  create: (count: number, bytes: string) =>
    `${pluralize(count, 'guest')} would be created (${bytes} to copy):`,
  reset: (count: number) => `${pluralize(count, 'VM')} would be reset:`,
  creation: (role: Role, name: string, node: string) => `${name} on ${node}, ${roleLabels[role]}`,
  remove: (count: number) => `${pluralize(count, 'guest')} would be removed:`,
  keep: (count: number) => `${pluralize(count, 'guest')} would be kept:`,
  rollBack: (count: number) => `${pluralize(count, 'partially created guest')} would be deleted:`,
  kept: (name: string, message: string) => `${name}: ${message}`,
};

/** Texts of the class dialogs. The argument lists the names of the affected students. */
export const classDialogTexts = {
  deploy: () => ({ title: 'Deploy class', start: classTexts.deploy, success: 'Deployment requested.' }),
  add: () => ({ title: classTexts.add, start: classTexts.add, success: 'Students added.' }),
  reset: (names: readonly string[]) => ({
    title: names.length === 1 ? `Reset the VM of ${names[0]}` : classTexts.reset(names.length),
    start: classTexts.reset(names.length),
    warning: `All data on ${names.length === 1 ? 'this VM' : 'these VMs'} will be deleted, including snapshots. The VMID, MAC address and permissions are kept.`,
    success: 'Reset started.',
  }),
  remove: (names: readonly string[]) => ({
    title: `Remove ${names.join(', ')}`,
    start: 'Remove student and delete VM',
    warning: 'The student’s VM and all data on it will be deleted.',
    success: 'Removal requested.',
  }),
  delete: () => ({
    title: classTexts.delete,
    start: 'Delete class and VMs',
    warning: 'The student VMs, the teacher VM and the base templates will be deleted with all their data.',
    success: 'Deletion requested.',
  }),
};

export const rosterTexts = { import: 'Import CSV', example: 'Anna Berg, anna@pve\nBen Okafor' };

export const studentTexts = {
  title: 'Students',
  none: 'No students yet',
  columns: {
    student: 'Student',
    status: 'Status',
    vmid: 'VMID',
    name: 'VM name',
    node: 'Node',
    address: 'IP address',
    user: 'Proxmox user',
    actions: 'Actions',
  },
  select: (name: string) => `Select ${name}`,
  actionsFor: (name: string) => `Actions for ${name}`,
  console: 'Console',
  consoleOf: (name: string) => `Console of ${name}`,
  edit: 'Edit student',
  resetSelected: 'Reset selected',
  export: 'Export CSV',
  noStatus: (cause: string) => `Cannot update the power states and IP addresses: ${cause}`,
};

export const powerTexts = {
  startAll: 'Start all',
  shutdownAll: 'Shut down all',
  start: (count: number) => `Start ${formatVms(count)}`,
  shutdown: (count: number) => `Shut down ${formatVms(count)}`,
  stop: (count: number) => `Power off ${formatVms(count)}`,
  shutdownHint: 'Open sessions will end. Saved files are kept.',
  force: 'Power off immediately, without waiting for the operating system',
  stopWarning: 'Data that has not been written to disk will be lost.',
  done: {
    START: (count: number) => `${formatVms(count)} started.`,
    SHUTDOWN: (count: number) => `${formatVms(count)} shut down.`,
    STOP: (count: number) => `${formatVms(count)} powered off.`,
  },
  pending: (count: number) => `The action is still in progress for ${pluralize(count, 'VM')}.`,
  failure: (names: readonly string[], cause: string | null) =>
    `${names.join(', ')}: ${cause ?? 'The Proxmox task failed.'}`,
};

export const editTexts = {
  class: { title: classTexts.edit, start: 'Save class', success: 'Class saved.' },
  nodesHint: 'Comma-separated. Leave empty to use all nodes. Existing VMs are not moved.',
  student: { title: studentTexts.edit, start: 'Save student', success: 'Student saved.' },
  studentFields: {
    name: ['Name', 'An existing VM keeps its name in Proxmox.'],
    proxmoxUser: [
      'Proxmox user',
      'For example anna@pve. This user gets access to the VM in place of the previous user.',
    ],
  },
} as const;
