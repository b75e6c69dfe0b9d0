import type { FamilyForm, Version } from '../pages/families/documents.ts';
import type { RulesForm } from '../pages/families/family-form.ts';
import { pluralize } from './common.ts';

export const versionStateLabels: Readonly<
  Record<Version['state'] | 'PENDING', readonly [label: string, variant: string]>
> = {
  PENDING: ['Pending', ''],
  REPLICATING: ['Replicating', 'busy'],
  READY: ['Ready', 'good'],
  RETIRED: ['Retired', ''],
  REVOKED: ['Revoked', 'bad'],
  GONE: ['Gone', 'warn'],
};

export const familiesTexts = {
  title: 'Families',
  description:
    'A family groups the versions of a template, so that clients can clone by name instead of by VMID.',
  none: 'No families yet',
  create: 'New family',
  columns: {
    name: 'Family',
    newest: 'Newest version',
    channels: 'Channels',
    source: 'Source',
    imageAge: 'Image published',
    retention: 'Retention',
    versions: 'Versions',
  },
  check: { active: 'Checking', failed: 'Check failed' },
  build: { active: 'Building', failed: 'Build failed' },
  pointsTo: (channel: string, version: string | null) => `${channel}: ${version ?? 'none yet'}`,
};

export const familyTexts = {
  missing: 'Family not found',
  edit: 'Edit family',
  inFile: 'This family is defined in the clusters file. Edit that file to change its rules.',
  delete: 'Delete family',
  deletion: (name: string) => ({
    title: `Delete ${name}`,
    warning: `The channels, history and revocations of ${name} will be deleted, and its lookups will fail. The templates are kept in Proxmox.`,
    success: `Family ${name} deleted.`,
  }),
  rules: 'Rules',
  retention: ({ 'keep.versions': versions, 'keep.days': days }: RulesForm) => {
    const limits = [
      versions && `the newest ${pluralize(Number(versions), 'version')}`,
      days && `versions from the last ${pluralize(Number(days), 'day')}`,
    ];
    return `Keep ${limits.filter(Boolean).join(' and ') || 'all versions'}`;
  },
  retiredOriginals: 'Retired originals',
  originalRemoval: ({ removeOriginals, graceDays }: RulesForm) =>
    removeOriginals ? `Deleted after ${pluralize(Number(graceDays), 'day')}` : 'Kept',
  latestHint: 'This channel automatically points to the newest version that is ready.',
  browse: 'Browse templates',
  nameToClone: 'Name to clone',
  noVersion: 'None yet',
  versions: 'Versions',
  noVersions: 'No original templates match this family yet',
  noBuiltVersions: 'No version has been built yet',
  provenance: 'Provenance',
  versionColumns: {
    name: 'Version',
    state: 'State',
    channels: 'Channels',
    coverage: 'Coverage',
    originals: 'Originals',
    firstSeen: 'First seen',
    image: 'Image',
    actions: 'Actions',
  },
  covered: (covered: number, required: number) => `${covered} of ${required} required copies`,
  original: (vmid: number, clusterId: string | null) => `${vmid} in ${clusterId}`,
  clones: (count: number) => `Clones (${count})`,
  clone: (vmid: number, name: string, node: string) => `${name} (${vmid} on ${node})`,
  blockers: (count: number) => `Waiting for ${pluralize(count, 'target')}`,
  blocker: ({ clusterId, node, reason }: Version['blockers'][number]) =>
    `${node === null ? clusterId : `${node} in ${clusterId}`}: ${reason}`,
  moves: 'Channel history',
  moveColumns: { channel: 'Channel', change: 'Change', at: 'Time', actor: 'Actor', reason: 'Reason' },
  moved: (from: string | null, to: string | null) => `${from ?? 'none'} → ${to ?? 'none'}`,
  automatic: 'Automatic',
  promote: 'Promote',
  rollback: 'Roll back',
  revoke: 'Revoke',
  unrevoke: 'Undo revocation',
  removeChannel: 'Remove channel',
  createAndPromote: 'Create channel and promote',
  newChannel: (channel: string) => `The channel “${channel}” does not exist yet and will be created.`,
  rollbackTo: (version: string) => `Roll back to ${version}`,
  rollbackMove: (channel: string, version: string) => `${channel} will point to ${version}.`,
  affected: (channels: readonly string[]) => `These channels point to this version: ${channels.join(', ')}.`,
  done: {
    promote: (version: string) => `Version ${version} promoted.`,
    revoke: (version: string) => `Version ${version} revoked.`,
    unrevoke: (version: string) => `Version ${version} is no longer revoked.`,
    rollback: (channel: string) => `Channel ${channel} rolled back.`,
    removeChannel: (channel: string) => `Channel ${channel} removed.`,
  },
  titles: {
    unrevoke: (version: string) => `Undo the revocation of ${version}`,
    removeChannel: (channel: string) => `Remove ${channel}`,
    promote: (version: string) => `Promote ${version}`,
    rollback: (channel: string) => `Roll back ${channel}`,
    revoke: (version: string) => `Revoke ${version}`,
  },
  rollbackHint: 'The channel will point to its previous version, skipping revoked versions.',
  revokeHint:
    'Template lookups will no longer return this version, even if a channel points to it. Only an administrator can undo this.',
  unrevokeHint: 'The version will be replicated and served again, and can become the latest version.',
  removeChannelHint:
    'Lookups of this channel will fail, and retention rules can retire the version that the channel points to.',
  fields: {
    channel: ['Channel'],
    reason: ['Reason'],
    rollBack: ['Roll back these channels'],
    force: [
      'Promote even if the version is not ready',
      'Clients cannot clone this version on a node until the version has been copied to that node.',
    ],
  } satisfies Record<keyof FamilyForm, readonly [string, string?]>,
};

