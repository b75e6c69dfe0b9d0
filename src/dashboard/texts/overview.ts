import { pluralize } from './common.ts';
import { formatNumber } from './format.ts';

export const verdictTexts = {
  yes: 'Every node can clone its templates',
  no: 'Not every node can clone its templates',
  empty: 'No templates found yet',
  copies: (covered: number, required: number) =>
    `${formatNumber(covered)} of ${pluralize(required, 'placement')} can be cloned.`,
  channels: (count: number) => `${pluralize(count, 'channel')} cannot be resolved.`,
};

export const overviewTexts = {
  title: 'Overview',
  states: { OK: 'Healthy', INFO: 'Pending', WARNING: 'Warnings', ERROR: 'Errors' },
  figures: 'Key figures',
  coverage: 'Coverage',
  nodes: 'Nodes online',
  failures: 'Failed runs (24 h)',
  replicaStorage: 'Replica storage',
  storage: 'Storage',
  history: 'View run history',
  clusters: 'Clusters',
  active: 'Active runs',
  noActiveRuns: 'No active runs',
  nextRun: 'Next replication check',
  changes: 'Recent changes',
  allChanges: 'All changes',
  noChanges: 'No changes yet.',
};

export const clusterCardTexts = {
  covered: (covered: number, required: number) =>
    `${formatNumber(covered)} of ${pluralize(required, 'placement')} can be cloned`,
  coverage: (name: string) => `Coverage of ${name}`,
  noPlacements: 'No templates found yet.',
  nodes: (online: number, all: number) => `${formatNumber(online)} of ${pluralize(all, 'node')} online`,
  unknownNodes: (all: number) => `${pluralize(all, 'node')} (state unknown)`,
  version: (version: string) => `Proxmox VE ${version}`,
  scanned: 'Last scan',
  never: 'Never',
};

export const problemTexts = {
  attention: (count: number) => `Needs attention (${formatNumber(count)})`,
  more: (count: number) => `Show more (${formatNumber(count)})`,
  none: 'No action is required',
  commands: 'Commands',
  requested: (label: string) => `Requested: ${label}.`,
  acknowledge: 'Acknowledge',
  acknowledgeHint: 'The problem will not affect the overall state unless it gets worse or recurs.',
  acknowledged: (count: number) => pluralize(count, 'acknowledged problem'),
  untilLabel: 'Until (optional)',
  until: (time: string) => `Acknowledged until ${time}`,
  reopen: 'Reopen',
  links: {
    runs: 'View run',
    classes: 'View class',
    link: 'View links',
    family: 'View family',
    cluster: 'View cluster',
    template: 'View template',
  },
};

export const chartTexts = {
  used: 'Used',
  reserve: 'Reserve',
  shared: 'Shared',
  free: (free: string, capacity: string) => `${free} free of ${capacity}`,
  throughput: 'Throughput',
  period: 'Period',
  periods: { day: '24 h', week: '7 d', month: '30 d' },
  copied: 'Data copied',
  inProgress: 'In progress',
  runs: 'Finished runs',
  figures: { bytesCopied: 'Finished', succeeded: 'Succeeded', failed: 'Failed', cancelled: 'Cancelled' },
};

export const firstStepsTexts = {
  title: 'No clusters configured',
  description: 'Connect your first cluster in two steps.',
  init: 'Run the guided setup in the server’s working directory:',
  start: 'Stop this server and start it again:',
  checkout: 'In a source checkout, use “npm run -s hub --” instead of “hub”.',
};

/** The setup commands shown when no cluster is configured. A test checks them against the README. */
export const firstSteps = { init: 'hub init', start: 'hub serve' };
