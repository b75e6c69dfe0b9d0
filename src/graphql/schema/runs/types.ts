import { all } from '../../../store/sql/sql.ts';
import { parseRowId } from '../../ids.ts';
import { describeField, describeRoot, exposesColumn } from '../../sql/descriptors.ts';
import { belongsTo, crossClusterField, defineLookupById, related } from '../../sql/fields.ts';
import { pageComplexity, totalCountField, type PageArguments, type PagedList } from '../../sql/pagination.ts';
import { resolveOne, resolvePage } from '../../sql/resolvers.ts';
import { equalColumns, numberKeys } from '../../sql/rows.ts';
import { builder } from '../builder.ts';
import { GuestKind, RunKind, RunOutcome, RunStatus, RunTrigger, StepKind, StepPhase } from '../enums.ts';

export const ReplicationRunRef = builder.prismaNode('ReplicationRun', {
  extensions: { model: 'ReplicationRun' },
  nullable: true,
  description: 'One pass of replication, or of an operation on a class, over a cluster.',
  id: { field: 'id', description: 'Global id, for `node` and `replicationRun`.' },
  select: {},
  findUnique: (id) => ({ id: parseRowId(id) }),
  fields: (t) => ({
    databaseId: t.exposeInt('id', { extensions: exposesColumn('id'), description: 'Number of the run.' }),
    kind: t.expose('kind', { type: RunKind, description: 'What it is for.' }),
    trigger: t.expose('trigger', { type: RunTrigger, description: 'What started it.' }),
    status: t.expose('status', { type: RunStatus, description: 'How far it is.' }),
    outcome: t.expose('outcome', {
      type: RunOutcome,
      nullable: true,
      description: 'How it ended; null until then.',
    }),
    clusterId: t.exposeString('clusterId', { description: 'Id of its cluster in the clusters file.' }),
    stepsTotal: t.exposeInt('stepsTotal', { description: 'Steps that it has.' }),
    stepsDone: t.exposeInt('stepsDone', { description: 'Steps that are done.' }),
    stepsFailed: t.exposeInt('stepsFailed', { description: 'Steps that failed for good.' }),
    errorCode: t.exposeString('errorCode', {
      nullable: true,
      description: 'Why it failed, as a word for programs.',
    }),
    errorMessage: t.exposeString('errorMessage', { nullable: true, description: 'Why it failed, in words.' }),
    cancelRequestedAt: t.expose('cancelRequestedAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When somebody asked to cancel it.',
    }),
    createdAt: t.expose('createdAt', { type: 'DateTime', description: 'When it was asked for.' }),
    startedAt: t.expose('startedAt', { type: 'DateTime', nullable: true, description: 'When it began.' }),
    finishedAt: t.expose('finishedAt', { type: 'DateTime', nullable: true, description: 'When it ended.' }),
    cluster: t.relation('cluster', { ...belongsTo('cluster'), description: 'Where it works.' }),
    class: t.relation('class', {
      ...belongsTo('class'),
      nullable: true,
      description: 'The class it works for.',
    }),
    steps: t.relation('steps', {
      ...related('steps', { orderBy: { id: 'asc' } }),
      description: 'What it does, one guest each.',
    }),
  }),
});

interface RunArguments extends PageArguments {
  readonly clusterId?: string | null;
  readonly status?: typeof RunStatus.$inferType | null;
  readonly kind?: typeof RunKind.$inferType | null;
}

const runById = defineLookupById('ReplicationRun', 'run');

/** The runs, the newest first. */
const runList: PagedList<RunArguments, Pick<RunArguments, 'clusterId' | 'status' | 'kind'>> = {
  model: 'ReplicationRun',
  orders: () => [{ column: 'id', direction: 'desc' }],
  read: ({ clusterId, status, kind }) => ({ clusterId, status, kind }),
  where: (values, row) => all(equalColumns(values, row)),
};

builder.queryFields((t) => ({
  replicationRun: t.prismaField({
    type: 'ReplicationRun',
    nullable: true,
    args: {
      id: t.arg.id({ description: 'Global id of the run, or its number.' }),
      databaseId: t.arg.int({ description: 'Number of the run, when there is no id.' }),
    },
    extensions: describeRoot(runById),
    description: 'One run, by its id or its number; null when there is none.',
    resolve: (query, _parent, args, { prisma, store }) =>
      resolveOne(runById, { args, store, keys: numberKeys }, (rows) =>
        prisma.replicationRun.findMany({ ...query, ...rows }),
      ),
  }),
  replicationRuns: t.connection(
    {
      type: ReplicationRunRef,
      complexity: pageComplexity,
      args: {
        clusterId: t.arg.string({ description: 'Only those of the cluster with this id.' }),
        status: t.arg({ type: RunStatus, description: 'Only those that are this far.' }),
        kind: t.arg({ type: RunKind, description: 'Only those for this purpose.' }),
      },
      extensions: describeRoot({ kind: 'page', list: runList }),
      description: 'The runs, the newest first.',
      resolve: (_parent, args, context, info) =>
        resolvePage(runList, { args, context, info }, (rows) => context.prisma.replicationRun.findMany(rows)),
    },
    {
      name: 'ReplicationRunConnection',
      description: 'A page of runs.',
      fields: (c) => ({ totalCount: c.int(totalCountField) }),
    },
    { name: 'ReplicationRunEdge', description: 'One row of a page of runs.' },
  ),
}));

