import type { Prisma } from '../../../../prisma/types.ts';
import { canManage } from '../../../access/caller.ts';
import { isClassDeleted } from '../../../domain/class-deletion.ts';
import { formatRoster, parseClassSettings } from '../../../features/classes/index.ts';
import type { ClassFailure } from '../../../features/status/index.ts';
import { parsePublishedRevision } from '../../../inventory/lineage/publication.ts';
import type { GraphqlContext } from '../../context.ts';
import { parseId } from '../../ids.ts';
import { pageComplexity, readFirst, resolvePage } from '../../reads/pagination.ts';
import { builder, defineEnum } from '../builder.ts';
import { splitList } from '../conversions.ts';
import { ClassState, MachineRole, MachineState } from '../enums.ts';
import { nodeOptions } from '../fields.ts';
import { IncompleteGuestRef } from './plan.ts';

const teacherMachine = { where: { role: 'TEACHER' }, orderBy: { id: 'asc' }, take: 1 } as const;

const byNumber: Prisma.ClassMachineOrderByWithRelationInput[] = [{ number: 'asc' }, { id: 'asc' }];

const defaultRunCount = 20;

const PowerState = defineEnum('PowerState', {
  description: 'Power state of a VM.',
  values: {
    RUNNING: 'The VM is running.',
    STOPPED: 'The VM is stopped.',
    UNKNOWN: 'The VM does not exist, or its node cannot be reached.',
  },
});

const ClassFailureRef = builder.objectRef<ClassFailure>('ClassFailure').implement({
  description: 'A cause of failure in the latest run of a class.',
  fields: (t) => ({
    runId: t.exposeInt('runId', { description: 'Database ID of the run.' }),
    code: t.exposeString('code', { description: 'Machine-readable error code.' }),
    message: t.exposeString('message', { description: 'Error message for the first affected guest.' }),
    guests: t.exposeStringList('guests', { description: 'Names of the affected guests.' }),
    remedy: t.exposeString('remedy', { description: 'Instructions for recovering from the failure.' }),
  }),
});

/** Reads the live status of a VM. The VMs of a class share one lookup. */
async function readStatus({ id, classId }: { id: number; classId: number }, context: GraphqlContext) {
  return (await context.loaders.classStatus.load(classId))?.get(id);
}

export const ClassMachineRef = builder.prismaNode('ClassMachine', {
  ...nodeOptions,
  select: {},
  description: 'A teacher or student VM in a class.',
  fields: (t) => ({
    databaseId: t.exposeInt('id', { description: 'Database ID.' }),
    role: t.expose('role', {
      type: MachineRole,
      description: 'Whether the VM belongs to the teacher or a student.',
    }),
    state: t.expose('state', { type: MachineState, description: 'Last known state of the VM.' }),
    number: t.exposeInt('number', {
      nullable: true,
      description: 'Student number, starting at 1.',
    }),
    vmid: t.exposeInt('vmid', {
      nullable: true,
      description: 'Proxmox VMID. Null if the VM is planned but has not been created yet.',
    }),
    node: t.exposeString('node', {
      nullable: true,
      description: 'Node that hosts the VM, as of the last scan.',
    }),
    name: t.exposeString('name', { nullable: true, description: 'Name in Proxmox.' }),
    assignedTo: t.exposeString('assignedTo', {
      nullable: true,
      description: 'Person the VM is assigned to.',
    }),
    proxmoxUser: t.exposeString('proxmoxUser', {
      nullable: true,
      description: 'Proxmox user who is given access to the VM.',
    }),
    power: t.field({
      type: PowerState,
      select: { id: true, classId: true },
      description: 'Current power state. Selecting this field queries Proxmox.',
      resolve: async (machine, _args, context) => (await readStatus(machine, context))?.power ?? 'UNKNOWN',
    }),
    powerReason: t.string({
      nullable: true,
      select: {
        id: true,
        classId: true,
        clusterId: true,
        node: true,
        state: true,
        class: { select: { deletedAt: true } },
      },
      description: 'Why the power state of a created VM is unknown. Selecting this field queries Proxmox.',
      resolve: async (machine, _args, context) => {
        const { clusterId, node: name, state } = machine;
        // The VMs of a deleted class are expected to disappear, and scans no longer follow them.
        if (isClassDeleted(machine.class)) return null;
        if (state !== 'PRESENT' || !clusterId || !name || (await readStatus(machine, context))) return null;
        return (await context.prisma.node.count({ where: { clusterId, name, state: 'OFFLINE' } })) > 0
          ? `Node ${name} is offline.`
          : `Node ${name} is unreachable, or the VM no longer exists.`;
      },
    }),
    revision: t.int({
      nullable: true,
      select: { id: true },
      description: 'The revision that the VM was cloned from (see `Class.revision`). Null without a VM.',
      resolve: ({ id }, _args, { loaders }) => loaders.machineRevision.load(id),
    }),
    baseVmid: t.exposeInt('baseVmid', {
      nullable: true,
      description: 'VMID of the base template that this VM is a linked clone of.',
    }),
  }),
});

