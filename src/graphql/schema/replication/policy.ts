import { z } from 'zod';
import {
  replicationPolicySchema,
  type EffectivePolicy,
  type ReplicationPolicy,
} from '../../../features/replication/index.ts';
import { builder } from '../builder.ts';
import {
  defineOptionEnum,
  defineOptionTypes,
  deriveInputFields,
  deriveOutputFields,
  type OptionFields,
} from '../option-types.ts';

const { shape } = replicationPolicySchema;

const ReplicationMode = defineOptionEnum<ReplicationPolicy['mode']>('ReplicationMode', {
  description: 'What is replicated by itself.',
  values: {
    ALL_NODES: 'Every template, or what `templates.include` names, to every node.',
    SELECTED: 'Only what `templates.include` names; nothing without it.',
    ON_DEMAND: 'Only what a request names.',
  },
});

const SharedStorageRule = defineOptionEnum<ReplicationPolicy['sharedStorage']>('SharedStorageRule', {
  description: 'What becomes of templates wholly on storage that a node shares.',
  values: {
    replicate: 'They are copied to it too.',
    skip: 'They are not copied to it.',
  },
});

const FullCloneOnlyRule = defineOptionEnum<ReplicationPolicy['fullCloneOnly']>('FullCloneOnlyRule', {
  description: 'What becomes of nodes whose storage can not hold the bases of linked clones.',
  values: {
    skip: 'They get no replicas.',
    replicate: 'They get replicas all the same.',
  },
});

const SameNameRule = defineOptionEnum<ReplicationPolicy['sameName']>('SameNameRule', {
  description: 'What originals of one name on different nodes are.',
  values: {
    separate: 'Templates of their own, each copied to every node.',
    one: 'One template that was made by hand on each node; it is copied to nodes that have none of them.',
  },
});

export const OutdatedRule = defineOptionEnum<ReplicationPolicy['outdated']>('OutdatedRule', {
  description: 'What becomes of replicas of an older generation.',
  values: {
    replace: 'They are replaced, new before old.',
    keep: 'They are kept as they are.',
  },
});

const OrphanRule = defineOptionEnum<ReplicationPolicy['orphans']>('OrphanRule', {
  description: 'What becomes of replicas whose original is gone.',
  values: {
    keep: 'They are kept, marked ORPHANED.',
    remove: 'They are removed unless something hangs on them.',
  },
});

const TemplateSelector = defineOptionTypes(
  'TemplateSelector',
  shape.templates.unwrap().shape.exclude.unwrap(),
  {
    description: 'Templates that fit any of these lists; without any it fits nothing.',
    fields: {
      names: { description: 'Patterns of names: `*` stands for any characters, `?` for one.' },
      tags: { description: 'Patterns of tags.' },
      pools: { description: 'Patterns of resource pools.' },
      vmids: { description: 'VMIDs.' },
    },
  },
);

export const TemplateSelection = defineOptionTypes('TemplateSelection', shape.templates.unwrap(), {
  description: 'Which templates are replicated.',
  fields: {
    include: {
      type: TemplateSelector,
      description: 'Templates that are; null for all (for none where the mode is SELECTED).',
      inputDescription: 'Templates that are; all when absent (none where the mode is SELECTED).',
    },
    exclude: {
      type: TemplateSelector,
      description: 'Templates that are not, also when a request names them.',
    },
  },
});

const NodeSelection = defineOptionTypes('NodeSelection', shape.nodes.unwrap(), {
  description: 'Nodes that get replicas.',
  fields: {
    include: {
      description: 'Patterns of nodes that get replicas; null for all.',
      inputDescription: 'Patterns of nodes that get replicas; all when absent.',
    },
    exclude: { description: 'Patterns of nodes that get nothing; they stand over `include`.' },
  },
});

const ReplicaVmidRange = defineOptionTypes('ReplicaVmidRange', shape.vmidRange.unwrap(), {
  description: 'A range of VMIDs; the lowest free one is taken.',
  inputDescription: 'A range of VMIDs, 100 to 999999999.',
  fields: { first: { description: 'The lowest.' }, last: { description: 'The highest.' } },
});

const tagsDescription =
  'Which tags replicas have. They are kept so; what people put on a replica or took off it stays.';

const ReplicaTags = defineOptionTypes('ReplicaTags', shape.tags.unwrap(), {
  description: tagsDescription,
  fields: {
    copy: { description: 'Whether they have those of their original.' },
    add: { description: 'Tags that they have besides.' },
    remove: { description: 'Tags of their original that they do not have.' },
  },
});

const CopyLimits = defineOptionTypes('CopyLimits', shape.limits.unwrap(), {
  description: 'How many copies are made at a time.',
  inputDescription: 'How many copies are made at a time: 1 to 64.',
  fields: {
    perSource: { description: 'From one node.' },
    perTarget: { description: 'To one node.' },
    perStorage: { description: 'On one storage.' },
    perCluster: { description: 'In the cluster.' },
  },
});

