import { formatNumber } from '../components/format.ts';
import type { ClusterRow } from '../live/fragments.ts';
import { pluralize } from './common.ts';

export const clusterStatusLabels: Readonly<Record<ClusterRow['status'], string>> = {
  ONLINE: 'Online',
  DEGRADED: 'Degraded',
  UNREACHABLE: 'Unreachable',
  NEVER_SCANNED: 'Never scanned',
};

export const clustersTexts = {
  title: 'Clusters',
  paused: 'Paused',
  noQuorum: 'No quorum',
  stale: 'Last scanned',
  staleHint: 'The last scan was more than two scan intervals ago, so this data may be out of date.',
  of: (part: number, whole: number) => `${formatNumber(part)} of ${formatNumber(whole)}`,
  never: 'Never',
  columns: {
    name: 'Cluster',
    state: 'State',
    nodes: 'Nodes online',
    covered: 'Coverage',
    templates: 'Templates',
    version: 'Proxmox VE',
    scanned: 'Last scan',
  },
};

export const clusterTexts = {
  missing: 'Cluster not found',
  views: { state: 'State', policy: 'Replication policy' },
  viewsLabel: 'View',
  scan: 'Scan now',
  pause: 'Pause replication',
  resume: 'Resume replication',
  pausedSince: 'Replication was paused',
  by: (name: string) => ` by ${name}`,
  pausedHint: 'Copies in progress will finish, but no new copies will start.',
  removed: 'This cluster is no longer in the clusters file. Showing its last known state.',
  address: 'Address',
  pveName: 'Name in Proxmox',
  statusFor: (label: string) => `${label} for`,
  state: 'State',
  quorum: 'Quorum',
  quorate: { yes: 'Yes', no: 'No', unknown: 'Unknown' },
  certificate: 'Certificate',
  valid: (time: string) => `Valid for ${time}`,
  expired: 'Expired',
  templates: 'Templates',
  nodes: {
    title: 'Nodes',
    name: 'Node',
    state: 'State',
    guests: 'Guests',
    cpus: 'CPUs',
    memory: 'Memory used',
    seen: 'Last seen',
  },
  nodeStates: { ONLINE: 'Online', OFFLINE: 'Offline', UNKNOWN: 'Unknown' },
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
  noStorages: 'No storages found yet. They appear after the next scan.',
  shared: 'shared',
  inactive: 'Inactive',
  active: 'Active',
  leftover: {
    title: 'Leftover guests',
    hint: 'Template Hub created these guests but no longer uses them. Guests marked “Pending removal” are deleted automatically once nothing prevents their deletion.',
    name: 'Guest',
    node: 'Node',
    role: 'Role',
    since: 'Since',
    reason: 'Reason',
  },
  leftoverRoles: {
    BASE: 'Class base template',
    REPLICA: 'Replica',
    STUDENT: 'Student VM',
    TRANSFER: 'Cross-cluster copy',
    TEACHER: 'Teacher VM',
  },
  pendingRemoval: 'Pending removal',
};

export const linksTexts = {
  title: 'Links to other clusters',
  columns: {
    link: 'Link',
    templates: 'Templates',
    copies: 'Copies on target',
    transfers: 'Active transfers',
    next: 'Actions',
  },
  link: (from: string, to: string) => `${from} → ${to}`,
  all: 'All originals',
  plan: 'Preview transfers',
};

export const findingsTexts = {
  title: 'Diagnostics',
  hint: 'Checks the cluster’s privileges, storages, clocks and certificate.',
  start: 'Run diagnostics',
  levels: { OK: 'Passed', WARNING: 'Warning', FAILURE: 'Failed' },
  good: (count: number) => `${pluralize(count, 'check')} passed`,
};

export const removalTexts = {
  title: 'Pending removals',
  review: 'Approve removals',
  approve: 'Approve',
  warning: 'Later replication runs will permanently delete these templates.',
  template: 'Template',
  node: 'Node',
  kind: 'Kind',
  original: 'Original',
  copy: 'Copy',
  reason: 'Reason',
  allowed: 'The template will be removed once the deletion checks pass.',
};
