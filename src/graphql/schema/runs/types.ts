import type { Prisma } from '../../../../prisma/types.ts';
import { readRetryCaution } from '../../../features/status/index.ts';
import { readRemoveOptions } from '../../../guests/index.ts';
import { readMovedSteps } from '../../../jobs/index.ts';
import { parseId, parseRowId } from '../../ids.ts';
import { newestFirst, pageComplexity, readFirst, resolvePage } from '../../reads/pagination.ts';
import { builder } from '../builder.ts';
import { GuestKind, RunKind, RunOutcome, RunStatus, RunTrigger, StepKind, StepPhase } from '../enums.ts';
import { crossClusterField, nodeOptions } from '../fields.ts';
import { RemovalCause } from '../replication/plan.ts';

export const ReplicationRunRef = builder.prismaNode('ReplicationRun', {
  nullable: true,
  description:
    'A background job on one cluster that replicates or builds templates, or creates or removes the guests of a class.',
  id: {
    field: 'id',
    description:
      'Global ID of the run. Pass this ID to the `node` or `replicationRun` field to look up the run.',
  },
  select: { id: true, movedSteps: true },
  findUnique: (id) => ({ id: parseRowId(id) }),
  fields: (t) => ({
    databaseId: t.exposeInt('id', {
      description: 'Database ID of the run.',
    }),
    kind: t.expose('kind', { type: RunKind, description: 'The operation that the run performs.' }),
    trigger: t.expose('trigger', { type: RunTrigger, description: 'The event that started the run.' }),
    status: t.expose('status', { type: RunStatus, description: 'Execution status of the run.' }),
    outcome: t.expose('outcome', {
      type: RunOutcome,
      nullable: true,
      description: 'Result of the run. Null until it finishes.',
    }),
    clusterId: t.exposeString('clusterId', { description: 'Cluster ID, as defined in the clusters file.' }),
    family: t.exposeString('family', {
      nullable: true,
      description: 'Name of the family whose source the run checks. Null for other runs.',
    }),
    stepsTotal: t.exposeInt('stepsTotal', { description: 'Total number of steps in the run.' }),
    stepsDone: t.exposeInt('stepsDone', { description: 'Number of completed steps.' }),
    stepsFailed: t.exposeInt('stepsFailed', { description: 'Number of permanently failed steps.' }),
    errorCode: t.exposeString('errorCode', {
      nullable: true,
      description: 'Error code, if the run failed or required copies were blocked.',
    }),
    errorMessage: t.exposeString('errorMessage', {
      nullable: true,
      description: 'Explanation of `errorCode`.',
    }),
    cancelRequestedAt: t.expose('cancelRequestedAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When cancellation of the run was requested.',
    }),
    retryRunId: t.exposeInt('retryRunId', {
      nullable: true,
      description:
        'Database ID of the run that `retryReplicationRun` started for this run. Null if there is none.',
    }),
    createdAt: t.expose('createdAt', { type: 'DateTime', description: 'When the run was requested.' }),
    startedAt: t.expose('startedAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When execution started.',
    }),
    finishedAt: t.expose('finishedAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When execution finished.',
    }),
    cluster: t.relation('cluster', {
      description: 'The cluster that the run operates on.',
    }),
    class: t.relation('class', {
      nullable: true,
      description: 'The class that the run operates on, if any.',
    }),
    steps: t.prismaField({
      type: ['ReplicationStep'],
      args: { first: t.arg.int({ description: 'Maximum number of steps. Defaults to all.' }) },
      description:
        "The run's steps, one per guest. A step that a later run has taken over is shown as it ended in this one.",
      resolve: async (query, run, args, { loaders }) => {
        const take = readFirst(args);
        const own = await loaders.stepList.load({
          parent: { runId: run.id },
          query: { ...query, orderBy: { id: 'asc' }, take },
        });
        const moved = await Promise.all(
          readMovedSteps(run).map(async (ending) => {
            const step = await loaders.steps.load({ id: ending.id, query });
            return step ? { ...step, ...ending, waitingFor: null, bytesPerSecond: null } : [];
          }),
        );
        return [...own, ...moved.flat()].sort((a, b) => a.id - b.id).slice(0, take);
      },
    }),
  }),
});

