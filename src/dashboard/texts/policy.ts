import type { PlanState } from '../pages/policy/plan-difference.ts';
import type { IncludeMode, Policy, PolicyForm, TagRule } from '../pages/policy/policy-form.ts';
import { pluralize } from './common.ts';

const patterns = 'Comma-separated. Use * as a wildcard.';

/** Label and hint of each policy field, keyed by input path. */
export const policyFieldTexts: Readonly<Record<keyof PolicyForm, readonly [string, string?]>> = {
  paused: ['Do not start new copies', 'Cluster scans continue while replication is paused.'],
  mode: ['Replication mode'],
  'templates.include': ['Templates'],
  'templates.include.names': ['Included templates', patterns],
  'templates.include.tags': ['Tags'],
  'templates.include.pools': ['Pools'],
  'templates.include.vmids': ['VMIDs'],
  'templates.exclude.names': ['Excluded templates', patterns],
  'templates.exclude.tags': ['Tags'],
  'templates.exclude.pools': ['Pools'],
  'templates.exclude.vmids': ['VMIDs'],
  'nodes.include': ['Nodes'],
  'nodes.include.names': ['Included nodes', patterns],
  'nodes.exclude': ['Excluded nodes', patterns],
  storage: ['Target storage', 'By default, a storage with the same ID as the source storage is preferred.'],
  pool: ['Pool', 'The Proxmox resource pool to add new replicas to (optional).'],
  namePattern: ['Replica name pattern', 'Placeholders: <name>, <node> and <vmid> (the source VMID).'],
  tags: ['Replica tags', 'Manual tag changes on a replica are preserved.'],
  'tags.add': ['Tags to add'],
  'tags.remove': ['Tags to omit'],
  'vmidRange.first': ['First VMID'],
  'vmidRange.last': [
    'Last VMID',
    'Leave both VMID fields empty to use 90000–99999, or the datacenter’s VMID range if that excludes them.',
  ],
  bandwidthLimit: [
    'Bandwidth (MiB/s)',
    'The limit applies to each copy operation. If empty, the Proxmox limits apply.',
  ],
  'limits.perCluster': [
    'Per cluster',
    'If empty, the limit is half the number of nodes, with a minimum of 3.',
  ],
  'limits.perSource': ['Per source node'],
  'limits.perTarget': ['Per target node'],
  'limits.perStorage': ['Per storage'],
  schedule: [
    'Schedule',
    'A cron expression such as 0 2 * * *. Defaults to the server’s replication interval.',
  ],
  quietHours: ['Quiet hours', 'No new copies start during quiet hours.'],
  timezone: ['Time zone', 'This time zone applies to the schedule and quiet hours.'],
  sharedStorage: ['Templates on shared storage'],
  fullCloneOnly: ['Nodes without linked clone support'],
  copyFrom: ['Copy from'],
  reservePercent: [
    'Storage reserve (%)',
    'Percentage of each storage’s capacity that must remain free after a template is copied.',
  ],
  overcommit: [
    'Thin storage overcommit ratio',
    'On thin-provisioned storage, the total disk size may be at most the free space multiplied by this ratio. If left empty, only the data actually written must fit.',
  ],
  sameName: ['Original templates with the same name on different nodes'],
  outdated: ['Outdated replicas'],
  orphans: ['Orphaned replicas'],
};

type Choices<Value extends string> = Readonly<Record<Value, string>>;

