import type { FamilyForm, Version } from '../pages/families/documents.ts';

export const versionStateLabels: Readonly<Record<Version['state'], readonly [word: string, look: string]>> = {
  REPLICATING: ['being replicated', 'busy'],
  READY: ['ready', 'good'],
  RETIRED: ['retired', ''],
  REVOKED: ['revoked', 'bad'],
  GONE: ['originals are gone', 'warn'],
};

export const familiesTexts = {
  title: 'Families',
  none: 'There is no family yet. A family is a line of templates: whoever clones asks for its name, not for a VMID. It stands in the clusters file, or is made by “hub family save”.',
  columns: { name: 'Family', channels: 'Channels' },
  pointsTo: (channel: string, version: string | null) => `${channel}: ${version ?? 'none yet'}`,
};

export const familyTexts = {
  missing: 'There is no family of that name.',
  channels: 'Channels',
  channelColumns: { name: 'Channel', version: 'Version', moved: 'Moved', actions: 'Do' },
  noVersion: 'none yet',
  versions: 'Versions',
  noVersions: 'No original belongs to it yet.',
  versionColumns: {
    name: 'Version',
    state: 'State',
    channels: 'Channels',
    coverage: 'Covered',
    originals: 'Originals',
    appeared: 'Appeared',
    actions: 'Do',
  },
  covered: (covered: number, wanted: number) => `${covered} of ${wanted} places`,
  original: (vmid: number, clusterId: string | null) => `${vmid} in ${clusterId}`,
  clones: (count: number) => `${count} cloned from it`,
  clone: (vmid: number, name: string, node: string) => `${name} (${vmid} on ${node})`,
  moves: 'Moves of its channels',
  moveColumns: { channel: 'Channel', what: 'From, to', at: 'When', who: 'Who', reason: 'Why' },
  moved: (from: string | null, to: string | null) => `${from ?? 'none'} → ${to ?? 'none'}`,
  automatic: 'by itself',
  promote: 'Promote',
  rollback: 'Roll back',
  revoke: 'Revoke',
  titles: {
    promote: (version: string) => `Promote ${version}`,
    rollback: (channel: string) => `Roll back ${channel}`,
    revoke: (version: string) => `Revoke ${version}`,
  },
  rollbackHint: 'The channel goes back to the version before, further where that was revoked.',
  revokeHint: 'Nobody is given this version any more, whatever channel points to it. It can not be undone.',
  fields: {
    channel: ['Channel', 'One that is not there yet is made.'],
    reason: ['Why'],
    force: ['Also when it is not ready', 'Nodes that do not have it yet have nothing to clone then.'],
  } satisfies Record<keyof FamilyForm, readonly [string, string?]>,
};

export const resolveTexts = {
  title: 'What to clone on a node',
  channel: 'Channel or version',
  node: 'Node',
  found: (vmid: number, version: string | null) => `VMID ${vmid}, version ${version}`,
  always: 'Ask for it each time',
  now: 'On the node, as it is now',
};
