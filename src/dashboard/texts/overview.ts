import { formatNumber } from '../components/format.ts';
import { pluralize } from './common.ts';

/** "2 are not possible", "1 is not possible". */
const are = (what: string) => (many: number) => `${formatNumber(many)} ${many === 1 ? 'is' : 'are'} ${what}`;

/** Above this, things are counted instead of named. */
const maxNamed = 3;

/** "beta2 and beta3 are offline"; empty where there are none. */
function formatSubjects(
  names: readonly string[],
  { things, one, more }: Record<'things' | 'one' | 'more', string>,
) {
  const [first] = names;
  if (first === undefined) return '';
  if (names.length === 1) return `${first} ${one}`;
  if (names.length > maxNamed) return `${formatNumber(names.length)} ${things} ${more}`;
  return `${names.slice(0, -1).join(', ')} and ${names.at(-1)} ${more}`;
}

export const coverageTexts = {
  noPlaces: 'No template is known yet',
  all: (many: number) =>
    many === 1 ? 'The one place is covered' : `All ${formatNumber(many)} places are covered`,
  allKnown: (many: number) =>
    `${many === 1 ? 'The one known place is' : `All ${formatNumber(many)} known places are`} covered`,
  share: (covered: number, wanted: number) =>
    `${formatNumber(covered)} of ${pluralize(wanted, 'place')} ${covered === 1 ? 'is' : 'are'} covered`,
  lacking: {
    FAILED: (many: number) => `${formatNumber(many)} failed`,
    NOT_POSSIBLE: are('not possible'),
    UNKNOWN: are('unknown'),
    MISSING: are('missing'),
    BEING_MADE: are('being made'),
    WAITING: are('waiting'),
    OUTDATED: are('outdated'),
  },
  silent: (names: readonly string[]) =>
    formatSubjects(names, { things: 'clusters', one: 'does not answer', more: 'do not answer' }),
  offline: (names: readonly string[]) =>
    formatSubjects(names, { things: 'nodes', one: 'is offline', more: 'are offline' }),
  neverScanned: (name: string) => `${name} was not scanned yet`,
  noQuorum: (name: string) => `${name} has no quorum`,
  partlySeen: (name: string) => `not all of ${name} was seen`,
};

export const overviewTexts = {
  title: 'Overview',
  places: 'Places by state',
  present: 'there',
  clusters: 'Clusters',
  attention: 'What needs attention',
  active: 'Now',
  quiet: 'Nothing is under way.',
  nextRun: 'The next look at what is missing',
  changes: 'Last changes',
  allChanges: 'All changes',
  noChanges: 'Nothing has changed yet.',
};

export const clusterCardTexts = {
  covered: (covered: number, wanted: number) =>
    `${formatNumber(covered)} of ${pluralize(wanted, 'place')} covered`,
  coverage: (name: string) => `Covered places of ${name}`,
  noPlaces: 'No template is known yet.',
  nodes: (online: number, all: number) => `${formatNumber(online)} of ${pluralize(all, 'node')} online`,
  unseenNodes: (all: number) => `${pluralize(all, 'node')}, not seen now`,
  unknown: (many: number) => `${pluralize(many, 'place')}: nobody knows what is there now`,
  version: (version: string) => `Proxmox VE ${version}`,
  scanned: 'Last scan',
  never: 'never',
  pausedSince: 'Replication was paused',
  paused: 'Replication is paused.',
  resume: 'Let it go on',
  scan: 'Scan now',
  offline: (names: readonly string[]) => `${names.join(', ')}: offline`,
};

export const problemTexts = {
  places: (many: number, state: string) => `${pluralize(many, 'place')} ${state}`,
  more: (many: number) => `and ${formatNumber(many)} more`,
  place: (name: string, node: string) => `${name} on ${node}`,
  cut: (known: number) => `Only the first ${formatNumber(known)} templates are looked at.`,
};

export const firstStepsTexts = {
  title: 'No cluster is known yet',
  why: 'Three steps lead to the first one.',
  role: 'On one node of the cluster, make the smallest role that suffices, and a token for it:',
  roleHint: 'On Proxmox VE 7 leave out SDN.Use.',
  file: 'Write the cluster into clusters.json beside the server, with the token that was printed:',
  start:
    'Pin its certificate (compare the fingerprint with “pvenode cert info” on the node), check the file, and start the server again:',
  checkout: 'In a checkout of the sources the command is npm run -s hub -- instead of hub.',
};

/** Commands of the README, which a test compares them with. */
export const firstSteps = {
  role: `pveum role add TemplateHub -privs "VM.Audit VM.Clone VM.Allocate VM.Migrate VM.Config.Options VM.Config.CDROM VM.Config.Disk Datastore.Audit Datastore.AllocateSpace SDN.Use Sys.Audit Pool.Audit"
pveum user add template-hub@pve
pveum acl modify / -user template-hub@pve -role TemplateHub
pveum user token add template-hub@pve hub --privsep 0`,
  file: `[
  {
    "id": "lab",
    "name": "Lab",
    "host": "pve1.example.org",
    "token": "template-hub@pve!hub=00000000-0000-0000-0000-000000000000"
  }
]`,
  start: `hub cluster pin lab
hub config check
hub serve`,
};
