import { z } from 'zod';
import { whereReplica } from '../../../domain/template-role.ts';
import {
  findNodeExclusion,
  getDefaultClusterLimit,
  replicationPolicySchema,
  type EffectivePolicy,
  type ReplicationPolicy,
} from '../../../features/placements/index.ts';
import { digestPolicy } from '../../../features/replication/index.ts';
import { builder, defineEnum } from '../builder.ts';
import {
  defineOptionEnum,
  defineOptionTypes,
  deriveInputFields,
  deriveOutputFields,
  type OptionFields,
} from '../option-types.ts';

const { shape } = replicationPolicySchema;

const ReplicationMode = defineOptionEnum<ReplicationPolicy['mode']>('ReplicationMode', {
  description: 'Controls which templates are replicated automatically.',
  values: {
    ALL_NODES: 'Replicate all templates, or those matching `templates.include`, to every node.',
    SELECTED:
      'Replicate only templates that match `templates.include`. If that field is not set, nothing is replicated automatically.',
    ON_DEMAND: 'Replicate only on explicit request.',
  },
});

const SharedStorageRule = defineOptionEnum<ReplicationPolicy['sharedStorage']>('SharedStorageRule', {
  description:
    'How to handle templates whose disks, ISO images and cloud-init drives are all on storage shared with the target node.',
  values: {
    replicate: 'Create a replica even if the node can access the template on shared storage.',
    skip: 'Do not create a replica if the node can access the template on shared storage.',
  },
});

const FullCloneOnlyRule = defineOptionEnum<ReplicationPolicy['fullCloneOnly']>('FullCloneOnlyRule', {
  description: 'How to handle nodes whose storage does not support linked clones.',
  values: {
    skip: 'Do not replicate to nodes whose storage lacks linked clone support.',
    replicate: 'Replicate to a node even if its storage lacks linked clone support.',
  },
});

const CopyFromRule = defineOptionEnum<ReplicationPolicy['copyFrom']>('CopyFromRule', {
  description: 'Which templates are cloned to create replicas and class base templates.',
  values: {
    any: 'Clone the original or any verified copy of it.',
    originals: 'Clone only the original, so that write access to one copy cannot affect other copies.',
  },
});

const SameNameRule = defineOptionEnum<ReplicationPolicy['sameName']>('SameNameRule', {
  description: 'How to handle original templates that have the same name.',
  values: {
    separate: 'Treat originals with the same name as distinct templates, and replicate each to every node.',
    merge:
      'Give each name one current original: a newer build in the same pool displaces an older one. Originals that one scan finds on different nodes count as copies of one template, unless their conversion tasks since the previous scan show an order.',
  },
});

export const OutdatedRule = defineOptionEnum<ReplicationPolicy['outdated']>('OutdatedRule', {
  description: 'How to handle outdated replicas.',
  values: {
    replace: 'Create a new replica, then remove the outdated replica.',
    keep: 'Keep outdated replicas unchanged.',
  },
});

const OrphanRule = defineOptionEnum<ReplicationPolicy['orphans']>('OrphanRule', {
  description: 'How to handle replicas whose original was deleted.',
  values: {
    keep: 'Keep the replicas and mark them ORPHANED.',
    remove: 'Remove each such replica unless something, such as a linked clone, depends on it.',
  },
});

export const selectorFields = {
  names: {
    description:
      'Template name patterns. `*` matches any sequence of characters and `?` matches a single character.',
  },
  tags: { description: 'Tag patterns.' },
  pools: { description: 'Resource pool patterns.' },
  vmids: { description: 'VMIDs.' },
};

const TemplateSelector = defineOptionTypes(
  'TemplateSelector',
  shape.templates.unwrap().shape.exclude.unwrap(),
  {
    description:
      'Criteria for selecting templates. A template is selected if it matches any listed name, tag, pool or VMID. An empty selector matches nothing.',
    fields: selectorFields,
  },
);

export const TemplateSelection = defineOptionTypes('TemplateSelection', shape.templates.unwrap(), {
  description: 'The templates to replicate.',
  fields: {
    include: {
      type: TemplateSelector,
      description:
        'Templates to include. Null selects all templates, except in SELECTED mode, where it selects none.',
      inputDescription:
        'Templates to include. By default all templates are included, except in SELECTED mode, where none are.',
    },
    exclude: {
      type: TemplateSelector,
      description: 'Templates that are never replicated, even on explicit request.',
    },
  },
});

const NodeSelection = defineOptionTypes('NodeSelection', shape.nodes.unwrap(), {
  description: 'The nodes on which replicas are created.',
  fields: {
    include: {
      description: 'Node name patterns to include. Null means all nodes.',
      inputDescription: 'Node name patterns to include. Defaults to all nodes.',
    },
    exclude: { description: 'Node name patterns to exclude. Takes precedence over `include`.' },
  },
});

