import type { Prisma } from '../../../../prisma/generated/sqlite/client.ts';
import { findMeasurement, parseMeasurement, type Measurement } from '../../../inventory/measurements.ts';
import type { RowRef } from '../../../store/sql/row-ref.ts';
import { raw, sql, type Sql, type SqlValue } from '../../../store/sql/sql.ts';
import { parseRowId } from '../../ids.ts';
import { describeField, describeRoot, exposesColumn, type RowsRead } from '../../sql/descriptors.ts';
import { belongsTo, related } from '../../sql/fields.ts';
import { resolveList, resolveOne } from '../../sql/resolvers.ts';
import { stringKeys } from '../../sql/rows.ts';
import { alsoReads } from '../../sql/table-dependencies.ts';
import { builder } from '../builder.ts';
import { ClusterStatus, GuestKind, LeftoverGuestRole, LeftoverGuestState, NodeState } from '../enums.ts';
import { ReplicationPolicyRef } from '../replication/policy.ts';

/** A row of a node or a storage, with the measures of its cluster. */
interface MeasuredRow {
  readonly name: string;
  readonly node?: string;
  readonly cluster: { readonly measures: unknown };
}

/** What is selected of a row besides its own names. */
const selectMeasurements = { cluster: { select: { measures: true } } } as const;

/** Describes a field that shows what scans measured of a node or a storage: the row of its cluster has it. */
function measurementField<Value>(show: (measure: Measurement) => Value) {
  return {
    resolve: ({ cluster, ...row }: MeasuredRow) => show(findMeasurement(cluster.measures, row)),
    extensions: {
      ...alsoReads('Cluster'),
      ...describeField({
        kind: 'subquery',
        write: writeMeasure,
        finish: (found) => show(parseMeasurement(found)),
      }),
    },
  };
}

/** Bytes as the API has them. */
function toBytes(bytes: number | null | undefined): bigint | null {
  return bytes === null || bytes === undefined ? null : BigInt(Math.round(bytes));
}

/** A time of a measure. */
function toTime(text: string | null | undefined): Date | null {
  return text === null || text === undefined ? null : new Date(text);
}

function writeMeasure(row: RowRef): Sql {
  const { other, condition } = row.follow('cluster');
  const name = row.table.columns.has('node')
    ? sql`${row.column('node')} || '/' || ${row.column('name')}`
    : row.column('name');
  const each = raw(row.target.provider === 'sqlite' ? 'json_each' : 'jsonb_each');
  return sql`coalesce((SELECT CAST(measure.value AS TEXT) FROM ${other.from}, ${each}(${other.column('measures')}) AS measure
    WHERE ${condition} AND measure.key = ${name}), 'null')`;
}

const storageOrder: Prisma.StorageOrderByWithRelationInput[] = [{ node: 'asc' }, { name: 'asc' }];

/** What templates of a cluster are that are there. */
const presentTemplates = { state: { not: 'MISSING' } } as const;

export const ClusterRef = builder.prismaNode('Cluster', {
  extensions: { model: 'Cluster' },
  nullable: true,
  description: 'A Proxmox VE cluster of the clusters file, and what the last scan saw of it.',
  id: { field: 'id', description: 'Global id, for `node`.' },
  select: {},
  findUnique: (id) => ({ id }),
  fields: (t) => ({
    clusterId: t.exposeID('id', { extensions: exposesColumn('id'), description: 'Id of the clusters file.' }),
    name: t.exposeString('name', { description: 'Name of the clusters file.' }),
    host: t.exposeString('host', { description: 'Address as configured; what REST calls `cluster_ip`.' }),
    port: t.exposeInt('port', { description: 'Port of the Proxmox API.' }),
    configured: t.exposeBoolean('configured', {
      description: 'False once the clusters file no longer names it.',
    }),
    paused: t.exposeBoolean('paused', { description: 'True while its replication is held.' }),
    pausedAt: t.expose('pausedAt', {
      type: 'DateTime',
      nullable: true,
      description: 'Since when it is held; null when it is not.',
    }),
    pausedBy: t.exposeString('pausedBy', {
      nullable: true,
      description: 'Who holds it; null when nobody does, and where that is not known.',
    }),
    pveName: t.exposeString('pveName', {
      nullable: true,
      description: "The cluster's own name; null on a stand-alone node and before the first scan.",
    }),
    version: t.exposeString('version', { nullable: true, description: 'Version of Proxmox VE.' }),
    quorate: t.exposeBoolean('quorate', {
      nullable: true,
      description: 'Whether it has a quorum; null before a scan.',
    }),
    certificateExpiresAt: t.expose('certificateExpiresAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When the certificate expires that it showed last; null before a scan reached it.',
    }),
    status: t.expose('status', { type: ClusterStatus, description: 'What came of its last scan.' }),
    statusSince: t.expose('statusSince', {
      type: 'DateTime',
      nullable: true,
      description: 'Since when its status is what it is; null where that is not known.',
    }),
    lastScanStartedAt: t.expose('lastScanStartedAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When the last scan began, whatever came of it.',
    }),
    lastScanAt: t.expose('lastScanAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When the last scan that reached it ended.',
    }),
    lastErrorAt: t.expose('lastErrorAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When a scan last failed.',
    }),
    lastErrorCode: t.exposeString('lastErrorCode', {
      nullable: true,
      description: 'Why, as a word for programs.',
    }),
    lastErrorMessage: t.exposeString('lastErrorMessage', { nullable: true, description: 'Why, in words.' }),
  }),
});