export const resolveTexts = {
  title: 'Find the template to clone on a node',
  channel: 'Channel or version',
  node: 'Node',
  found: (vmid: number, version: string | null) => `VMID ${vmid}, version ${version}`,
  always: 'Look up the current VMID',
  now: 'Clone this version on the selected node',
};

export const ruleFieldTexts: Readonly<Record<keyof RulesForm, readonly [string, string?]>> = {
  name: ['Family name'],
  origin: ['Origin of the templates'],
  'source.image': ['Distribution'],
  'source.cluster': ['Cluster', 'The cluster that builds the templates.'],
  'source.mirror': ['Mirror URL', 'Optional. Replaces the root URL of the publisher.'],
  'source.packages': [
    'Packages',
    'Optional. Separate names with commas, for example qemu-guest-agent, curl.',
  ],
  'originals.names': [
    'Template names',
    'Separate values with commas and use * as a wildcard, for example debian-*.',
  ],
  'originals.tags': ['Tags'],
  'originals.pools': ['Pools'],
  'originals.vmids': ['VMIDs'],
  'originals.clusters': ['Cluster IDs', 'Defaults to all clusters.'],
  'version.from': ['Version source'],
  'version.pattern': ['Version pattern', 'Example: debian-(?<version>.+)'],
  'version.order': ['Version order'],
  latestAfterMinutes: ['Minutes before a ready version becomes the latest version'],
  channels: ['Show channels as tags in Proxmox'],
  'keep.versions': ['Versions to keep'],
  'keep.days': ['Days to keep'],
  removeOriginals: ['Delete the originals of retired versions'],
  graceDays: ['Days before deletion'],
};

const orders: Readonly<Record<string, string>> = {
  SEMVER: 'Semantic version',
  NUMBER: 'Number',
  DATE: 'Date, year first',
  'DD-MM-YYYY': 'Date, DD-MM-YYYY',
  'MM-DD-YYYY': 'Date, MM-DD-YYYY',
};

export const editorTexts = {
  templates: 'Templates',
  origins: { templates: 'Existing templates', image: 'Built from a cloud image' },
  versions: 'Versions',
  sources: { NAME: 'Template name', TAG: 'Tag', CREATED: 'Creation time' },
  orders,
  retention: 'Retention',
  retentionHint:
    'A version is retired if it exceeds all of the retention limits that are set and no channel points to it. Leave both limits empty to keep all versions.',
  removalWarning: 'The original templates of retired versions will be permanently deleted with their disks.',
  preview: 'Preview',
  previewHint: 'Complete the rules to see the matching templates.',
  matches: (count: number) => pluralize(count, 'matching template'),
  version: (version: string | null) => (version === null ? 'No version found' : `Version ${version}`),
  claimed: (family: string) => `Belongs to ${family}`,
  taken: (name: string) => `A family named ${name} already exists. Choose another name or edit that family.`,
  create: 'Create family',
  save: 'Save family',
  saved: (name: string) => `Family ${name} saved.`,
};