/** Not derived from the option's schema, because `createClass` needs the input's static type. */
export const VmidRange = {
  output: builder.objectRef<{ first: number; last: number }>('VmidRange').implement({
    description: 'An inclusive range of VMIDs.',
    fields: (t) => ({
      first: t.exposeInt('first', { description: 'The lowest VMID.' }),
      last: t.exposeInt('last', { description: 'The highest VMID.' }),
    }),
  }),
  input: builder.inputType('VmidRangeInput', {
    description: 'An inclusive range of VMIDs, 100 to 999999999.',
    fields: (t) => ({
      first: t.int({ required: true, description: 'The lowest VMID.' }),
      last: t.int({ required: true, description: 'The highest VMID.' }),
    }),
  }),
};

const tagsDescription =
  'Controls which tags Template Hub sets on replicas. Manual changes to the tags of a replica are preserved.';

const ReplicaTags = defineOptionTypes('ReplicaTags', shape.tags.unwrap(), {
  description: tagsDescription,
  fields: {
    copy: {
      description:
        "Whether replicas inherit the original's tags. If null, new replicas inherit none, and existing replicas keep theirs.",
    },
    add: { description: 'Additional tags to set on replicas.' },
    remove: { description: 'Tags that replicas do not inherit from the original template.' },
  },
});

const CopyLimits = defineOptionTypes('CopyLimits', shape.limits.unwrap(), {
  description: 'Limits on the number of copy operations that can run at the same time.',
  inputDescription:
    'Limits on the number of copy operations that can run at the same time. Each limit must be between 1 and 64.',
  fields: {
    perSource: { description: 'Maximum number of concurrent copies per source node.' },
    perTarget: { description: 'Maximum number of concurrent copies per target node.' },
    perStorage: { description: 'Maximum number of concurrent copies per storage.' },
    perCluster: {
      description: 'Maximum number of concurrent copies per cluster.',
      inputNote: 'Defaults to half the number of nodes, with a minimum of 3.',
      outputNote: 'If `scalesWithNodes` is true, this is the limit for clusters of up to six nodes.',
      outputDefault: getDefaultClusterLimit(0),
    },
  },
});

builder.objectField(CopyLimits.output, 'scalesWithNodes', (t) =>
  t.boolean({
    description:
      'Whether the policy omits `perCluster`, in which case the concurrency limit of larger clusters is half the number of nodes.',
    resolve: (limits) => limits['perCluster'] === undefined,
  }),
);

const QuietHours = defineOptionTypes('QuietHours', shape.quietHours.unwrap().element, {
  description: 'A recurring time window during which no new copy operations are started.',
  fields: {
    from: { description: 'Time of day at which the window starts, such as 22:30.' },
    to: {
      description:
        'Time of day at which the window ends. If this time is earlier than or equal to `from`, the window ends on the next day.',
    },
    days: {
      description: 'Weekdays on which the window starts, 0 (Sunday) to 6.',
      inputDescription: 'Weekdays on which the window starts, 0 (Sunday) to 6. Defaults to every day.',
    },
  },
});

/**
 * The fields shared by the policy's input and output types. `storage` is defined separately because GraphQL
 * has no map type.
 */
export const policyFields = {
  paused: {
    description:
      'Whether replication is paused. If true, no new replication steps are started, but the cluster is still scanned.',
    outputNote:
      'This setting is separate from the `pauseReplication` mutation, whose effect is shown in `Cluster.paused`.',
  },
  mode: { type: ReplicationMode, description: 'Controls which templates are replicated automatically.' },
  templates: { type: TemplateSelection, description: 'The templates to replicate.' },
  nodes: { type: NodeSelection, description: 'The nodes on which replicas are created.' },
  pool: {
    description:
      'Resource pool for new replicas. Required if the Proxmox account has privileges only on a pool.',
    outputNote: 'If null, replicas join the pool of their original.',
    inputNote: 'By default, replicas join the pool of their original.',
  },
  namePattern: {
    description: 'Name pattern for replicas. Supports the placeholders `<name>`, `<node>` and `<vmid>`.',
    inputNote: 'Default `<name>-replica`.',
  },
  tags: {
    type: ReplicaTags,
    description: tagsDescription,
    outputNote: 'If null, new replicas have no tags.',
    inputNote: 'By default, new replicas have no tags.',
  },
  vmidRange: {
    type: VmidRange,
    description:
      "The range from which replica VMIDs are allocated. If null, the cluster's VMID range is used.",
    inputDescription:
      "The range from which replica VMIDs are allocated. Defaults to the cluster's VMID range.",
  },
  bandwidthLimit: {
    description:
      'Bandwidth limit for each copy operation, in KiB/s. If null, the bandwidth limits configured in Proxmox apply.',
    inputDescription:
      'Bandwidth limit for each copy operation, in KiB/s. If omitted, the bandwidth limits configured in Proxmox apply.',
  },
  limits: {
    type: CopyLimits,
    description: 'Limits on the number of copy operations that can run at the same time.',
  },
  schedule: {
    description: "Cron schedule for runs. If null, the server's replication interval is used.",
    inputDescription:
      "Cron schedule for runs, such as `0 2 * * *`. Defaults to the server's replication interval.",
  },
  quietHours: {
    type: QuietHours,
    description: 'Time windows during which no new copy operations are started.',
  },
  timezone: { description: 'Time zone of `schedule` and `quietHours`, such as Europe/Vienna.' },
  sharedStorage: {
    type: SharedStorageRule,
    description:
      'How to handle templates whose disks, ISO images and cloud-init drives are all on storage shared with the target node.',
  },
  fullCloneOnly: {
    type: FullCloneOnlyRule,
    description: 'How to handle nodes whose storage does not support linked clones, such as thick LVM.',
  },
  copyFrom: {
    type: CopyFromRule,
    description: 'Which templates are cloned to create replicas and class base templates.',
  },
  reservePercent: {
    description:
      'Percentage of the capacity of each storage that must remain free after creating a replica, a temporary clone, a cross-cluster copy or a full clone for a class.',
  },
  overcommit: {
    description:
      'Overcommit factor for thin-provisioned storage. The total size of planned copies may not exceed the free space multiplied by this factor.',
    outputNote:
      'If null, copies are allowed as long as all data on the source storage would fit on the target storage.',
    inputNote:
      'By default, copies are allowed as long as all data on the source storage would fit on the target storage.',
  },
  sameName: {
    type: SameNameRule,
    description: 'How to handle originals with the same name.',
  },
  outdated: { type: OutdatedRule, description: 'How to handle outdated replicas.' },
  keepPreviousDays: {
    description:
      'Number of days for which one replica of a replaced or deleted image stays, so that it can be recovered. 0 keeps none.',
  },
  orphans: { type: OrphanRule, description: 'How to handle replicas whose original was deleted.' },
} satisfies OptionFields<Omit<typeof shape, 'storage'>>;

