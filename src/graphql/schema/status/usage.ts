import { readStorageUsage, type StorageUsage } from '../../../features/status/index.ts';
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
      description:
        'Total provisioned size of the replicas and previous images. `Stats` has a figure for each.',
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

builder.queryFields((t) => ({
  storageUsage: t.field({
    type: [StorageUsageRef],
    description: 'Returns the total size of the templates in each configured cluster.',
    resolve: (_parent, _args, { store }) => readStorageUsage(store),
  }),
}));
