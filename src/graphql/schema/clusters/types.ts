import type { Prisma } from '../../../../prisma/types.ts';
import { sumTemplateBytes } from '../../../features/status/index.ts';
import { getReserveBytes } from '../../../guests/index.ts';
import { findMeasurement, type MeasuredResource } from '../../../inventory/measurements.ts';
import { holdsDisks } from '../../../proxmox/storage-types.ts';
import { whereListed } from '../../../store/clusters.ts';
import type { GraphqlContext } from '../../context.ts';
import { readFirst } from '../../reads/pagination.ts';
import { planTemplateQuery } from '../../reads/template-columns.ts';
import { builder } from '../builder.ts';
import { toDate } from '../conversions.ts';
import { ClusterStatus, GuestKind, LeftoverGuestRole, LeftoverGuestState, NodeState } from '../enums.ts';
import { nodeOptions } from '../fields.ts';
import { ReplicationPolicyRef } from '../replication/policy.ts';
import { TemplateRef } from '../templates/types.ts';

/** Reads the usage figures of a node or storage from its cluster's `measures` column. */
async function readMeasurement(row: MeasuredResource & { clusterId: string }, { loaders }: GraphqlContext) {
  return findMeasurement(await loaders.measures.load(row.clusterId), row);
}

function toBytes(bytes: number | null | undefined): bigint | null {
  return bytes === null || bytes === undefined ? null : BigInt(Math.round(bytes));
}

const existingTemplates = {
  where: { ...whereListed, state: { not: 'MISSING' } },
  orderBy: { vmid: 'asc' },
} as const;

const storageOrder: Prisma.StorageOrderByWithRelationInput[] = [{ node: 'asc' }, { name: 'asc' }];

export const ClusterRef = builder.prismaNode('Cluster', {
  nullable: true,
  description: 'A Proxmox VE cluster and its state at the last scan.',
  id: { field: 'id', description: 'Global ID, for use with `Query.node`.' },
  select: {},
  findUnique: (id) => ({ id }),
  fields: (t) => ({
    clusterId: t.exposeString('id', {
      description: 'Cluster ID, as defined in the clusters file.',
    }),
    name: t.exposeString('name', { description: 'Display name, as defined in the clusters file.' }),
    host: t.exposeString('host', { description: 'Configured address (`cluster_ip` in the REST API).' }),
    port: t.exposeInt('port', { description: 'Port of the Proxmox API.' }),
    removed: t.exposeBoolean('removed', {
      description:
        'Whether the cluster was scanned and then removed from the clusters file. Lists, counts and lookups omit its templates until the entry is back.',
    }),
    configured: t.exposeBoolean('configured', {
      description: 'Whether the cluster is still listed in the clusters file.',
    }),
    paused: t.exposeBoolean('paused', { description: 'Whether replication is paused.' }),
    pausedAt: t.expose('pausedAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When replication was paused. Null if not paused.',
    }),
    pausedBy: t.exposeString('pausedBy', {
      nullable: true,
      description:
        'Name of the caller who paused replication. Null if replication is not paused or the caller is unknown.',
    }),
    pveName: t.exposeString('pveName', {
      nullable: true,
      description: 'Cluster name reported by Proxmox. Null for a standalone node or before the first scan.',
    }),
    version: t.exposeString('version', { nullable: true, description: 'Version of Proxmox VE.' }),
    quorate: t.exposeBoolean('quorate', {
      nullable: true,
      description: 'Whether the cluster has quorum. Null before the first scan.',
    }),
    certificateExpiresAt: t.expose('certificateExpiresAt', {
      type: 'DateTime',
      nullable: true,
      description:
        'Expiry time of the TLS certificate that the cluster last presented. Null until a scan has connected to the cluster.',
    }),
    status: t.expose('status', { type: ClusterStatus, description: 'Cluster health at the last scan.' }),
    statusSince: t.expose('statusSince', {
      type: 'DateTime',
      nullable: true,
      description: 'When the status last changed. Null if unknown.',
    }),
    lastScanStartedAt: t.expose('lastScanStartedAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When the last scan started, regardless of its outcome.',
    }),
    lastScanAt: t.expose('lastScanAt', {
      type: 'DateTime',
      nullable: true,
      description: 'Completion time of the last scan that reached the cluster.',
    }),
    scanOverdue: t.boolean({
      description: 'Whether scans have stopped, so that the data may be out of date.',
      select: { id: true },
      resolve: ({ id }, _args, { loaders }) => loaders.scanOverdue.load(id),
    }),
    lastErrorAt: t.expose('lastErrorAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When a scan last failed.',
    }),
    lastErrorCode: t.exposeString('lastErrorCode', {
      nullable: true,
      description: 'Error code of the last failed scan.',
    }),
    lastErrorMessage: t.exposeString('lastErrorMessage', {
      nullable: true,
      description: 'Error message of the last failed scan.',
    }),
  }),
});

