import { formatNumber } from '../components/format.ts';
import type { ClusterRow } from '../live/fragments.ts';
import { pluralize } from './common.ts';

export const clusterStatusLabels: Readonly<Record<ClusterRow['status'], string>> = {
  ONLINE: 'answers',
  DEGRADED: 'answers in part',
  UNREACHABLE: 'does not answer',
  NEVER_SCANNED: 'not scanned yet',
};

export const clustersTexts = {
  title: 'Clusters',
  paused: 'paused',
  noQuorum: 'no quorum',
  old: 'as of',
  oldHint: 'The last scan is older than two intervals: what is shown may have changed.',
  of: (part: number, whole: number) => `${formatNumber(part)} of ${formatNumber(whole)}`,
  never: 'never',
  columns: {
    name: 'Cluster',
    state: 'State',
    nodes: 'Nodes online',
    covered: 'Places covered',
    templates: 'Templates',
    version: 'Proxmox VE',
    scanned: 'Last scan',
  },
};

export const clusterTexts = {
  missing: 'There is no cluster of that id.',
  views: { state: 'State', policy: 'Replication policy' },
  viewsLabel: 'View',
  scan: 'Scan now',
  pause: 'Pause replication',
  resume: 'Resume replication',
  pausedSince: 'Replication was paused',
  by: (name: string) => ` by ${name}`,
  pausedHint: 'Copies under way are finished, no other begins.',
  removed: 'The clusters file no longer names this cluster: what is shown is what was last seen.',
  address: 'Address',
  ownName: 'Its own name',
  lasting: (word: string) => `${word}, for`,
  state: 'State',
  quorum: 'Quorum',
  quorate: { yes: 'yes', no: 'no', unknown: 'not known' },
  certificate: 'Certificate',
  valid: (time: string) => `valid for ${time}`,
  expired: 'expired',
  templates: 'Templates',
  nodes: {
    title: 'Nodes',
    name: 'Node',
    state: 'State',
    guests: 'Guests',
    cpus: 'Processors',
    memory: 'Memory used',
    seen: 'Last seen',
  },
  nodeStates: { ONLINE: 'online', OFFLINE: 'offline', UNKNOWN: 'not known' },
  of: (part: string, whole: string) => `${part} of ${whole}`,
  storages: {
    title: 'Storages',
    name: 'Storage',
    node: 'Node',
    type: 'Type',
    free: 'Free',
    full: 'Used',
    state: 'State',
  },
  noStorages: 'None is known yet. They appear with the next scan.',
  shared: 'shared',
  inactive: 'not active',
  active: 'active',
  loose: {
    title: 'Guests that nothing stands for any more',
    hint: 'They were made by Template Hub. Those that are to go are removed as soon as nothing stands in the way.',
    name: 'Guest',
    node: 'Node',
    made: 'Made as',
    since: 'Since',
    reason: 'Why it is there',
  },
  leftoverRoles: {
    BASE: 'base of a class',
    REPLICA: 'replica',
    STUDENT: 'student’s machine',
    TRANSFER: 'copy from another cluster',
    TEACHER: 'teacher’s machine',
  },
  leaving: 'is being removed',
};

export const linksTexts = {
  title: 'Links to other clusters',
  columns: {
    link: 'Link',
    templates: 'What goes over it',
    copies: 'Copies there',
    transfers: 'On the way',
    next: 'Next',
  },
  link: (from: string, to: string) => `${from} → ${to}`,
  all: 'all originals',
  plan: 'What would be sent',
};

export const findingsTexts = {
  title: 'Examination',
  hint: 'Asks the cluster whether all that is needed is there: rights, storages, clocks, certificate.',
  start: 'Examine',
  levels: { OK: 'good', WARNING: 'look at it', FAILURE: 'to mend' },
  good: (many: number) => `${pluralize(many, 'check')} without a finding`,
};