const storageMapping = z.object({ node: z.string(), storage: z.string() });

const StorageMapping = defineOptionTypes('StorageMapping', storageMapping, {
  description: 'The target storage for replica disks on a node.',
  fields: {
    node: { description: 'Name of the node. `*` matches any node that is not mapped explicitly.' },
    storage: { description: 'ID of the storage.' },
  },
});

const PolicySource = defineEnum('PolicySource', {
  description: 'The place where the replication policy of a cluster is defined.',
  values: {
    DEFAULT: 'The default policy, which replicates every template to every node.',
    CLUSTERS_FILE: 'The `replication` section of the clusters file.',
    STORED:
      'The policy was set by `setReplicationPolicy` and fully overrides the policy in the clusters file.',
  },
});

const ExcludedNode = builder.objectRef<{ name: string; replicaCount: number }>('ExcludedNode').implement({
  description: 'A node that a replication policy excludes, but that still holds replicas.',
  fields: (t) => ({
    name: t.exposeString('name', { description: 'Name of the node.' }),
    replicaCount: t.exposeInt('replicaCount', {
      description: 'Number of replicas, without previous images and class bases.',
    }),
  }),
});

export const ReplicationPolicyRef = builder.objectRef<EffectivePolicy>('ReplicationPolicy').implement({
  description: 'The effective replication policy of a cluster, with defaults applied.',
  fields: (t) => ({
    source: t.expose('source', {
      type: PolicySource,
      description:
        'Whether the policy is the default, comes from the clusters file or was set through the API.',
    }),
    digest: t.string({
      description: 'Changes with the policy and its source. See `expectedDigest` in the mutations.',
      resolve: digestPolicy,
    }),
    storedAt: t.expose('storedAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When the policy was saved. Null unless `source` is STORED.',
    }),
    ...deriveOutputFields(t, { shape, fields: policyFields }, ({ policy }) => policy),
    storage: t.field({
      type: [StorageMapping.output],
      description:
        'Target storage for replica disks. If empty, a storage with the same ID as the source storage is preferred.',
      resolve: ({ policy }) => Object.entries(policy.storage).map(([node, storage]) => ({ node, storage })),
    }),
    excludedNodes: t.field({
      type: [ExcludedNode],
      description:
        'The excluded nodes that still hold replicas, sorted by name. See `excluded` in `removeReplicas`.',
      resolve: async ({ clusterId, policy }, _args, { prisma }) => {
        const groups = await prisma.template.groupBy({
          by: ['node'],
          where: { clusterId, ...whereReplica, state: { notIn: ['MISSING', 'PREVIOUS'] } },
          orderBy: { node: 'asc' },
          _count: true,
        });
        return groups.flatMap(({ node, _count: replicaCount }) =>
          node !== null && findNodeExclusion(policy, node) ? { name: node, replicaCount } : [],
        );
      },
    }),
  }),
});

export const ReplicationPolicyInput = builder.inputType('ReplicationPolicyInput', {
  description: 'A complete replication policy. Omitted fields are reset to their defaults.',
  fields: (t) => ({
    ...deriveInputFields(t, { shape, fields: policyFields }),
    storage: t.field({
      type: [StorageMapping.input],
      description:
        'Target storage for replica disks. By default, a storage with the same ID as the source storage is preferred.',
    }),
  }),
});