builder.prismaObjectFields('ClassMachine', (t) => {
  const liveField = (
    description: string,
    read: (status: Awaited<ReturnType<typeof readStatus>>) => string | undefined,
  ) =>
    t.string({
      nullable: true,
      select: { id: true, classId: true },
      description: `${description} Selecting this field queries Proxmox.`,
      resolve: async (machine, _args, context) => read(await readStatus(machine, context)),
    });
  return {
    currentNode: t.string({
      nullable: true,
      select: { id: true, classId: true, node: true },
      description: 'Like `node`, but follows a migration at once. Selecting this field queries Proxmox.',
      resolve: async (machine, _args, context) => (await readStatus(machine, context))?.node ?? machine.node,
    }),
    ipAddress: liveField(
      'IP address reported by the guest agent or container, preferably IPv4.',
      (status) => status?.ipAddress,
    ),
    ipAddressReason: liveField(
      'Why a reachable VM has no `ipAddress`, in a few words.',
      (status) => status?.noAddress?.reason,
    ),
    ipAddressRemedy: liveField(
      'What to do if a running VM has no `ipAddress`.',
      (status) => status?.noAddress?.remedy,
    ),
    consoleUrl: liveField(
      'URL of the Proxmox console, which requires a Proxmox login.',
      (status) => status?.consoleUrl,
    ),
  };
});

export const ClassRef = builder.prismaNode('Class', {
  ...nodeOptions,
  select: { id: true },
  description: 'A teaching class, consisting of base templates, a teacher VM and student VMs.',
  fields: (t) => ({
    databaseId: t.exposeInt('id', {
      description: 'Database ID (`class_id` in the REST API).',
    }),
    name: t.exposeString('name', { description: 'Name of the class.' }),
    teacher: t.exposeString('teacher', { nullable: true, description: 'Name of the teacher.' }),
    description: t.exposeString('description', { nullable: true, description: 'Description of the class.' }),
    state: t.field({
      type: ClassState,
      select: { id: true, state: true },
      description: 'State of the class, derived from its runs, and its VMs and nodes as of the last scan.',
      resolve: ({ id, state }, _args, { loaders }) =>
        state === 'DRAFT' || state === 'READY' ? loaders.deployedClassState.load(id) : state,
    }),
    sourceVmid: t.exposeInt('sourceVmid', {
      nullable: true,
      description: 'VMID of the original template that the class is created from.',
    }),
    pool: t.exposeString('pool', { nullable: true, description: 'Proxmox resource pool of the class VMs.' }),
    nodes: t.stringList({
      description: 'Nodes that may host student VMs. An empty list follows the replication policy.',
      select: { nodes: true },
      resolve: ({ nodes }) => splitList(nodes),
    }),
    vmidFirst: t.exposeInt('vmidFirst', {
      nullable: true,
      description: 'First VMID of the range reserved for the class.',
    }),
    vmidLast: t.exposeInt('vmidLast', {
      nullable: true,
      description: 'Last VMID of the range reserved for the class.',
    }),
    namePattern: t.exposeString('namePattern', {
      description: 'Name pattern for student VMs.',
    }),
    tags: t.stringList({
      description: 'Proxmox tags for the class VMs.',
      select: { tags: true },
      resolve: ({ tags }) => splitList(tags),
    }),
    createdAt: t.expose('createdAt', { type: 'DateTime', description: 'Creation time.' }),
    updatedAt: t.expose('updatedAt', { type: 'DateTime', description: 'Last modification time.' }),
    deletedAt: t.expose('deletedAt', {
      type: 'DateTime',
      nullable: true,
      description:
        'When the deletion of the class was accepted. While guests are left, the state is `DEGRADED`, and `failures` and `pendingRemovals` say why.',
    }),
    cluster: t.relation('cluster', {
      nullable: true,
      description: 'Cluster that hosts the class.',
    }),
  }),
});

