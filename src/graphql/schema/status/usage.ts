import {
  readRunHistory,
  readStorageUsage,
  type RunTotals,
  type StorageUsage,
} from '../../../features/status/index.ts';
import { builder } from '../builder.ts';

const StorageUsageRef = builder.objectRef<StorageUsage>('StorageUsage').implement({
  description: 'Provisioned disk sizes in one cluster. Thin-provisioned disks may occupy less space.',
  fields: (t) => ({
    clusterId: t.exposeString('clusterId', { description: 'ID of the cluster.' }),
    originalBytes: t.expose('originalBytes', {
      type: 'BigInt',
      description: 'Total provisioned size of the original templates.',
    }),
    replicaBytes: t.expose('replicaBytes', {
      type: 'BigInt',
      description: 'Total provisioned size of the replicas.',
    }),
    classBytes: t.expose('classBytes', {
      type: 'BigInt',
      description: 'Total provisioned size of the class templates, excluding student and teacher VMs.',
    }),
    plannedBytes: t.expose('plannedBytes', {
      type: 'BigInt',
      description: 'Total provisioned size of the replicas that active runs have not finished creating.',
    }),
  }),
});

const RunTotalsRef = builder.objectRef<RunTotals>('RunTotals').implement({
  description: 'Statistics for the runs that finished in a cluster during a one-hour interval.',
  fields: (t) => ({
    clusterId: t.exposeString('clusterId', { description: 'ID of the cluster.' }),
    hour: t.expose('hour', { type: 'DateTime', description: 'Start of the one-hour interval.' }),
    bytesCopied: t.expose('bytesCopied', {
      type: 'BigInt',
      description: 'Number of bytes copied by the runs that finished in this interval.',
    }),
    succeeded: t.exposeInt('succeeded', { description: 'Number of successful runs with at least one step.' }),
    blocked: t.exposeInt('blocked', { description: 'Number of runs that left required copies blocked.' }),
    failed: t.exposeInt('failed', { description: 'Number of runs that failed completely or partially.' }),
    cancelled: t.exposeInt('cancelled', { description: 'Number of cancelled runs.' }),
  }),
});

builder.queryFields((t) => ({
  storageUsage: t.field({
    type: [StorageUsageRef],
    description: 'Returns the total size of the templates in each configured cluster.',
    resolve: (_parent, _args, { store }) => readStorageUsage(store),
  }),
  runHistory: t.field({
    type: [RunTotalsRef],
    args: {
      since: t.arg({
        type: 'DateTime',
        required: true,
        description: 'Start of the first one-hour interval to return.',
      }),
    },
    description:
      'Returns hourly totals of finished runs for up to 31 days, oldest first. Hours without runs are omitted.',
    deprecationReason: 'Use `replicationRuns`.',
    resolve: (_parent, { since }, { store }) => readRunHistory(store, since),
  }),
}));
