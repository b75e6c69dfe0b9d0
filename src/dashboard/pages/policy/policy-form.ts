import { defaultVmidRange } from '../../../domain/defaults.ts';
import { replaceKeys } from '../../actions/field-errors.ts';
import type { FieldTexts } from '../../actions/fields.tsx';
import { parseList, parseVmidRange, parseInteger } from '../../actions/input-parsers.ts';
import { effectFields } from '../../components/effects.tsx';
import { planFields } from '../../components/plan-lines.tsx';
import { graphql, mutation, type FragmentOf, type VariablesOf } from '../../live/graphql.ts';

/** Selects every policy field. A field missing from this fragment is lost when the form is saved. */
export const policyFields = graphql(`
  fragment Policy on ReplicationPolicy {
    digest
    source
    storedAt
    paused
    mode
    templates {
      include {
        names
        tags
        pools
        vmids
      }
      exclude {
        names
        tags
        pools
        vmids
      }
    }
    nodes {
      include
      exclude
    }
    storage {
      node
      storage
    }
    pool
    namePattern
    tags {
      copy
      add
      remove
    }
    vmidRange {
      first
      last
    }
    bandwidthLimit
    limits {
      perSource
      perTarget
      perStorage
      perCluster
      scalesWithNodes
    }
    schedule
    quietHours {
      from
      to
      days
    }
    timezone
    sharedStorage
    fullCloneOnly
    copyFrom
    reservePercent
    overcommit
    sameName
    outdated
    keepPreviousDays
    orphans
  }
`);

export const setPolicyDocument = graphql(
  mutation(
    'setReplicationPolicy',
    'plan { ...Plan } effects { ...Effect } policy { excludedNodes { name replicaCount } }',
  ),
  [planFields, effectFields],
);
export const resetPolicyDocument = graphql(mutation('resetReplicationPolicy', 'effects { ...Effect }'), [
  effectFields,
]);

/** The effective policy, including defaults. */
export type Policy = FragmentOf<typeof policyFields>;
/** The policy mutation input, with every field required so that the compiler catches omissions. */
export type PolicyInput = Required<VariablesOf<typeof setPolicyDocument>['input']['policy']>;
export type Plan = FragmentOf<typeof planFields>;

type Selector = Policy['templates']['exclude'];

/** How replicas are tagged: inherit nothing new, sync with the original, or use only the added tags. */
export type TagRule = 'AS_COPIED' | 'FOLLOW' | 'OWN';

/** Form values, keyed by their path in the mutation input. Lists and numbers are raw strings. */
export type PolicyForm = ReturnType<typeof toForm>;

/** Converts a policy to form values. */
export function toForm(policy: Policy) {
  const { nodes, tags, vmidRange, limits } = policy;
  const { include, exclude } = policy.templates;
  return {
    paused: policy.paused,
    // With a list, ALL_NODES copies only the listed templates too.
    mode: policy.mode === 'ALL_NODES' && include !== null ? 'SELECTED' : policy.mode,
    'templates.include': include !== null && policy.mode === 'ON_DEMAND' ? 'LISTED' : 'ALL',
    'templates.include.names': formatList(include?.names),
    'templates.include.tags': formatList(include?.tags),
    'templates.include.pools': formatList(include?.pools),
    'templates.include.vmids': formatList(include?.vmids),
    'templates.exclude.names': formatList(exclude.names),
    'templates.exclude.tags': formatList(exclude.tags),
    'templates.exclude.pools': formatList(exclude.pools),
    'templates.exclude.vmids': formatList(exclude.vmids),
    'nodes.include': nodes.include === null ? 'ALL' : 'LISTED',
    'nodes.include.names': formatList(nodes.include),
    'nodes.exclude': formatList(nodes.exclude),
    storage: [...policy.storage],
    pool: policy.pool ?? '',
    namePattern: policy.namePattern,
    tags: typeof tags?.copy !== 'boolean' ? 'AS_COPIED' : tags.copy ? 'FOLLOW' : 'OWN',
    'tags.add': formatList(tags?.add),
    'tags.remove': formatList(tags?.remove),
    'vmidRange.first': formatNumber(vmidRange?.first),
    'vmidRange.last': formatNumber(vmidRange?.last),
    bandwidthLimit: formatBandwidth(policy.bandwidthLimit),
    'limits.perSource': formatNumber(limits.perSource),
    'limits.perTarget': formatNumber(limits.perTarget),
    'limits.perStorage': formatNumber(limits.perStorage),
    'limits.perCluster': limits.scalesWithNodes ? '' : formatNumber(limits.perCluster),
    schedule: policy.schedule ?? '',
    quietHours: [...policy.quietHours],
    timezone: policy.timezone,
    sharedStorage: policy.sharedStorage,
    fullCloneOnly: policy.fullCloneOnly,
    copyFrom: policy.copyFrom,
    reservePercent: formatNumber(policy.reservePercent),
    overcommit: formatNumber(policy.overcommit),
    sameName: policy.sameName,
    outdated: policy.outdated,
    keepPreviousDays: formatNumber(policy.keepPreviousDays),
    orphans: policy.orphans,
  } as const;
}