builder.prismaObjectFields('Cluster', (t) => ({
  leftoverGuests: t.prismaField({
    type: ['LeftoverGuest'],
    description:
      'Guests that are marked as created by Template Hub but are no longer tracked as a template or class VM.',
    resolve: (query, { id }, _args, { loaders }) =>
      loaders.leftoverList.load({ parent: { clusterId: id }, query: { ...query, orderBy: { vmid: 'asc' } } }),
  }),
  replicationPolicy: t.field({
    type: ReplicationPolicyRef,
    nullable: true,
    select: { id: true },
    description:
      'The effective replication policy. Null if the server is in offline mode or the cluster is no longer configured.',
    resolve: ({ id }, _args, { loaders }) => loaders.policy.load(id),
  }),
  nodes: t.prismaField({
    type: ['Node'],
    description: "The cluster's nodes, sorted by name.",
    resolve: (query, { id }, _args, { loaders }) =>
      loaders.nodeList.load({ parent: { clusterId: id }, query: { ...query, orderBy: { name: 'asc' } } }),
  }),
  storages: t.prismaField({
    type: ['Storage'],
    description: 'The storages of each node, sorted by node and name.',
    resolve: (query, { id }, _args, { loaders }) =>
      loaders.storageList.load({ parent: { clusterId: id }, query: { ...query, orderBy: storageOrder } }),
  }),
  templates: t.field({
    type: [TemplateRef],
    args: { first: t.arg.int({ description: 'Maximum number of templates. Defaults to all.' }) },
    complexity: { field: 1, multiplier: 50 },
    description:
      'The templates that exist in the cluster, sorted by VMID. To filter them or to read them in pages, use `Query.templates`.',
    resolve: ({ id }, args, context, info) =>
      context.loaders.templateList.load({
        parent: { clusterId: id },
        query: { ...planTemplateQuery(context, info), ...existingTemplates, take: readFirst(args) },
      }),
  }),
  templateCount: t.relationCount('templates', {
    where: existingTemplates.where,
    description:
      'Number of originals, replicas and class templates in the cluster. Templates that no longer exist in Proxmox are not counted.',
  }),
}));

builder.prismaNode('Node', {
  ...nodeOptions,
  select: { name: true, clusterId: true },
  name: 'ClusterNode',
  description: 'A node of a cluster.',
  fields: (t) => ({
    databaseId: t.exposeInt('id', { description: 'Database ID.' }),
    name: t.exposeString('name', { description: 'Name of the node.' }),
    state: t.expose('state', {
      type: NodeState,
      description: 'Availability of the node at the last scan.',
    }),
    version: t.exposeString('version', {
      nullable: true,
      description: 'Last reported Proxmox VE version.',
    }),
    cpus: t.exposeInt('cpus', { nullable: true, description: 'Number of CPUs.' }),
    memoryTotal: t.expose('memoryTotal', {
      type: 'BigInt',
      nullable: true,
      description: 'Total memory, in bytes.',
    }),
    memoryUsed: t.field({
      type: 'BigInt',
      nullable: true,
      description: 'Used memory, in bytes.',
      resolve: async (row, _args, context) => toBytes((await readMeasurement(row, context)).used),
    }),
    guests: t.exposeInt('guests', { nullable: true, description: 'Number of guests on the node.' }),
    lastSeenAt: t.field({
      type: 'DateTime',
      nullable: true,
      description: 'When a scan last reached the node.',
      resolve: async (row, _args, context) => toDate((await readMeasurement(row, context)).seenAt),
    }),
    lastErrorCode: t.exposeString('lastErrorCode', {
      nullable: true,
      description: "Code of the error that prevented the last scan from listing the node's guests, if any.",
    }),
    lastErrorMessage: t.exposeString('lastErrorMessage', {
      nullable: true,
      description: 'Message for `lastErrorCode`.',
    }),
    cluster: t.relation('cluster', {
      description: 'The cluster that contains the node.',
    }),
  }),
});

builder.prismaObjectField('Node', 'templates', (t) =>
  t.field({
    type: [TemplateRef],
    complexity: { field: 1, multiplier: 20 },
    description:
      'The templates on the node, sorted by VMID. Templates that no longer exist in Proxmox are excluded.',
    resolve: ({ clusterId, name: node }, _args, context, info) =>
      context.loaders.templateList.load({
        parent: { clusterId, node },
        query: { ...planTemplateQuery(context, info), ...existingTemplates },
      }),
  }),
);

builder.queryFields((t) => ({
  clusters: t.prismaField({
    type: ['Cluster'],
    args: {
      includeRemoved: t.arg.boolean({
        defaultValue: false,
        description: 'Whether to include clusters that were removed from the clusters file.',
      }),
    },
    description: 'Lists clusters, sorted by ID.',
    resolve: (query, _parent, { includeRemoved }, { prisma }) =>
      prisma.cluster.findMany({
        ...query,
        where: includeRemoved ? {} : { configured: true },
        orderBy: { id: 'asc' },
      }),
  }),
  cluster: t.prismaField({
    type: 'Cluster',
    nullable: true,
    args: {
      clusterId: t.arg.string({
        required: true,
        description: 'Cluster ID, as defined in the clusters file.',
      }),
    },
    description: 'Returns a cluster by ID, or null if not found.',
    resolve: (query, _parent, { clusterId }, { prisma }) =>
      prisma.cluster.findUnique({ ...query, where: { id: clusterId } }),
  }),
}));