builder.prismaObjectField('ReplicationRun', 'retryCaution', (t) =>
  t.string({
    nullable: true,
    description: 'Set if the run is a removal whose retry would delete the last copies of an image.',
    select: { kind: true },
    resolve: ({ id, kind }, _args, { prisma }) => (kind === 'REMOVAL' ? readRetryCaution(prisma, id) : null),
  }),
);

/** The status keeps the negation true for an active run, whose outcome is NULL. */
const idleRun = {
  status: 'FINISHED',
  outcome: 'SUCCEEDED',
  stepsTotal: 0,
  trigger: { notIn: ['MUTATION', 'COMMAND'] },
} satisfies Prisma.ReplicationRunWhereInput;

builder.queryFields((t) => ({
  replicationRun: t.prismaField({
    type: 'ReplicationRun',
    nullable: true,
    args: { id: t.arg.id({ required: true, description: 'Global ID or database ID of the run.' }) },
    description: 'Returns a run by ID, or null if not found.',
    resolve: (query, _parent, args, { prisma }) =>
      prisma.replicationRun.findUnique({
        ...query,
        where: { id: parseId('ReplicationRun', args.id) },
      }),
  }),
  replicationRuns: t.connection(
    {
      type: ReplicationRunRef,
      complexity: pageComplexity,
      args: {
        clusterId: t.arg.string({ description: 'Filter by cluster ID.' }),
        status: t.arg({ type: RunStatus, description: 'Filter by status.' }),
        kind: t.arg({ type: RunKind, description: 'Filter by kind.' }),
        includeIdle: t.arg.boolean({
          defaultValue: true,
          description: 'Whether to include idle runs: automatic runs that succeeded without any steps.',
        }),
      },
      description: 'Lists runs, newest first.',
      resolve: (_parent, args, context, info) => {
        const where = {
          clusterId: args.clusterId ?? undefined,
          status: args.status ?? undefined,
          kind: args.kind ?? undefined,
          ...(args.includeIdle === false && { NOT: idleRun }),
        };
        return resolvePage({ model: 'ReplicationRun', where, orders: newestFirst }, { args, context, info });
      },
    },
    { name: 'ReplicationRunConnection', description: 'A page of runs.' },
    { name: 'ReplicationRunEdge', description: 'A run and its cursor.' },
  ),
}));

export const ReplicationStepRef = builder.prismaNode('ReplicationStep', {
  ...nodeOptions,
  description: 'The part of a run that creates or removes one guest.',
  fields: (t) => ({
    databaseId: t.exposeInt('id', {
      description: 'Database ID of the step.',
    }),
    kind: t.expose('kind', { type: StepKind, description: 'The operation that the step performs.' }),
    guestKind: t.expose('guestKind', {
      type: GuestKind,
      description: 'Whether the guest is a VM or a container.',
    }),
    phase: t.expose('phase', { type: StepPhase, description: 'Current phase of the step.' }),
    name: t.string({
      description: 'Name of the guest, or the alias that has since replaced it in Proxmox.',
      resolve: (step, _args, { loaders }) => loaders.proxmoxName.load(step),
    }),
    vmid: t.exposeInt('vmid', {
      nullable: true,
      description:
        'VMID of the guest that the step creates or removes. Null until a VMID has been allocated.',
    }),
    sourceVmid: t.int({
      nullable: true,
      description:
        'VMID of the original or class base template that the guest is created from. Null if that template does not exist yet or if the step removes a VM.',
      resolve: ({ sourceVmid }) => (sourceVmid === 0 ? null : sourceVmid),
    }),
    sourceNode: t.exposeString('sourceNode', {
      nullable: true,
      description:
        'Node that hosts the template named by `sourceVmid`. The step may clone a replica on another node instead: see `cloneSourceNode`.',
    }),
    cloneSourceVmid: t.exposeInt('cloneSourceVmid', {
      nullable: true,
      description: 'VMID of the guest used as the clone source.',
    }),
    cloneSourceNode: t.exposeString('cloneSourceNode', {
      nullable: true,
      description: 'Node of the guest used as the clone source.',
    }),
    targetNode: t.exposeString('targetNode', { description: 'Target node.' }),
    targetStorage: t.exposeString('targetStorage', {
      nullable: true,
      description:
        'Storage on which the disks of the new guest are created. Null if the disks use the same storages as the source guest.',
    }),
    method: t.exposeString('method', {
      description:
        'Method used to copy the guest to the target node, such as SHARED_TARGET or LOCAL_MIGRATE.',
    }),
    upid: t.exposeString('upid', {
      nullable: true,
      description: 'ID (UPID) of the Proxmox task that is currently running for this step.',
    }),
    createdAt: t.expose('createdAt', { type: 'DateTime', description: 'When the step was planned.' }),
    startedAt: t.expose('startedAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When execution started.',
    }),
    finishedAt: t.expose('finishedAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When execution finished.',
    }),
    run: t.relation('run', { description: 'The last run that has worked on the step.' }),
  }),
});