builder.prismaObjectFields('Cluster', (t) => ({
  looseGuests: t.relation('looseGuests', {
    ...related('looseGuests', { orderBy: { vmid: 'asc' } }),
    description: 'Guests with our marker that nothing stands for any more.',
  }),
  replicationPolicy: t.field({
    type: ReplicationPolicyRef,
    nullable: true,
    extensions: alsoReads('ReplicationPolicy'),
    select: { id: true },
    description:
      'How its templates are replicated; null on a server that runs offline, and once the clusters file no longer names it.',
    resolve: ({ id }, _args, { loaders }) => loaders.policy.load(id),
  }),
  nodes: t.relation('nodes', {
    ...related('nodes', { orderBy: { name: 'asc' } }),
    description: 'Its nodes by name.',
  }),
  storages: t.relation('storages', {
    ...related('storages', { orderBy: storageOrder }),
    description: 'Its storages as each node sees them, by node and name.',
  }),
  templateCount: t.relationCount('templates', {
    where: presentTemplates,
    extensions: {
      ...alsoReads('Template'),
      ...describeField({ kind: 'count', relation: 'templates', where: presentTemplates }),
    },
    description: 'How many templates are there: originals, replicas and class templates.',
  }),
}));

builder.prismaNode('Node', {
  extensions: { model: 'Node' },
  nullable: true,
  name: 'ClusterNode',
  description: 'A node of a cluster.',
  id: { field: 'id', description: 'Global id, for `node`.' },
  select: {},
  findUnique: (id) => ({ id: parseRowId(id) }),
  fields: (t) => ({
    databaseId: t.exposeInt('id', { extensions: exposesColumn('id'), description: 'Number of the row.' }),
    name: t.exposeString('name', { description: 'Name in its cluster.' }),
    state: t.expose('state', {
      type: NodeState,
      description: 'Whether it answers, as far as its cluster was reached.',
    }),
    version: t.exposeString('version', {
      nullable: true,
      description: 'Version of Proxmox VE on it, as last asked.',
    }),
    cpus: t.exposeInt('cpus', { nullable: true, description: 'Processors.' }),
    memoryTotal: t.expose('memoryTotal', { type: 'BigInt', nullable: true, description: 'Memory, bytes.' }),
    memoryUsed: t.field({
      type: 'BigInt',
      nullable: true,
      select: { name: true, ...selectMeasurements },
      ...measurementField(({ used }) => toBytes(used)),
      description: 'Memory in use, bytes.',
    }),
    guests: t.exposeInt('guests', { nullable: true, description: 'Guests of any kind on it.' }),
    lastSeenAt: t.field({
      type: 'DateTime',
      nullable: true,
      select: { name: true, ...selectMeasurements },
      ...measurementField(({ seenAt }) => toTime(seenAt)),
      description: 'When it last answered a scan.',
    }),
    lastErrorCode: t.exposeString('lastErrorCode', {
      nullable: true,
      description: 'Why its guests could not be listed in the last scan, as a word for programs.',
    }),
    lastErrorMessage: t.exposeString('lastErrorMessage', { nullable: true, description: 'Why, in words.' }),
    cluster: t.relation('cluster', { ...belongsTo('cluster'), description: 'Its cluster.' }),
  }),
});

interface ClustersArguments {
  readonly includeRemoved?: boolean | null;
}

/** The clusters by id. */
const clusters: RowsRead<ClustersArguments, { includeRemoved: boolean }> = {
  kind: 'list',
  list: {
    model: 'Cluster',
    orders: [{ column: 'id', direction: 'asc' }],
    where: ({ includeRemoved }, row) =>
      includeRemoved ? sql`TRUE` : sql`${row.column('configured')} = TRUE`,
  },
  read: ({ includeRemoved }) => ({ includeRemoved: includeRemoved ?? false }),
};