builder.prismaObject('Storage', {
  name: 'ClusterStorage',
  description: 'A storage on one node. Shared storage is listed once per node.',
  select: {},
  fields: (t) => ({
    node: t.exposeString('node', { description: 'Name of the node.' }),
    name: t.exposeString('name', { description: 'Name of the storage.' }),
    type: t.exposeString('type', { description: 'Proxmox storage type, such as `lvmthin`.' }),
    shared: t.exposeBoolean('shared', { description: 'Whether the storage is shared between nodes.' }),
    active: t.exposeBoolean('active', {
      description: 'Whether the storage was active on the node at the last scan.',
    }),
    totalBytes: t.field({
      type: 'BigInt',
      nullable: true,
      select: { node: true, name: true, clusterId: true },
      description: 'Capacity in bytes. Null if Proxmox does not report it.',
      resolve: async (row, _args, context) => toBytes((await readMeasurement(row, context)).total),
    }),
    availableBytes: t.field({
      type: 'BigInt',
      nullable: true,
      select: { node: true, name: true, clusterId: true },
      description:
        'Free space in bytes. The value is an estimate for thin-provisioned storage. Null if Proxmox does not report free space.',
      resolve: async (row, _args, context) => toBytes((await readMeasurement(row, context)).available),
    }),
    holdsDisks: t.boolean({
      select: { content: true },
      description: 'Whether the storage accepts the disks of VMs or containers.',
      resolve: ({ content }) => holdsDisks(content.split(',')),
    }),
    reserveBytes: t.field({
      type: 'BigInt',
      nullable: true,
      select: { node: true, name: true, clusterId: true },
      description: 'Bytes that copies must leave free. Null if the capacity or the policy is unknown.',
      resolve: async (row, _args, context) => {
        const policy = (await context.loaders.policy.load(row.clusterId))?.policy;
        const { total } = await readMeasurement(row, context);
        return policy && total ? toBytes(getReserveBytes(total, policy.reservePercent)) : null;
      },
    }),
    templateBytes: t.field({
      type: 'BigInt',
      nullable: true,
      select: { node: true, name: true, clusterId: true, shared: true },
      description:
        'Provisioned size of the templates on the storage, in bytes. Thin-provisioned disks may occupy less. Null if one of the templates also uses another storage.',
      resolve: async (row, _args, { loaders }) =>
        sumTemplateBytes(await loaders.templateSizes.load(row.clusterId), row),
    }),
    lastSeenAt: t.field({
      type: 'DateTime',
      nullable: true,
      select: { node: true, name: true, clusterId: true },
      description:
        'Time of the most recent scan that found the storage. Null if no scan has found the storage.',
      resolve: async (row, _args, context) => toDate((await readMeasurement(row, context)).seenAt),
    }),
  }),
});

builder.prismaObject('LeftoverGuest', {
  description:
    'A guest that Template Hub created but no longer tracks as a template or class VM. The guest is listed until Proxmox reports that the VMID is free.',
  // `ClusterLink.leftovers` groups the rows by cluster.
  select: { clusterId: true },
  fields: (t) => ({
    vmid: t.exposeInt('vmid', { description: 'Proxmox VMID.' }),
    name: t.exposeString('name', { description: 'Name in Proxmox.' }),
    node: t.exposeString('node', { description: 'Node that hosts the guest.' }),
    kind: t.expose('kind', { type: GuestKind, description: 'Whether the guest is a VM or a container.' }),
    role: t.expose('role', {
      type: LeftoverGuestRole,
      description: 'Purpose for which the guest was created.',
    }),
    state: t.expose('state', { type: LeftoverGuestState, description: 'Cleanup state of the guest.' }),
    number: t.exposeInt('number', {
      nullable: true,
      description: 'Student number, if the guest was a student VM.',
    }),
    classId: t.exposeInt('classId', {
      nullable: true,
      description: 'Database ID of the class that the guest was created for.',
    }),
    reasonCode: t.exposeString('reasonCode', {
      nullable: true,
      description: 'Code of the condition that prevents removal, such as PROTECTED.',
    }),
    reason: t.exposeString('reason', {
      nullable: true,
      description:
        'Explains why the guest has not been removed and how to unblock the removal. Null while removal is in progress.',
    }),
    since: t.expose('since', {
      type: 'DateTime',
      description:
        'When Template Hub first recorded that the guest is no longer tracked as a template or class VM.',
    }),
    lastCheckedAt: t.expose('lastCheckedAt', {
      type: 'DateTime',
      description: 'When Template Hub last checked the state of the guest in Proxmox.',
    }),
  }),
});