/** Returns whether only the listed templates are copied. Only the on-demand mode leaves that choice open. */
export function hasIncludeList(form: PolicyForm): boolean {
  return form.mode === 'ON_DEMAND' ? form['templates.include'] === 'LISTED' : form.mode === 'SELECTED';
}

/** Converts form values to the mutation input. Validation is left to the server. */
export function toInput(form: PolicyForm): PolicyInput {
  return {
    paused: form.paused,
    mode: form.mode,
    templates: {
      include: hasIncludeList(form) ? readSelector(form, 'templates.include') : null,
      exclude: readSelector(form, 'templates.exclude'),
    },
    nodes: {
      include: form['nodes.include'] === 'ALL' ? null : parseList(form['nodes.include.names']),
      exclude: parseList(form['nodes.exclude']),
    },
    storage: [...form.storage],
    pool: form.pool.trim() || null,
    namePattern: form.namePattern,
    tags:
      form.tags === 'AS_COPIED' && `${form['tags.add']}${form['tags.remove']}`.trim() === ''
        ? null
        : {
            copy: form.tags === 'AS_COPIED' ? undefined : form.tags === 'FOLLOW',
            add: parseList(form['tags.add']),
            remove: parseList(form['tags.remove']),
          },
    vmidRange: parseVmidRange(form['vmidRange.first'], form['vmidRange.last']),
    bandwidthLimit: parseBandwidth(form.bandwidthLimit),
    limits: {
      perSource: readOptional(form['limits.perSource'], parseInteger),
      perTarget: readOptional(form['limits.perTarget'], parseInteger),
      perStorage: readOptional(form['limits.perStorage'], parseInteger),
      perCluster: readOptional(form['limits.perCluster'], parseInteger),
    },
    schedule: form.schedule.trim() || null,
    quietHours: [...form.quietHours],
    timezone: form.timezone.trim(),
    sharedStorage: form.sharedStorage,
    fullCloneOnly: form.fullCloneOnly,
    copyFrom: form.copyFrom,
    reservePercent: readOptional(form.reservePercent, parseAmount),
    keepPreviousDays: readOptional(form.keepPreviousDays, parseAmount),
    overcommit: readOptional(form.overcommit, (text) => (Number.isFinite(Number(text)) ? Number(text) : 0)),
    sameName: form.sameName,
    outdated: form.outdated,
    orphans: form.orphans,
  };
}

const lowercaseOptions = new Set([
  'sharedStorage',
  'fullCloneOnly',
  'copyFrom',
  'sameName',
  'outdated',
  'orphans',
]);

/** Serializes a policy as JSON for use in the clusters file or with `template-hub replicate policy set --file`. */
export function toFile({ storage, ...policy }: PolicyInput): string {
  const choices = Object.fromEntries((storage ?? []).map((choice) => [choice.node, choice.storage]));
  const replacer = (name: string, value: unknown) => {
    if (value === null) return undefined;
    return typeof value === 'string' && lowercaseOptions.has(name) ? value.toLowerCase() : value;
  };
  return JSON.stringify({ ...policy, storage: choices }, replacer, 2);
}

/** Converts KiB/s to MiB/s, with enough decimals to convert back without loss. */
export function formatBandwidth(limit: number | null): string {
  return limit === null ? '' : String(Number((limit / 1024).toFixed(4)));
}