export const QuietHours = defineOptionTypes('QuietHours', shape.quietHours.unwrap().element, {
  description: 'A time of day at which nothing is begun.',
  fields: {
    from: { description: 'When it begins, such as 22:30.' },
    to: { description: 'When it ends; the next day when that is not later than `from`.' },
    days: {
      description: 'Days on which it begins, 0 (Sunday) to 6.',
      inputDescription: 'Days on which it begins, 0 (Sunday) to 6; every day when absent.',
    },
  },
});

/** The fields of the policy's input and output types, except `storage`: GraphQL has no map type. */
export const policyFields = {
  paused: {
    description: 'Nothing is begun while true; the cluster is scanned all the same.',
    outputNote: '`pauseReplication` is apart from it: see `Cluster.paused`.',
  },
  mode: { type: ReplicationMode, description: 'What is replicated.' },
  templates: { type: TemplateSelection, description: 'Which templates are replicated.' },
  nodes: { type: NodeSelection, description: 'To which nodes, by patterns.' },
  pool: {
    description: 'Pool that replicas are made in; an account with rights in a pool only needs one.',
    outputNote: 'Null: none.',
    inputNote: 'None when absent.',
  },
  namePattern: {
    description: 'Name of a replica; `<name>`, `<node>` and `<vmid>` of the source are put in.',
    inputNote: 'Default `<name>-replica`.',
  },
  tags: {
    type: ReplicaTags,
    description: tagsDescription,
    outputNote: 'Null: they stay as they were copied.',
    inputNote: 'When absent they stay as they were copied.',
  },
  vmidRange: {
    type: ReplicaVmidRange,
    description: "VMIDs that replicas may have; null for the cluster's own range.",
    inputDescription: "VMIDs that replicas may have; the cluster's own range when absent.",
  },
  bandwidthLimit: {
    description: "KiB/s of one copy; null for Proxmox's own limits.",
    inputDescription: "KiB/s of one copy; Proxmox's own limits when absent.",
  },
  limits: { type: CopyLimits, description: 'Copies at a time.' },
  schedule: {
    description: "Cron expression of the runs; null for the server's own interval.",
    inputDescription:
      'Cron expression of the runs, such as `0 2 * * *`; the interval of the server when absent.',
  },
  quietHours: { type: QuietHours, description: 'Times of day at which nothing is begun.' },
  timezone: { description: 'Of `schedule` and `quietHours`, such as Europe/Vienna.' },
  sharedStorage: {
    type: SharedStorageRule,
    description: 'What becomes of templates wholly on storage that a node shares.',
  },
  fullCloneOnly: {
    type: FullCloneOnlyRule,
    description: 'What becomes of nodes whose storage can not hold the bases of linked clones (thick LVM).',
  },
  overcommit: {
    description: 'How many times what is free on thin storage may be promised to copies.',
    outputNote: "Null: as long as all that is written on the source's storage fits.",
    inputNote: "When absent: as long as all that is written on the source's storage fits.",
  },
  sameName: { type: SameNameRule, description: 'What originals of one name on different nodes are.' },
  outdated: { type: OutdatedRule, description: 'What becomes of replicas of an older generation.' },
  orphans: { type: OrphanRule, description: 'What becomes of replicas whose original is gone.' },
} satisfies OptionFields<Omit<typeof shape, 'storage'>>;

const storageMapping = z.object({ node: z.string(), storage: z.string() });

const StorageMapping = defineOptionTypes('StorageChoice', storageMapping, {
  description: 'Where the disks of replicas on a node lie.',
  fields: {
    node: { description: 'Name of the node; `*` for all others.' },
    storage: { description: 'Id of the storage.' },
  },
});

const PolicySource = builder.enumType('PolicySource', {
  description: 'Where a replication policy comes from.',
  values: {
    DEFAULT: { description: 'Nobody says anything: every template on every node.' },
    CLUSTERS_FILE: { description: '`replication` of the clusters file.' },
    STORED: {
      description: 'Set by `setReplicationPolicy`; it stands over the clusters file as a whole.',
    },
  } as const,
});

export const ReplicationPolicyRef = builder.objectRef<EffectivePolicy>('ReplicationPolicy').implement({
  description: 'How the templates of a cluster are replicated: the policy that holds, with its defaults.',
  fields: (t) => ({
    source: t.expose('source', { type: PolicySource, description: 'Where it comes from.' }),
    storedAt: t.expose('storedAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When it was set; null unless its source is STORED.',
    }),
    ...deriveOutputFields(t, { shape, fields: policyFields }, ({ policy }) => policy),
    storage: t.field({
      type: [StorageMapping.output],
      description: "Where the disks of replicas lie. Empty: where the source's name leads.",
      resolve: ({ policy }) => Object.entries(policy.storage).map(([node, storage]) => ({ node, storage })),
    }),
  }),
});

export const ReplicationPolicyInput = builder.inputType('ReplicationPolicyInput', {
  description: 'A whole replication policy: what is absent has its default, whatever held before.',
  fields: (t) => ({
    ...deriveInputFields(t, { shape, fields: policyFields }),
    storage: t.field({
      type: [StorageMapping.input],
      description: "Where the disks of replicas lie. Where the source's name leads when absent.",
    }),
  }),
});