/** One cluster. */
const clusterById: RowsRead<{ readonly clusterId: string }, { id: SqlValue }> = {
  kind: 'one',
  list: {
    model: 'Cluster',
    orders: [{ column: 'id', direction: 'asc' }],
    where: ({ id }, row) => sql`${row.column('id')} = ${id}`,
    limit: 1,
  },
  read: ({ clusterId }) => ({ id: clusterId }),
};

builder.queryFields((t) => ({
  clusters: t.prismaField({
    type: ['Cluster'],
    args: {
      includeRemoved: t.arg.boolean({
        defaultValue: false,
        description: 'Also those that the clusters file no longer names.',
      }),
    },
    extensions: describeRoot(clusters),
    description: 'The clusters by id.',
    resolve: (query, _parent, args, { prisma, store }) =>
      resolveList(clusters, { args, store, keys: stringKeys }, (rows) =>
        prisma.cluster.findMany({ ...query, ...rows }),
      ),
  }),
  cluster: t.prismaField({
    type: 'Cluster',
    nullable: true,
    args: { clusterId: t.arg.string({ required: true, description: 'Id of the clusters file.' }) },
    extensions: describeRoot(clusterById),
    description: 'One cluster; null when there is none with that id.',
    resolve: (query, _parent, args, { prisma, store }) =>
      resolveOne(clusterById, { args, store, keys: stringKeys }, (rows) =>
        prisma.cluster.findMany({ ...query, ...rows }),
      ),
  }),
}));

builder.prismaObject('Storage', {
  extensions: { model: 'Storage' },
  name: 'ClusterStorage',
  description: 'A storage as one node sees it. One that several nodes share is there once for each of them.',
  select: {},
  fields: (t) => ({
    node: t.exposeString('node', { description: 'Name of the node.' }),
    name: t.exposeString('name', { description: 'Name of the storage.' }),
    type: t.exposeString('type', { description: "Proxmox's word for what it is, for example lvmthin." }),
    shared: t.exposeBoolean('shared', { description: 'Whether it is the same on every node that has it.' }),
    active: t.exposeBoolean('active', {
      description: 'Whether the node reached it when the last scan asked.',
    }),
    totalBytes: t.field({
      type: 'BigInt',
      nullable: true,
      select: { node: true, name: true, ...selectMeasurements },
      ...measurementField(({ total }) => toBytes(total)),
      description: 'Its size; null where Proxmox does not tell.',
    }),
    availableBytes: t.field({
      type: 'BigInt',
      nullable: true,
      select: { node: true, name: true, ...selectMeasurements },
      ...measurementField(({ available }) => toBytes(available)),
      description: 'What is free, an estimate on thin storages; null where Proxmox does not tell.',
    }),
    lastSeenAt: t.field({
      type: 'DateTime',
      nullable: true,
      select: { node: true, name: true, ...selectMeasurements },
      ...measurementField(({ seenAt }) => toTime(seenAt)),
      description: 'When a scan last saw it; null when none did.',
    }),
  }),
});

builder.prismaObject('LooseGuest', {
  extensions: { model: 'LooseGuest' },
  description:
    'A guest that Template Hub made and that nothing stands for any more. It is listed until Proxmox calls its VMID free.',
  select: {},
  fields: (t) => ({
    vmid: t.exposeInt('vmid', { description: 'Its VMID.' }),
    name: t.exposeString('name', { description: 'Name in Proxmox.' }),
    node: t.exposeString('node', { description: 'The node it is on.' }),
    kind: t.expose('kind', { type: GuestKind, description: 'Virtual machine or container.' }),
    role: t.expose('role', { type: LeftoverGuestRole, description: 'What it was made for.' }),
    state: t.expose('state', { type: LeftoverGuestState, description: 'What becomes of it.' }),
    number: t.exposeInt('number', {
      nullable: true,
      description: 'Number of the student whose machine it was.',
    }),
    classId: t.exposeInt('classId', {
      nullable: true,
      description: 'Number of the class that it was made for.',
    }),
    reasonCode: t.exposeString('reasonCode', {
      nullable: true,
      description: 'Why it is still there, as a word for programs, for example PROTECTED.',
    }),
    reason: t.exposeString('reason', {
      nullable: true,
      description: 'Why it is still there and what to do, in words; null while its removal is under way.',
    }),
    since: t.expose('since', { type: 'DateTime', description: 'Since when it is listed here.' }),
    lookedAt: t.expose('lookedAt', { type: 'DateTime', description: 'When it was last looked at.' }),
  }),
});
