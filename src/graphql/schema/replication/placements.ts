import {
  countPlacements,
  readEvaluation,
  type Placement,
  type PlacementCount,
} from '../../../features/placements/index.ts';
import { planTemplateQuery } from '../../reads/template-columns.ts';
import { builder, defineEnum } from '../builder.ts';
import { Integrity, NodeState } from '../enums.ts';
import { TemplateRef } from '../templates/types.ts';

export const PlacementStatus = defineEnum('PlacementStatus', {
  description:
    'Replication status of an original template on a node. The status is derived from the policy, the last scan and any runs since then. Plans never report MISSING, SHARED, UNKNOWN or ORPHANED.',
  values: {
    PRESENT: 'The node has the original template or an up-to-date replica.',
    SHARED:
      "No replica is needed because the node can access the template's disks on shared storage and the replication policy does not require a separate copy.",
    WAITING:
      'The replica is planned. The server will start a run for it by itself (see `startsAt`), or its step is queued, paused or waiting for a retry. In a plan, a run would create it.',
    IN_PROGRESS: 'The replica is being created.',
    MISSING:
      'The node needs a replica but does not have one yet. No known problem prevents the replica from being created.',
    OUTDATED:
      'The replica on the node no longer matches its original. `integrity` tells whether the replica itself was modified or lost a disk.',
    FAILED: 'The last attempt to create the replica failed.',
    BLOCKED: 'A required replica cannot be created, for example because the node is offline or out of space.',
    EXCLUDED: 'The replication policy excludes this combination of template and node.',
    UNKNOWN:
      'The status is unknown because the last scan could not reach the cluster or node. The `template` field still returns the template that was last found on the node.',
    ORPHANED:
      'The node has a replica whose original was deleted. This status appears in the `placements` field of the replica.',
  },
});

const PlacementRef = builder.objectRef<Placement>('Placement').implement({
  description:
    'The last recorded replication status of an original template on one node. To check the current status in Proxmox, call `replicate` with `dryRun`.',
  fields: (t) => ({
    node: t.exposeString('node', { description: 'Name of the node.' }),
    nodeState: t.expose('nodeState', { type: NodeState, description: 'State of the node at the last scan.' }),
    integrity: t.expose('integrity', {
      type: Integrity,
      nullable: true,
      description: 'Integrity of the original or replica on the node. Null if the node has neither.',
    }),
    status: t.expose('status', { type: PlacementStatus, description: 'Placement status.' }),
    cloneable: t.exposeBoolean('cloneable', {
      description:
        'Whether the node is online and a lookup for it returns this template or a replica. False for edited, outdated, unverified and revoked templates, without quorum, on an inactive storage and with a disk of the host.',
    }),
    required: t.exposeBoolean('required', {
      description:
        'Whether the node should be able to clone the template. False if the status is `EXCLUDED` or `ORPHANED`, or if the original is revoked, unverified or untrusted.',
    }),
    isOriginal: t.exposeBoolean('original', {
      description: 'Whether this is the node that hosts the original template.',
    }),
    vmid: t.exposeInt('vmid', {
      nullable: true,
      description:
        'VMID of the template on the node. If the node has no template yet, this is the VMID of the replica being created.',
    }),
    startsAt: t.field({
      type: 'DateTime',
      nullable: true,
      description:
        'When the server expects to start the run that makes or updates the replica. A run that is in progress may delay it. Null if no such run is planned, or once `step` is set.',
      resolve: ({ startsAt }) => (startsAt === null ? null : new Date(startsAt)),
    }),
    reasonCode: t.exposeString('reasonCode', {
      nullable: true,
      description: 'Machine-readable code that explains the value of `status`.',
    }),
    reason: t.exposeString('reason', {
      nullable: true,
      description: 'Human-readable explanation of `status`.',
    }),
  }),
});

builder.objectFields(PlacementRef, (t) => ({
  template: t.field({
    type: TemplateRef,
    nullable: true,
    complexity: { field: 1, multiplier: 4 },
    description: 'The original template or replica that was most recently found on the node, if any.',
    resolve: ({ templateId: id }, _args, context, info) =>
      id === null ? null : context.loaders.templates.load({ id, query: planTemplateQuery(context, info) }),
  }),
  step: t.prismaField({
    type: 'ReplicationStep',
    nullable: true,
    description:
      'The most recent step that copies the template to this node. Null unless that step is pending, is running or has failed.',
    resolve: (query, { stepId: id }, _args, { loaders }) =>
      id === null ? null : loaders.steps.load({ id, query }),
  }),
}));

builder.prismaObjectField('Template', 'placements', (t) =>
  t.field({
    type: [PlacementRef],
    // The placements of a page are read together. `Placement.template` carries the cost of nested fields.
    complexity: { field: 1, multiplier: 1 },
    description:
      'The status of an original on each node of its cluster, sorted by node name. A class base that was registered with `replicate` has the same list, in which teachers get no reasons. For a replica of a deleted original, the list contains only the node that hosts the replica. For all other templates, the list is empty.',
    resolve: ({ id }, _args, { loaders }) => loaders.placements.load(id),
  }),
);

builder.prismaObjectField('Template', 'displacedByVmid', (t) =>
  t.int({
    nullable: true,
    description:
      'For a displaced original, the VMID of the original in the same cluster and pool that its name now refers to. Null while that original is deleted, for all other templates, and for teachers.',
    resolve: ({ id }, _args, { loaders }) => loaders.displacedByVmid.load(id),
  }),
);

const PlacementCountRef = builder.objectRef<PlacementCount>('PlacementCount').implement({
  description:
    'The number of placements (combinations of a template and a node) with a particular status in one cluster.',
  fields: (t) => ({
    clusterId: t.exposeString('clusterId', { description: 'Cluster ID, as defined in the clusters file.' }),
    status: t.expose('status', { type: PlacementStatus, description: 'Placement status.' }),
    count: t.exposeInt('count', {
      description: 'Number of template and node combinations that have this status. Always at least 1.',
    }),
    required: t.exposeInt('required', { description: 'How many of these placements are required.' }),
    cloneable: t.exposeInt('cloneable', {
      description:
        'How many of the required placements are known to be cloneable. Coverage is this share, leaving out the status UNKNOWN, such as that of an unreachable cluster.',
    }),
  }),
});

builder.queryField('placementCounts', (t) =>
  t.field({
    type: [PlacementCountRef],
    args: { clusterId: t.arg.string({ description: 'Filter by cluster ID.' }) },
    description:
      'Counts placements (combinations of a template and a node), grouped by cluster and replication status. Includes original templates and the replicas of deleted originals, but not class templates.',
    resolve: async (_parent, args, { store, clock }) => {
      const { clusters } = await readEvaluation({ store, clock });
      return clusters.filter(({ id }) => id === (args.clusterId ?? id)).flatMap(countPlacements);
    },
  }),
);