builder.prismaObjectFields('Class', (t) => ({
  baseTemplates: t.prismaField({
    type: ['Template'],
    description:
      'The existing base templates on all nodes: first the current ones, then those that were replaced, each sorted by database ID. Registered and imported bases are never replaced.',
    resolve: async (query, { id }, _args, { loaders }) => {
      const [bases, currentIds] = await Promise.all([
        loaders.templateList.load({
          parent: { classId: id },
          query: {
            ...query,
            where: { isClassTemplate: true, state: { not: 'MISSING' } },
            orderBy: { id: 'asc' },
          },
        }),
        loaders.currentBaseIds.load(id),
      ]);
      const current = new Set(currentIds);
      return bases.toSorted((a, b) => Number(current.has(b.id)) - Number(current.has(a.id)));
    },
  }),
  machines: t.prismaField({
    type: ['ClassMachine'],
    description: 'All teacher and student VMs.',
    resolve: (query, { id }, _args, { loaders }) =>
      loaders.machineList.load({ parent: { classId: id }, query: { ...query, orderBy: { id: 'asc' } } }),
  }),
  students: t.prismaField({
    type: ['ClassMachine'],
    description: 'Student VMs, sorted by student number.',
    resolve: (query, { id }, _args, { loaders }) =>
      loaders.machineList.load({
        parent: { classId: id },
        query: { ...query, where: { role: 'STUDENT' }, orderBy: byNumber },
      }),
  }),
  teacherMachine: t.field({
    type: ClassMachineRef,
    nullable: true,
    select: (_args, _context, nested) => ({ machines: nested(teacherMachine) }),
    description: 'The teacher VM, if any.',
    resolve: ({ machines }) => machines[0] ?? null,
  }),
  pendingRemovals: t.prismaField({
    type: ['LeftoverGuest'],
    description: 'Guests of the class that could not be removed yet. Removal is retried automatically.',
    resolve: (query, { id }, _args, { loaders }) =>
      loaders.leftoverList.load({
        parent: { classId: id },
        query: { ...query, where: { state: 'PENDING_REMOVAL' }, orderBy: { vmid: 'asc' } },
      }),
  }),
  incompleteGuests: t.field({
    type: [IncompleteGuestRef],
    select: { id: true },
    description:
      'Guests that earlier runs created only partially. The next run for the class deletes these guests.',
    resolve: ({ id }, _args, { loaders }) => loaders.incompleteGuests.load(id),
  }),
  runs: t.prismaField({
    type: ['ReplicationRun'],
    args: { first: t.arg.int({ description: `Maximum number of runs. Defaults to ${defaultRunCount}.` }) },
    description: 'The most recent runs, newest first.',
    resolve: (query, { id }, args, { loaders }) =>
      loaders.runList.load({
        parent: { classId: id },
        query: { ...query, orderBy: { id: 'desc' }, take: readFirst(args) ?? defaultRunCount },
      }),
  }),
}));