builder.prismaNode('ReplicationStep', {
  extensions: { model: 'ReplicationStep' },
  nullable: true,
  description: 'One guest to be made or removed by a run.',
  id: { field: 'id', description: 'Global id, for `node`.' },
  select: {},
  findUnique: (id) => ({ id: parseRowId(id) }),
  fields: (t) => ({
    databaseId: t.exposeInt('id', { extensions: exposesColumn('id'), description: 'Number of the step.' }),
    kind: t.expose('kind', { type: StepKind, description: 'What it makes or removes.' }),
    guestKind: t.expose('guestKind', { type: GuestKind, description: 'Virtual machine or container.' }),
    phase: t.expose('phase', { type: StepPhase, description: 'Where it is.' }),
    name: t.exposeString('name', { description: 'Name of the guest.' }),
    vmid: t.exposeInt('vmid', {
      nullable: true,
      description: 'VMID of the guest; null until it is claimed.',
    }),
    sourceVmid: t.int({
      nullable: true,
      description:
        'VMID of the original (or class base) it is made from; null until that is made, and for machines to be removed.',
      select: { sourceVmid: true },
      extensions: describeField({ kind: 'column', column: 'sourceVmid', none: 0 }),
      resolve: ({ sourceVmid }) => (sourceVmid === 0 ? null : sourceVmid),
    }),
    sourceNode: t.exposeString('sourceNode', { nullable: true, description: 'Node of that original.' }),
    copyVmid: t.exposeInt('copyVmid', {
      nullable: true,
      description: 'VMID of the guest whose bytes are copied.',
    }),
    copyNode: t.exposeString('copyNode', {
      nullable: true,
      description: 'Node of the guest whose bytes are copied.',
    }),
    targetNode: t.exposeString('targetNode', { description: 'Node where the guest will be.' }),
    remoteClusterId: t.string({
      ...crossClusterField('ReplicationStep', 'remoteClusterId'),
      description:
        'Of a copy for another cluster: the id of that one. `targetNode` is where its clone is made.',
    }),
    remoteNode: t.string({
      ...crossClusterField('ReplicationStep', 'remoteNode'),
      description: 'The node there.',
    }),
    remoteVmid: t.int({
      ...crossClusterField('ReplicationStep', 'remoteVmid'),
      description: 'The VMID there.',
    }),
    remoteUpid: t.string({
      ...crossClusterField('ReplicationStep', 'remoteUpid'),
      description: 'The Proxmox task there that receives it.',
    }),
    targetStorage: t.exposeString('targetStorage', {
      nullable: true,
      description: 'Storage of its disks; null where they keep the storages of the source.',
    }),
    way: t.exposeString('way', {
      description: 'How it is made, for example SHARED_TARGET or LOCAL_MIGRATE.',
    }),
    upid: t.exposeString('upid', { nullable: true, description: 'The Proxmox task that is under way.' }),
    attempts: t.exposeInt('attempts', { description: 'How often it was tried.' }),
    notBefore: t.expose('notBefore', {
      type: 'DateTime',
      nullable: true,
      description: 'Not tried again before.',
    }),
    errorCode: t.exposeString('errorCode', {
      nullable: true,
      description: 'Why it failed last, as a word for programs.',
    }),
    errorMessage: t.exposeString('errorMessage', {
      nullable: true,
      description: 'Why it failed last, in one sentence.',
    }),
    errorDetail: t.string({
      ...crossClusterField('ReplicationStep', 'errorDetail'),
      description:
        'All that was said about that failure: the task and the end of its log, as Proxmox wrote it.',
    }),
    createdAt: t.expose('createdAt', { type: 'DateTime', description: 'When it was planned.' }),
    startedAt: t.expose('startedAt', { type: 'DateTime', nullable: true, description: 'When it began.' }),
    finishedAt: t.expose('finishedAt', { type: 'DateTime', nullable: true, description: 'When it ended.' }),
    run: t.relation('run', { ...belongsTo('run'), description: 'The run it belongs to.' }),
  }),
});
