import { resolveAggregate } from '../../sql/aggregates.ts';
import { describeField, describeRoot, plainType } from '../../sql/descriptors.ts';
import { placementCounts, type PlacementCount } from '../../sql/reads/placement-counts.ts';
import { placements, type Placement } from '../../sql/reads/placements.ts';
import { alsoReads } from '../../sql/table-dependencies.ts';
import { builder } from '../builder.ts';
import { requireCluster } from '../clusters/arguments.ts';

const PlacementStatus = builder.enumType('PlacementStatus', {
  description:
    'What is the case for an original on a node, as far as the store knows: by the last scan, the last plan, and the runs since.',
  values: {
    PRESENT: { description: 'The original or a current replica is there.' },
    SHARED: {
      description:
        'Nothing has to be there: its disks lie on storage that the node shares, and the policy keeps one copy there.',
    },
    WAITING: {
      description:
        'A replica is planned in a run and not begun: it waits for its turn, for its next try, or for the run to go on.',
    },
    BEING_MADE: { description: 'A replica is being made.' },
    MISSING: {
      description: 'A replica is wanted, nothing is there, and nothing is known to stand in the way.',
    },
    OUTDATED: { description: 'A replica of an older generation is there.' },
    FAILED: { description: 'Nothing is there; the last try failed.' },
    NOT_POSSIBLE: {
      description: 'A replica is wanted and can not be made now, as when the node is offline or has no room.',
    },
    NOT_WANTED: { description: 'The replication policy wants none there.' },
    UNKNOWN: {
      description:
        'Nobody knows: the cluster or the node did not answer the last scan. What was last seen there is still named.',
    },
    ORPHANED: {
      description:
        'A replica is there whose original is gone. Only such a replica has a placement like this.',
    },
  } as const,
});

const PlacementRef = builder.objectRef<Placement>('Placement').implement({
  description: 'What is the case for an original on one node. A dry run of `replicate` asks Proxmox itself.',
  extensions: plainType,
  fields: (t) => ({
    node: t.exposeString('node', { description: 'Name of the node.' }),
    status: t.expose('status', { type: PlacementStatus, description: 'What is the case there.' }),
    original: t.exposeBoolean('original', { description: 'True where the original itself is.' }),
    vmid: t.exposeInt('vmid', {
      nullable: true,
      description: 'VMID of the guest that is there, else of the one that is being made.',
    }),
    reasonCode: t.exposeString('reasonCode', { nullable: true, description: 'Why, as a word for programs.' }),
    reason: t.exposeString('reason', { nullable: true, description: 'Why, in words.' }),
  }),
});

builder.objectFields(PlacementRef, (t) => ({
  template: t.prismaField({
    type: 'Template',
    nullable: true,
    complexity: { field: 1, multiplier: 4 },
    description: 'The original or replica that is there, or was when that was last seen; null when none is.',
    resolve: (query, { templateId: id }, _args, { loaders }) =>
      id === null ? null : loaders.templates.load({ id, query }),
  }),
  step: t.prismaField({
    type: 'ReplicationStep',
    nullable: true,
    description:
      'The last step that copies it there, while that waits or is under way, and when it failed; else null.',
    resolve: (query, { stepId: id }, _args, { loaders }) =>
      id === null ? null : loaders.steps.load({ id, query }),
  }),
}));

builder.prismaObjectField('Template', 'placements', (t) =>
  t.field({
    type: [PlacementRef],
    select: { id: true },
    // All of a page are read together by one statement. What their templates lead to is counted there.
    complexity: { field: 1, multiplier: 1 },
    extensions: {
      ...alsoReads('Template', 'Node', 'ReplicationStep/still', 'PlanVerdict'),
      ...describeField(placements),
    },
    description:
      'Of an original: every node of its cluster, by name, and whether it is there. Of a replica whose original is gone: where it is. Else empty.',
    resolve: ({ id }, _args, { loaders }) => loaders.placements.load(id),
  }),
);

const PlacementCountRef = builder.objectRef<PlacementCount>('PlacementCount').implement({
  description: 'How often something is the case in a cluster, for an original on a node.',
  extensions: plainType,
  fields: (t) => ({
    clusterId: t.exposeString('clusterId', { description: 'Id of the cluster in the clusters file.' }),
    status: t.expose('status', { type: PlacementStatus, description: 'What is the case.' }),
    count: t.exposeInt('count', { description: 'How often; never 0.' }),
  }),
});

builder.queryField('placementCounts', (t) =>
  t.field({
    type: [PlacementCountRef],
    args: { clusterId: t.arg.string({ description: 'Only of the cluster with this id.' }) },
    extensions: {
      ...alsoReads('Template', 'Node', 'ReplicationStep/still', 'PlanVerdict', 'Cluster'),
      ...describeRoot(placementCounts),
    },
    description:
      'The placements of all originals, and of replicas whose original is gone, counted by cluster and status. Class templates are left out.',
    resolve: async (_parent, args, { prisma, store }) => {
      await requireCluster(prisma, args);
      return [...((await resolveAggregate(placementCounts, args, store)) ?? [])];
    },
  }),
);