builder.prismaObjectFields('Class', (t) => ({
  sourceName: t.exposeString('sourceName', {
    nullable: true,
    description: '`versionedName` of the original template when the class was created.',
  }),
  owner: t.exposeString('owner', {
    nullable: true,
    description: 'Name of the user or token that owns the class.',
  }),
  ownerId: t.exposeString('ownerId', {
    nullable: true,
    description: 'The `Viewer.callerId` of the owner. Null if the class has no owner.',
  }),
  canManage: t.boolean({
    select: { ownerId: true },
    description: 'Whether the caller may change the class, as its owner or as an administrator.',
    resolve: (row, _args, context) => canManage(context.caller, row),
  }),
  revision: t.int({
    description:
      'The revision that new and reset VMs get: 0 is the original template, and 1 is the first publication.',
    select: { settings: true },
    resolve: (row) => parsePublishedRevision(parseClassSettings(row).publication) ?? 0,
  }),
  hasTeacherMachine: t.boolean({
    description: 'Whether the class includes a teacher VM, even if that VM has not been deployed yet.',
    select: { settings: true },
    resolve: (row) => parseClassSettings(row).teacherMachine,
  }),
  start: t.boolean({
    description: 'Whether student VMs are started after creation.',
    select: { settings: true },
    resolve: (row) => parseClassSettings(row).start,
  }),
  allowFullClones: t.boolean({
    description: 'Whether full clones are allowed if the storage does not support linked clones.',
    select: { settings: true },
    resolve: (row) => parseClassSettings(row).allowFullClones,
  }),
  teacherAccess: t.string({
    nullable: true,
    description: 'Proxmox user or group that has access to the teacher VM and all student VMs.',
    select: { settings: true },
    resolve: (row) => parseClassSettings(row).teacherAccess,
  }),
  dhcp: t.boolean({
    description: 'Whether new and reset VMs use DHCP in place of static addresses.',
    select: { settings: true },
    resolve: (row) => parseClassSettings(row).dhcp ?? false,
  }),
  failures: t.field({
    type: [ClassFailureRef],
    select: { id: true },
    description:
      'Causes of failure in the latest run, grouped by error code. Each guest that `deleteClass` must leave (`NOT_MANAGED`) has an entry of its own.',
    resolve: ({ id }, _args, { loaders }) => loaders.classFailures.load(id),
  }),
  csv: t.string({
    select: { id: true },
    description: 'The students and their VMs as CSV. Selecting this field queries Proxmox.',
    resolve: async ({ id }, _args, { prisma, loaders }) => {
      const students = await prisma.classMachine.findMany({
        where: { classId: id, role: 'STUDENT' },
        orderBy: byNumber,
      });
      const rows = students.map(async (row) => ({
        ...row,
        revision: await loaders.machineRevision.load(row.id),
      }));
      return formatRoster(await Promise.all(rows), await loaders.classStatus.load(id));
    },
  }),
}));

builder.queryFields((t) => ({
  class: t.prismaField({
    type: 'Class',
    nullable: true,
    args: { id: t.arg.id({ required: true, description: 'Global ID or database ID of the class.' }) },
    description: 'Returns a class by ID, or null if not found.',
    resolve: (query, _parent, args, { prisma }) =>
      prisma.class.findUnique({ ...query, where: { id: parseId('Class', args.id) } }),
  }),
  classes: t.connection(
    {
      type: ClassRef,
      complexity: pageComplexity,
      description: 'Lists classes, sorted by name.',
      resolve: (_parent, args, context, info) =>
        resolvePage(
          { model: 'Class', orders: [{ column: 'name', direction: 'asc' }] },
          { args, context, info },
        ),
    },
    { name: 'ClassConnection', description: 'A page of classes.' },
    { name: 'ClassEdge', description: 'A class and its cursor.' },
  ),
}));
