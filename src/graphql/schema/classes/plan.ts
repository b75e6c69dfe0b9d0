import type {
  ClassPlan,
  RetainedGuest,
  PlannedBase,
  PlannedGuest,
  PlannedGuestRemoval,
  IncompleteGuest,
} from '../../../features/classes/index.ts';
import { builder, defineEnum } from '../builder.ts';

const ClassGuestRole = defineEnum('ClassGuestRole', {
  description: 'Role of a guest in a class.',
  values: {
    TEACHER: 'The teacher VM.',
    BASE: 'A base template from which student VMs are cloned.',
    STUDENT: 'A student VM.',
  },
});

const ClassTransfer = defineEnum('ClassTransfer', {
  description: 'Method used to place a guest on its target node.',
  values: {
    SAME_NODE: 'The guest is cloned from a template on the target node.',
    TARGET: 'The guest is cloned directly to the target node over shared storage.',
    MIGRATE: 'The guest is cloned on another node and then migrated to the target node.',
  },
});

const ClassKeepReason = defineEnum('ClassKeepReason', {
  description: 'Reason why a guest that belongs to a class is not removed.',
  values: {
    NOT_MANAGED: 'Template Hub did not create the guest.',
    NO_LONGER_MANAGED:
      "The marker that identifies the guest's class is missing from its Proxmox description, or the guest was converted to or from a template.",
    STILL_IN_USE: 'This guest is required by another guest that is not being removed.',
    ALREADY_GONE: 'The guest no longer exists.',
    NODE_OFFLINE: "The guest's node is offline.",
    PROTECTED: 'The guest has protection enabled.',
    HA_MANAGED: 'The guest is managed by Proxmox HA.',
    REPLICATION_JOB: 'The guest has a Proxmox storage replication job.',
    STORAGE_REMOVED: 'The container has a volume on a storage that was removed.',
    HAS_LINKED_CLONES: 'Linked clones depend on this guest.',
    RUNNING: 'The guest is running.',
    FORBIDDEN: 'The Proxmox account does not have a privilege that is required to remove the guest.',
    LOCKED: 'The guest is locked.',
  },
});

const PlannedClassGuest = builder.objectRef<PlannedGuest>('PlannedClassGuest').implement({
  description: 'A guest that will be created when the class plan is applied.',
  fields: (t) => ({
    role: t.expose('role', { type: ClassGuestRole, description: 'Role of the guest in the class.' }),
    number: t.exposeInt('number', { nullable: true, description: 'Student number, starting at 1.' }),
    name: t.exposeString('name', { description: 'Name in Proxmox.' }),
    node: t.exposeString('node', { description: 'Target node.' }),
    full: t.boolean({
      description: 'Whether the clone is a full clone rather than a linked clone.',
      resolve: ({ full, viaLink, transfer }) => full && (!viaLink || transfer === 'MIGRATE'),
    }),
    transfer: t.expose('transfer', {
      type: ClassTransfer,
      description: 'Method used to place the guest on the target node.',
    }),
    bytes: t.field({
      type: 'BigInt',
      description: 'Number of bytes that will be copied to create the guest. Always 0 for linked clones.',
      resolve: ({ bytes }) => BigInt(bytes),
    }),
  }),
});

const PlannedClassBase = builder.objectRef<PlannedBase>('PlannedClassBase').implement({
  description: 'A base template from which planned student VMs are cloned.',
  fields: (t) => ({
    vmid: t.exposeInt('vmid', { nullable: true, description: 'Proxmox VMID. Null if the plan creates it.' }),
    name: t.exposeString('name', { description: 'Name in Proxmox.' }),
  }),
});

const PlannedClassRemoval = builder.objectRef<PlannedGuestRemoval>('PlannedClassRemoval').implement({
  description: 'A guest that will be removed when the class plan is applied.',
  fields: (t) => ({
    role: t.expose('role', { type: ClassGuestRole, description: 'Role of the guest in the class.' }),
    number: t.exposeInt('number', { nullable: true, description: 'Student number, starting at 1.' }),
    vmid: t.exposeInt('vmid', { description: 'Proxmox VMID.' }),
    name: t.exposeString('name', { description: 'Name in Proxmox.' }),
    node: t.exposeString('node', { description: 'Node that hosts the guest.' }),
  }),
});

const RetainedClassGuest = builder.objectRef<RetainedGuest>('KeptClassGuest').implement({
  description: 'A guest that is kept when its class is deleted.',
  fields: (t) => ({
    role: t.expose('role', { type: ClassGuestRole, description: 'Role of the guest in the class.' }),
    vmid: t.exposeInt('vmid', { description: 'Proxmox VMID.' }),
    name: t.exposeString('name', { nullable: true, description: 'Name in Proxmox.' }),
    node: t.exposeString('node', { nullable: true, description: 'Node that hosts the guest.' }),
    reason: t.expose('reason', { type: ClassKeepReason, description: 'Machine-readable reason code.' }),
    message: t.exposeString('message', { description: 'Human-readable reason.' }),
  }),
});

export const IncompleteGuestRef = builder.objectRef<IncompleteGuest>('IncompleteGuest').implement({
  description:
    'A partially created guest that an earlier run for the class left behind and that must be deleted.',
  fields: (t) => ({
    vmid: t.exposeInt('vmid', { description: 'Proxmox VMID.' }),
    name: t.exposeString('name', { description: 'Name that was planned for the guest.' }),
    node: t.exposeString('node', { description: 'Node that was planned to host the guest.' }),
    message: t.exposeString('message', {
      description: 'Why the guest was left incomplete, and any manual action required.',
    }),
  }),
});

export const ClassPlanRef = builder.objectRef<ClassPlan>('ClassPlan').implement({
  description: 'The changes planned for a class.',
  fields: (t) => ({
    image: t.string({
      nullable: true,
      description:
        'Human-readable name of the image that all student VMs to create get. Null if there are none.',
      resolve: ({ image, bases = [] }) => (bases.length > 0 ? image?.name : null),
    }),
    bases: t.field({
      type: [PlannedClassBase],
      description:
        'The base templates of the student VMs to create. A registered base also stands for its copies.',
      resolve: ({ bases = [] }) => bases,
    }),
    create: t.expose('create', {
      type: [PlannedClassGuest],
      description: 'The guests to create, in the order in which their creation starts.',
    }),
    remove: t.expose('remove', {
      type: [PlannedClassRemoval],
      description: 'The guests to remove. Clones are listed before base templates.',
    }),
    keep: t.expose('keep', {
      type: [RetainedClassGuest],
      description: 'The guests that will not be removed, each with the reason.',
    }),
    rollBack: t.expose('rollBack', {
      type: [IncompleteGuestRef],
      description:
        'Guests that earlier runs created only partially. These guests are deleted when the plan is applied.',
    }),
    warnings: t.stringList({
      args: {
        includeLogin: t.arg.boolean({
          defaultValue: true,
          description: 'Whether to include the warning about a missing cloud-init password.',
        }),
      },
      description: 'Warnings about problems that do not prevent the plan from being applied.',
      resolve: ({ warnings, loginWarning }, { includeLogin }) =>
        loginWarning === undefined || includeLogin === false ? warnings : [...warnings, loginWarning],
    }),
  }),
});