// Failures and retries.
builder.prismaObjectFields('ReplicationStep', (t) => ({
  attempts: t.exposeInt('attempts', {
    description:
      'Number of failed attempts at the current phase that led to a retry. 0 during the first attempt.',
  }),
  notBefore: t.expose('notBefore', {
    type: 'DateTime',
    nullable: true,
    description: 'Earliest time at which the step will be retried.',
  }),
  errorCode: t.exposeString('errorCode', {
    nullable: true,
    description: 'Error code of the last failure.',
  }),
  errorMessage: t.exposeString('errorMessage', {
    nullable: true,
    description: 'Summary of the last failure.',
  }),
  errorDetail: t.string({
    ...crossClusterField('ReplicationStep', 'errorDetail'),
    description:
      'Details of the last failure, including the Proxmox task and the last lines of the task log.',
  }),
}));

builder.prismaObjectField('ReplicationRun', 'title', (t) =>
  t.string({
    nullable: true,
    select: { id: true, kind: true },
    description:
      'What a replication or removal run does, such as `windows-11 to 7 nodes`. Null for other runs and for those without steps.',
    resolve: ({ id, kind }, _args, { loaders }) =>
      kind === 'REPLICATION' || kind === 'REMOVAL' ? loaders.runTitle.load(id) : null,
  }),
);

builder.prismaObjectField('ReplicationStep', 'removalCause', (t) =>
  t.field({
    type: RemovalCause,
    nullable: true,
    description: 'Reason why the step removes a template. Null for other steps.',
    resolve: (step) => (step.kind === 'REMOVE' ? (readRemoveOptions(step).cause ?? null) : null),
  }),
);

builder.prismaObjectField('ReplicationStep', 'removalDetail', (t) =>
  t.string({
    nullable: true,
    description:
      'If the step removes a replica because of its permissions, the accounts concerned. Otherwise null.',
    resolve: (step) => (step.kind === 'REMOVE' ? (readRemoveOptions(step).detail ?? null) : null),
  }),
);

// Fields of transfers between clusters.
builder.prismaObjectFields('ReplicationStep', (t) => ({
  remoteClusterId: t.string({
    ...crossClusterField('ReplicationStep', 'remoteClusterId'),
    description:
      'ID of the target cluster, if the step transfers a template to another cluster. For such a step, `targetNode` is the node in the source cluster that hosts the temporary clone to be transferred.',
  }),
  remoteNode: t.string({
    ...crossClusterField('ReplicationStep', 'remoteNode'),
    description: 'Destination node of a cross-cluster transfer.',
  }),
  remoteVmid: t.int({
    ...crossClusterField('ReplicationStep', 'remoteVmid'),
    description: 'VMID of the copy that a cross-cluster transfer creates in the target cluster.',
  }),
  remoteUpid: t.string({
    ...crossClusterField('ReplicationStep', 'remoteUpid'),
    description: 'UPID of the Proxmox task that receives a cross-cluster transfer.',
  }),
}));
