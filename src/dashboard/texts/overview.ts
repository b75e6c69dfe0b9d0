import { pluralize } from './common.ts';
import { formatNumber } from './format.ts';

/** Returns a formatter for phrases such as "1 is blocked" and "2 are blocked". */
const formatStateCount = (state: string) => (count: number) =>
  `${formatNumber(count)} ${count === 1 ? 'is' : 'are'} ${state}`;

/** Maximum number of names to list. A longer list is replaced by a count. */
const maxNamed = 3;

/** Formats a phrase such as "beta2 and beta3 are offline". Returns an empty string if there are no names. */
function formatSubjects(
  names: readonly string[],
  { noun, singular, plural }: Record<'noun' | 'singular' | 'plural', string>,
) {
  const [first] = names;
  if (first === undefined) return '';
  if (names.length === 1) return `${first} ${singular}`;
  if (names.length > maxNamed) return `${formatNumber(names.length)} ${noun} ${plural}`;
  return `${names.slice(0, -1).join(', ')} and ${names.at(-1)} ${plural}`;
}

export const coverageTexts = {
  noPlacements: 'No templates found yet',
  all: (count: number) =>
    count === 1 ? 'The only placement is covered' : `All ${formatNumber(count)} placements are covered`,
  allKnown: (count: number) =>
    `${count === 1 ? 'The only known placement is' : `All ${formatNumber(count)} known placements are`} covered`,
  share: (covered: number, required: number) =>
    `${formatNumber(covered)} of ${pluralize(required, 'placement')} ${covered === 1 ? 'is' : 'are'} covered`,
  incomplete: {
    FAILED: (count: number) => `${formatNumber(count)} failed`,
    BLOCKED: formatStateCount('blocked'),
    UNKNOWN: formatStateCount('unknown'),
    MISSING: formatStateCount('missing'),
    IN_PROGRESS: formatStateCount('copying'),
    WAITING: formatStateCount('planned'),
    OUTDATED: formatStateCount('outdated'),
  },
  unreachable: (names: readonly string[]) =>
    formatSubjects(names, { noun: 'clusters', singular: 'is unreachable', plural: 'are unreachable' }),
  offline: (names: readonly string[]) =>
    formatSubjects(names, { noun: 'nodes', singular: 'is offline', plural: 'are offline' }),
  neverScanned: (name: string) => `${name} has not been scanned yet`,
  noQuorum: (name: string) => `${name} has no quorum`,
  partlyScanned: (name: string) => `${name} was only partially scanned`,
};

export const overviewTexts = {
  title: 'Overview',
  replicating: 'Replicating',
  statuses: { good: 'Healthy', busy: 'Pending', warn: 'Warnings', bad: 'Errors' },
  figures: 'Key figures',
  coverage: 'Coverage',
  nodes: 'Nodes online',
  failures: 'Failed runs (24 h)',
  replicaStorage: 'Replica storage',
  storage: 'Storage',
  history: 'View run history',
  clusters: 'Clusters',
  attention: 'Needs attention',
  active: 'Active runs',
  noActiveRuns: 'No active runs',
  nextRun: 'Next replication check',
  changes: 'Recent changes',
  allChanges: 'All changes',
  noChanges: 'No changes yet.',
};

export const clusterCardTexts = {
  covered: (covered: number, required: number) =>
    `${formatNumber(covered)} of ${pluralize(required, 'placement')} covered`,
  coverage: (name: string) => `Coverage of ${name}`,
  noPlacements: 'No templates found yet.',
  nodes: (online: number, all: number) => `${formatNumber(online)} of ${pluralize(all, 'node')} online`,
  unknownNodes: (all: number) => `${pluralize(all, 'node')} (state unknown)`,
  unknown: (count: number) => `${pluralize(count, 'template placement')} in an unknown state`,
  version: (version: string) => `Proxmox VE ${version}`,
  scanned: 'Last scan',
  never: 'Never',
  pausedSince: 'Replication was paused',
  paused: 'Replication is paused.',
  resume: 'Resume replication',
  scan: 'Scan now',
  offline: (names: readonly string[]) => `${names.join(', ')}: offline`,
};

export const problemTexts = {
  count: (count: number) => `${pluralize(count, 'problem')} found.`,
  more: (count: number) => `Show more (${formatNumber(count)})`,
  pending: (count: number) => pluralize(count, 'pending operation'),
  none: 'No action is required',
  templates: 'View templates',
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
  segments: {
    originals: 'Originals',
    replicas: 'Replicas',
    classes: 'Class templates',
    other: 'Other data',
    planned: 'Planned',
  },
  free: (free: string, capacity: string) => `${free} free of ${capacity}`,
  noCapacity: 'Capacity unknown',
  storageHint:
    'Templates are counted at their provisioned size. On thin-provisioned storage, they may occupy less.',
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