export const policyChoices = {
  schedule: {
    'Server default': '',
    'Every hour': '0 * * * *',
    'Daily at 02:00': '0 2 * * *',
    'Sundays at 02:00': '0 2 * * 0',
  },
  mode: {
    ALL_NODES: 'All templates',
    SELECTED: 'Selected templates',
    ON_DEMAND: 'On demand',
  } satisfies Choices<Policy['mode']>,
  sharedStorage: {
    REPLICATE: 'Replicate',
    SKIP: 'Skip',
  } satisfies Choices<Policy['sharedStorage']>,
  fullCloneOnly: {
    SKIP: 'Skip',
    REPLICATE: 'Replicate',
  } satisfies Choices<Policy['fullCloneOnly']>,
  copyFrom: {
    ANY: 'Originals and replicas',
    ORIGINALS: 'Originals only',
  } satisfies Choices<Policy['copyFrom']>,
  sameName: {
    SEPARATE: 'Treat as separate templates',
    MERGE: 'Treat as copies of one template',
  } satisfies Choices<Policy['sameName']>,
  outdated: { REPLACE: 'Replace (create the new replica first)', KEEP: 'Keep' } satisfies Choices<
    Policy['outdated']
  >,
  orphans: { KEEP: 'Keep', REMOVE: 'Remove' } satisfies Choices<Policy['orphans']>,
  tags: {
    AS_COPIED: 'New replicas inherit no tags',
    FOLLOW: 'Sync tags with the original template',
    OWN: 'Use only the tags added by this policy',
  } satisfies Record<TagRule, string>,
  templates: { ALL: 'All', LISTED: 'Templates that match any of the criteria below' } satisfies Record<
    IncludeMode,
    string
  >,
  nodes: { ALL: 'All', LISTED: 'Listed nodes only' } satisfies Record<IncludeMode, string>,
};

export const policyTexts = {
  sources: {
    STORED: 'This policy was set in the dashboard or through the API and overrides the clusters file.',
    CLUSTERS_FILE: 'This policy is defined in the clusters file. Saving here overrides the entire policy.',
    DEFAULT: 'This cluster uses the default policy.',
  } satisfies Record<Policy['source'], string>,
  none: 'The policy is unavailable because the server is in offline mode or the cluster is no longer in the clusters file.',
  groups: {
    scope: 'Scope',
    replicas: 'Replica storage, names and tags',
    limits: 'Concurrency',
    when: 'Schedule and bandwidth',
    rules: 'Advanced rules',
  },
  addNode: 'Add node',
  addTemplate: 'Add template',
  presets: 'Presets',
  criteria: {
    'templates.include': 'Include by tag, pool or VMID',
    'templates.exclude': 'Exclude by tag, pool or VMID',
  },
  saved: 'Policy saved.',
  otherNodes: 'All other nodes',
  weekdays: ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'],
  from: 'From',
  to: 'to',
  addHours: 'Add quiet hours',
  removeHours: 'Remove',
  week: 'Weekly quiet hours',
  quiet: (day: string, times: readonly string[]) => `${day}: ${times.join(', ') || 'none'}`,
  save: 'Save policy',
  undo: 'Discard changes',
  reset: 'Reset policy',
  resetHint:
    'The saved policy will be deleted. The cluster reverts to the policy in the clusters file, or to the default policy.',
  editConflict: 'The policy changed while you were editing. Saving will overwrite those changes.',
  json: 'JSON for the clusters file or “hub replicate policy set --file”',
  plan: 'Preview',
  fullPlan: 'Full plan',
  loading: 'Loading preview…',
  same: 'These changes do not affect the replication plan.',
  unchanged: 'Edit a field to preview its effect before saving.',
  placements: (count: number) => `${pluralize(count, 'placement')} would change:`,
  removed: (count: number) => `${pluralize(count, 'more replica')} would be removed:`,
  retained: (count: number) => `${pluralize(count, 'replica')} would no longer be removed:`,
  placement: (name: string, node: string, [before, after]: readonly [string, string]) =>
    `${name} on ${node}: ${before} → ${after}`,
  states: {
    PRESENT: 'Synced',
    PLANNED: 'Planned',
    COPIED: 'Planned (next run)',
    IN_PROGRESS: 'Copying',
    OUTDATED: 'Outdated',
    FAILED: 'Failed',
    BLOCKED: 'Blocked',
    EXCLUDED: 'Excluded',
  } satisfies Record<PlanState, string>,
  unknown: 'Not in plan',
};
