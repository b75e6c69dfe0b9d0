import { pluralize } from '../../texts/format.ts';
import type { ClassView, Machine } from './documents.ts';

export const nameAssignee = ({ role, assignedTo, number }: Pick<Machine, 'role' | 'assignedTo' | 'number'>) =>
  role === 'TEACHER' ? 'Teacher VM' : (assignedTo ?? `Student ${number ?? '?'}`);

type StateLabel = readonly [label: string, variant: string];

const classStateLabels: Readonly<Record<ClassView['state'], StateLabel>> = {
  DRAFT: ['Draft', ''],
  BASES_ONLY: ['Bases only', ''],
  DEPLOYING: ['Deploying', 'busy'],
  TEACHER_ONLY: ['Teacher only', ''],
  READY: ['Ready', ''],
  NODE_OFFLINE: ['Node offline', 'warn'],
  UNKNOWN: ['Unknown', 'warn'],
  DEGRADED: ['Degraded', 'warn'],
  DELETING: ['Deleting', 'busy'],
  DELETED: ['Deleted', ''],
};

export type ClassStatus = Pick<ClassView, 'state' | 'deletedAt'>;

/** Returns whether the deletion of a class has left guests. */
export const isPartlyDeleted = ({ state, deletedAt }: ClassStatus) =>
  deletedAt !== null && state === 'DEGRADED';

export const labelClassState = (status: ClassStatus): StateLabel =>
  isPartlyDeleted(status) ? ['Partly deleted', 'warn'] : classStateLabels[status.state];

/** Returns whether Template Hub has created no VM for a class. */
export const isUndeployed = ({ state }: ClassView) => state === 'DRAFT' || state === 'BASES_ONLY';

/** Returns whether a class without VMs has lost its bases. The copies that remain keep it in the state `BASES_ONLY`. */
export const hasOnlyBaseCopies = ({ state, baseTemplates }: ClassView) =>
  state === 'BASES_ONLY' && baseTemplates.every(({ isBaseCopy }) => isBaseCopy);

/** Returns whether a VM exists in Proxmox, or did until it went missing. */
export const wasCreated = ({ state }: Machine) => state !== 'PLANNED';

export const formatVms = (count: number) => (count === 1 ? 'VM' : pluralize(count, 'VM'));
