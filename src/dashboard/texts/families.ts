import type { FamilyForm, Version } from '../pages/families/documents.ts';

export const versionStateLabels: Readonly<
  Record<Version['state'], readonly [label: string, variant: string]>
> = {
  REPLICATING: ['Pending', 'busy'],
  READY: ['Ready', 'good'],
  RETIRED: ['Retired', ''],
  REVOKED: ['Revoked', 'bad'],
  GONE: ['Gone', 'warn'],
};

export const familiesTexts = {
  title: 'Families',
  none: 'No families yet. A family groups the versions of a template, so that clients can clone by name instead of by VMID. Define a family in the clusters file or with “hub family save”.',
  columns: { name: 'Family', channels: 'Channels' },
  pointsTo: (channel: string, version: string | null) => `${channel}: ${version ?? 'none yet'}`,
};

export const familyTexts = {
  missing: 'Family not found',
  channels: 'Channels',
  channelColumns: { name: 'Channel', version: 'Version', moved: 'Updated', actions: 'Actions' },
  noVersion: 'None yet',
  versions: 'Versions',
  noVersions: 'No original templates match this family yet.',
  versionColumns: {
    name: 'Version',
    state: 'State',
    channels: 'Channels',
    coverage: 'Coverage',
    originals: 'Originals',
    firstSeen: 'First seen',
    actions: 'Actions',
  },
  covered: (covered: number, required: number) => `${covered} of ${required} required copies`,
  original: (vmid: number, clusterId: string | null) => `${vmid} in ${clusterId}`,
  clones: (count: number) => `Clones (${count})`,
  clone: (vmid: number, name: string, node: string) => `${name} (${vmid} on ${node})`,
  blockers: (count: number) => `Waiting for (${count})`,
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
  removeChannel: 'Remove',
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
  removeChannelHint: 'Lookups of this channel will fail, and retention rules can retire its version.',
  fields: {
    channel: ['Channel', 'The channel is created if it does not exist.'],
    reason: ['Reason'],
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