/** Converts MiB/s to KiB/s. Invalid text becomes -1, which the server rejects. */
function parseBandwidth(text: string): number | null {
  return readOptional(text, (value) => parseInteger(String(Math.round(Number(value) * 1024))) || -1);
}

function readSelector(form: PolicyForm, prefix: 'templates.include' | 'templates.exclude'): Selector {
  return {
    names: parseList(form[`${prefix}.names`]),
    tags: parseList(form[`${prefix}.tags`]),
    pools: parseList(form[`${prefix}.pools`]),
    vmids: parseList(form[`${prefix}.vmids`]).map(parseInteger),
  };
}

function formatList(values: readonly (string | number)[] | null | undefined): string {
  return values?.join(', ') ?? '';
}

function formatNumber(value: number | null | undefined): string {
  return value?.toString() ?? '';
}

function readOptional(text: string, read: (text: string) => number): number | null {
  return text.trim() === '' ? null : read(text);
}

const patternsHint = 'Comma-separated. Use * as a wildcard.';

/** Label and hint of each policy field, keyed by input path. */
export const policyFieldTexts: FieldTexts<PolicyForm> = {
  paused: ['Do not start new copies', 'Cluster scans continue while replication is paused.'],
  mode: ['Replication mode'],
  'templates.include': ['Templates that can be requested'],
  'templates.include.names': ['Included templates', patternsHint],
  'templates.include.tags': ['Tags'],
  'templates.include.pools': ['Pools'],
  'templates.include.vmids': ['VMIDs'],
  'templates.exclude.names': ['Excluded templates', patternsHint],
  'templates.exclude.tags': ['Tags'],
  'templates.exclude.pools': ['Pools'],
  'templates.exclude.vmids': ['VMIDs'],
  'nodes.include': ['Nodes'],
  'nodes.include.names': ['Included nodes', patternsHint],
  'nodes.exclude': ['Excluded nodes', patternsHint],
  storage: ['Target storage', 'By default, a storage with the same ID as the source storage is preferred.'],
  pool: ['Pool', 'The Proxmox resource pool to add new replicas to (optional).'],
  namePattern: ['Replica name pattern', 'Placeholders: <name>, <node> and <vmid> (the source VMID).'],
  tags: ['Replica tags', 'Manual tag changes on a replica are preserved.'],
  'tags.add': ['Tags to add'],
  'tags.remove': ['Tags to omit'],
  'vmidRange.first': ['First VMID'],
  'vmidRange.last': [
    'Last VMID',
    `Leave both VMID fields empty to use ${defaultVmidRange.first}–${defaultVmidRange.last}.`,
  ],
  bandwidthLimit: [
    'Bandwidth (MiB/s)',
    'The limit applies to each copy operation. If empty, the Proxmox limits apply.',
    'must be a number between 0.001 and 2000000, without a unit, such as 50 or 1.5',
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
  keepPreviousDays: [
    'Keep previous images (days)',
    'One replica of a replaced or deleted image stays this long, so that it can be recovered. 0 keeps none.',
  ],
  reservePercent: [
    'Storage reserve (%)',
    'Percentage of each storage’s capacity that must remain free after a template is copied.',
  ],
  overcommit: [
    'Thin storage overcommit ratio',
    'On thin-provisioned storage, the total disk size may be at most the free space multiplied by this ratio. If left empty, only the data actually written must fit.',
    'must be a number between 1 and 1000, such as 1.5',
  ],
  sameName: ['Original templates with the same name'],
  outdated: ['Outdated replicas'],
  orphans: ['Replicas of deleted originals'],
};

const nameLists = ['templates.include.names', 'nodes.include.names', 'nodes.exclude'] as const;

/** Puts the form's labels into a warning about the policy, for a place outside the form. */
export function wordPolicyWarning(warning: string): string {
  const fields = nameLists.map((name) => ({ name, label: policyFieldTexts[name][0] }));
  return replaceKeys(warning, fields);
}

export const outdatedLabels = {
  REPLACE: 'Replace (create the new replica first)',
  KEEP: 'Keep',
} satisfies Record<Policy['outdated'], string>;

/** 0 turns these settings off, so invalid text becomes -1, which the server rejects. */
function parseAmount(text: string): number {
  return /^\d{1,9}$/.test(text.trim()) ? Number(text) : -1;
}
