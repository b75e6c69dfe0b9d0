import type { PlanState } from '../pages/clusters/plan-difference.ts';
import type { IncludeMode, Policy, PolicyForm, TagRule } from '../pages/clusters/policy-form.ts';
import { pluralize } from './common.ts';

const patterns = 'Separated by commas; * stands for any characters.';

/** Each field of a policy by its place in the input. */
export const policyFieldTexts: Readonly<Record<keyof PolicyForm, readonly [string, string?]>> = {
  paused: ['Begin no copies', 'The cluster is scanned all the same.'],
  mode: ['What is replicated by itself'],
  'templates.include': ['Templates'],
  'templates.include.names': ['Names', patterns],
  'templates.include.tags': ['Tags'],
  'templates.include.pools': ['Pools'],
  'templates.include.vmids': ['VMIDs'],
  'templates.exclude.names': ['Names', patterns],
  'templates.exclude.tags': ['Tags'],
  'templates.exclude.pools': ['Pools'],
  'templates.exclude.vmids': ['VMIDs'],
  'nodes.include': ['Nodes'],
  'nodes.include.names': ['To these nodes', patterns],
  'nodes.exclude': ['Never to these nodes', patterns],
  storage: ['Storage of the replicas', 'Empty: where the name of the source’s storage leads.'],
  pool: ['Pool', 'Replicas are made in it; empty for none.'],
  namePattern: ['Name of a replica', '<name>, <node> and <vmid> of the source are put in.'],
  tags: ['Tags of a replica', 'What people put on it or took off it stays.'],
  'tags.add': ['These tags as well'],
  'tags.remove': ['Not these of the original'],
  'vmidRange.first': ['First VMID'],
  'vmidRange.last': ['Last VMID', 'Both empty: the cluster’s own range.'],
  bandwidthLimit: ['KiB/s of one copy', 'Empty: Proxmox’s own limits.'],
  'limits.perCluster': ['In the cluster'],
  'limits.perSource': ['From one node'],
  'limits.perTarget': ['To one node'],
  'limits.perStorage': ['On one storage'],
  schedule: ['Schedule', 'A cron expression such as 0 2 * * *. Empty: the interval of the server.'],
  quietHours: ['Quiet hours', 'No copy is begun then.'],
  timezone: ['Time zone', 'Of the schedule and the quiet hours.'],
  sharedStorage: ['Templates on storage that a node shares'],
  fullCloneOnly: ['Nodes whose storage can not hold linked clones'],
  overcommit: [
    'Overcommitment of thin storage',
    'How many times what is free may be promised. Empty: as long as all that is written would fit.',
  ],
  sameName: ['Originals of one name on different nodes'],
  outdated: ['Replicas of an older build'],
  orphans: ['Replicas whose original is gone'],
};

type Choices<Value extends string> = Readonly<Record<Value, string>>;

export const policyChoices = {
  mode: {
    ALL_NODES: 'all templates',
    SELECTED: 'only listed templates',
    ON_DEMAND: 'only what is asked for',
  } satisfies Choices<Policy['mode']>,
  sharedStorage: {
    REPLICATE: 'are copied all the same',
    SKIP: 'are not copied',
  } satisfies Choices<Policy['sharedStorage']>,
  fullCloneOnly: {
    SKIP: 'get no replicas',
    REPLICATE: 'get replicas all the same',
  } satisfies Choices<Policy['fullCloneOnly']>,
  sameName: {
    SEPARATE: 'are templates of their own',
    ONE: 'are one template, made by hand on each',
  } satisfies Choices<Policy['sameName']>,
  outdated: { REPLACE: 'are replaced, new before old', KEEP: 'are kept' } satisfies Choices<
    Policy['outdated']
  >,
  orphans: { KEEP: 'are kept', REMOVE: 'are removed' } satisfies Choices<Policy['orphans']>,
  tags: {
    AS_COPIED: 'stay as they were copied',
    FOLLOW: 'follow those of the original',
    OWN: 'are not those of the original',
  } satisfies Record<TagRule, string>,
  templates: { ALL: 'all', LISTED: 'those that fit any of these lists' } satisfies Record<
    IncludeMode,
    string
  >,
  nodes: { ALL: 'all', LISTED: 'those that are listed' } satisfies Record<IncludeMode, string>,
};

export const policyTexts = {
  sources: {
    STORED: 'It was set here or through the API and stands over the clusters file.',
    CLUSTERS_FILE: 'It stands in the clusters file. What is set here stands over it, as a whole.',
    DEFAULT: 'Nobody has said anything else: this is the default.',
  } satisfies Record<Policy['source'], string>,
  none: 'Which policy holds is known to a running server only: this one runs offline, or the clusters file no longer names the cluster.',
  groups: {
    what: 'What goes where',
    except: 'Never these templates',
    replicas: 'Replicas',
    pace: 'Copies at a time',
    when: 'When',
    rules: 'Rules',
  },
  otherNodes: 'all others',
  weekdays: ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'],
  from: 'From',
  to: 'to',
  addHours: 'Add quiet hours',
  removeHours: 'Remove',
  week: 'Quiet hours of a week',
  quiet: (day: string, times: readonly string[]) => `${day}: ${times.join(', ') || 'none'}`,
  save: 'Save the policy',
  undo: 'Undo the changes',
  reset: 'Back to the clusters file',
  resetHint:
    'The policy that was set is taken away: the one of the clusters file holds again, or the default.',
  meanwhile: 'Somebody has set another policy meanwhile. Saving puts this one in its place.',
  json: 'As JSON, for the clusters file or “hub replicate policy set --file”',
  plan: 'What it would change',
  whole: 'The whole plan',
  asking: 'Asking the cluster…',
  same: 'Nothing: the plan stays as it is.',
  unchanged: 'Change a field, and what would follow is shown here before anything is saved.',
  places: (many: number) => `${pluralize(many, 'place')} would change:`,
  removed: (many: number) => `${pluralize(many, 'replica')} more would be removed:`,
  spared: (many: number) => `${pluralize(many, 'replica')} would no longer be removed:`,
  place: (name: string, node: string, [before, after]: readonly [string, string]) =>
    `${name} on ${node}: ${before} → ${after}`,
  words: {
    PRESENT: 'there',
    WANTED: 'wanted',
    COPIED: 'copied',
    BEING_MADE: 'being made',
    OUTDATED: 'outdated',
    FAILED: 'failed',
    NOT_POSSIBLE: 'not possible',
    NOT_WANTED: 'not wanted',
  } satisfies Record<PlanState, string>,
  unknown: 'not in question',
};
