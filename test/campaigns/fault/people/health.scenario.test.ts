import { expect, test } from 'vitest';
import { formatMarker, unknownGeneration } from '../../../../src/inventory/lineage/marker.ts';
import { listAliasDefects, listAliasEvents } from './aliases.ts';
import { listSilentLookups, listUnreported } from './health.ts';
import { checkRemoval, createModel, type Build } from './model.ts';
import { listLastingProblems, listRefutedProblems } from './stale-problems.ts';
import type { HealthView, Lookup, Problem } from './view.ts';
import { alias, dayMs, intendedRules, type Guest } from './world.ts';

function guest(vmid: number, overrides: Partial<Guest> = {}): Guest {
  const identity = { clusterId: 'lab', id: `id-${vmid}`, vmid, type: 'qemu', node: 'pve2' } as const;
  const config = { scsi0: 'disk', ciuser: 'admin' };
  const state = { template: true, running: false, lock: undefined, config };
  return { ...identity, ...state, name: 'debian-1.0.0', image: 'one', ...overrides };
}

function problem(overrides: Partial<Problem>): Problem {
  const cause = { kind: 'BLOCKED', code: 'NO_SPACE', severity: 'WARNING', subject: 'replicas' };
  const { commands = [] } = overrides;
  const steps = commands.map((command) => ({ command, node: null, clusterId: null }));
  const remedy = { label: '', caution: null, isDestructive: false, deletesLastCopies: false, steps };
  const advice = { summary: '', message: '', commands, remedies: [remedy] };
  return { ...cause, ...advice, clusterId: 'lab', nodes: ['pve2'], vmid: 9000, ...overrides };
}

const failed: Lookup = {
  clusterId: 'lab',
  node: 'pve2',
  name: 'stable',
  isChannel: true,
  isRequired: true,
  images: ['one'],
  served: undefined,
};
const build = { image: 'one', originalId: 'id-9000', settings: 'admin', graceFrom: 0, discarded: false };

function view(reported: Problem, overrides: Partial<HealthView> = {}): HealthView {
  return {
    guests: [guest(9000, { node: 'pve1' }), guest(9001, { node: 'pve1', image: 'two' }), guest(200)],
    model: {
      ...createModel(),
      builds: [{ ...build, names: ['debian-1.0.0'], vmids: [9000], revoked: false }],
    },
    aliasedChannel: 'stable',
    storage: 'thin',
    offlineNodes: [],
    fullNodes: [],
    volumes: [],
    restrictedClusters: [],
    lookups: [failed],
    problems: [reported],
    isAfterRun: false,
    ...overrides,
  };
}

const channel = { code: 'CHANNEL_REVOKED', vmid: null, message: 'debian@stable cannot be cloned' };
const offline = { kind: 'UNAVAILABLE', code: 'NODE_OFFLINE', subject: 'cluster', vmid: null };
const pending = { kind: 'PENDING', severity: 'INFO' };
const link = { subject: 'link', nodes: [] };
const storage = { code: 'STORAGE_LOW', subject: 'storage', vmid: null };
const run = { code: 'RUN_FAILED', subject: 'runs', nodes: [], vmid: null };
const description = formatMarker({
  kind: 'link-copy',
  vmid: 200,
  source: 9000,
  generation: unknownGeneration,
  token: 'token',
  transfer: { from: 'lab', to: 'edge', via: 300, at: 1 },
});
const linked = {
  guests: [guest(9000), guest(200, { clusterId: 'edge', config: { ciuser: 'admin', description } })],
  lookups: [{ ...failed, clusterId: 'edge' }],
};
const restored = { ...linked, model: { ...createModel(), beforeRestore: new Set(['id-200']) } };

test.each<[string, Partial<Problem>, Partial<HealthView>, boolean]>([
  ['no problem', {}, { problems: [] }, true],
  ['a blocked copy', {}, {}, false],
  ['a blocked copy on another node', { nodes: ['pve3'] }, {}, true],
  ['a blocked copy of another build', { vmid: 9001 }, {}, true],
  [
    'blocked copies of both builds',
    { vmid: 9001, commands: ['template-hub replicate run --vmid 9001 9000'] },
    {},
    false,
  ],
  [
    'a remedy for another build',
    { vmid: 9001, commands: ['template-hub replicate run --vmid 9001'] },
    {},
    true,
  ],
  ['a problem with the channel', channel, {}, false],
  ['a problem with another channel', { ...channel, message: 'debian@latest' }, {}, true],
  ['an offline node', offline, {}, false],
  ['a full storage', { ...storage, severity: 'ERROR' }, {}, false],
  ['a full storage on another node', { ...storage, severity: 'ERROR', nodes: ['pve3'] }, {}, true],
  ['a storage that is almost full', storage, {}, true],
  ['a failed run', run, {}, true],
  ['a failed run after the transfer', run, linked, true],
  ['a failed run before the transfer of a restored original', run, restored, false],
  ['a tag failure', { subject: 'tags', vmid: 200 }, {}, true],
  ['a waiting copy', pending, {}, false],
  ['a copy that still waits after a run', pending, { isAfterRun: true }, true],
  ['a mere note', { severity: 'INFO' }, {}, true],
  ['a blocked transfer to another cluster', link, {}, true],
  ['a blocked transfer to its cluster', link, { lookups: [{ ...failed, clusterId: 'edge' }] }, false],
])('judges a failed lookup with %s', (_title, reported, overrides, isSilent) => {
  expect(listSilentLookups(view(problem(reported), overrides))).toHaveLength(Number(isSilent));
});

const copy = (code: string, subject = 'templates') => ({ code, subject, vmid: 200 });
const marked = (set: 'edited' | 'foreign') => ({ model: { ...createModel(), [set]: new Set(['id-200']) } });
const volid = 'thin:vm-200-disk-0';
const leftVolume = {
  code: 'UNREFERENCED_VOLUMES',
  subject: 'volumes',
  vmid: null,
  commands: [`pvesm free ${volid} # as root on pve2`],
};
const noSpace = { message: 'The copies planned for storage pve2/thin need 4 MiB' };
const device = { code: 'SOURCE_USES_HOST_DEVICES', message: 'Remove hostpci0' };
const behind = { code: 'ALIAS_BEHIND', subject: 'family debian', vmid: null };
const taken = { code: 'ALIAS_TAKEN', severity: 'ERROR', vmid: 200 };
const holder = guest(200, { name: alias });
const oldHolder = guest(201, { name: alias, image: 'old' });
function withModel(changes: Partial<HealthView['model']>) {
  const { model } = view(problem({}));
  const builds = model.builds.flatMap((item): Build[] => [
    item,
    { ...item, image: 'old', names: ['debian-0.9'] },
  ]);
  return { model: { ...model, builds, ...changes } };
}
const conflict = { code: 'FAMILY_WARNING', clusterId: null, vmid: null, message: 'debian (9000 in lab)' };
const restoredOriginal = withModel({
  builds: [{ ...build, names: ['debian-1.0.0'], vmids: [9005, 9000], revoked: true }],
});
const volumeOn = (node: string) => ({ volumes: [{ clusterId: 'lab', node, volid }] });

test.each<[Partial<Problem>, Partial<HealthView>, Partial<HealthView>]>([
  [leftVolume, volumeOn('pve2'), volumeOn('pve1')],
  [leftVolume, volumeOn('pve2'), { ...volumeOn('pve2'), guests: [guest(200, { config: { scsi0: volid } })] }],
  [offline, { offlineNodes: ['pve2'] }, {}],
  [{ ...offline, nodes: ['pve2', 'pve3'] }, { offlineNodes: ['pve2', 'pve3'] }, { offlineNodes: ['pve2'] }],
  [{ code: 'STORAGE_LOW', subject: 'storage thin', vmid: null }, { fullNodes: ['pve2'] }, {}],
  [noSpace, { fullNodes: ['pve2'] }, { fullNodes: ['pve3'] }],
  [noSpace, { fullNodes: ['pve2'] }, { fullNodes: ['pve2'], storage: 'other' }],
  [{ ...noSpace, ...link }, { fullNodes: ['pve2'] }, {}],
  [device, { guests: [guest(9000, { config: { hostpci0: '01:00' } })] }, {}],
  [{ code: 'SOURCE_LOCKED' }, { guests: [guest(9000, { lock: 'backup' })] }, {}],
  [
    { code: 'PRIVILEGE_MISSING', subject: 'privileges for classes', vmid: null },
    { restrictedClusters: ['lab'] },
    { restrictedClusters: ['edge'] },
  ],
])('accepts %j only while it has a cause', (reported, withCause, withoutCause) => {
  expect(listRefutedProblems(view(problem(reported), withCause))).toEqual([]);
  expect(listRefutedProblems(view(problem(reported), withoutCause))).toHaveLength(1);
});

test.each([{}, pending])('a missing bridge is never the cause: %j', (reported) => {
  expect(listRefutedProblems(view(problem({ ...reported, code: 'BRIDGE_MISSING' })))).toHaveLength(1);
});

const taggedHolder = { ...holder, config: { tags: 'channel-stable' } };
const unconfirmed = { stable: 'one', recoveredStable: ['one'] };

test.each<[Partial<Problem>, Partial<HealthView>]>([
  [offline, { offlineNodes: ['pve2'] }],
  [taken, { ...marked('foreign'), guests: [holder] }],
  [
    { code: 'PROMOTIONS_UNCONFIRMED', severity: 'ERROR' },
    { ...withModel(unconfirmed), guests: [taggedHolder] },
  ],
])('requires the problem %j', (reported, state) => {
  expect(listUnreported(view(problem(reported), state))).toEqual([]);
  expect(listUnreported(view(problem({}), state))).toHaveLength(1);
});

const renamed = { ...holder, name: 'debian-1.0.0-replica' };
const rival = guest(100, { name: alias, node: 'pve3' });
const rivalled = { foreign: new Set([rival.id]) };

test.each<[string, Guest[], Guest[], Partial<HealthView['model']>, number]>([
  ['a handover', [holder, oldHolder], [holder], {}, 0],
  ['a rename without a successor', [holder], [renamed], {}, 1],
  ['a successor on another node', [holder], [{ ...oldHolder, node: 'pve3' }], {}, 1],
  ['the withdrawal of an edited holder', [holder], [renamed], { edited: new Set([holder.id]) }, 0],
  ['a handover before the confirmation', [taggedHolder], [oldHolder], unconfirmed, 1],
  ["a first use despite a user's template", [rival], [rival, holder], rivalled, 1],
  ["a first use despite a user's VM", [{ ...rival, template: false }], [holder], rivalled, 0],
  ['a later use', [rival], [rival, holder], { ...rivalled, aliasedClusters: new Set(['lab']) }, 0],
])('counts the wrong alias changes in %s', (_title, ...[before, after, changes, count]) => {
  expect(listAliasEvents({ ...withModel(changes), aliasedChannel: 'stable' }, before, after)).toHaveLength(
    count,
  );
});

const original = guest(9000);
const serving = (item: Guest) => ({ lookups: [{ ...failed, served: item }] });

test.each<[string, Guest[], Partial<Problem>, Partial<HealthView>, number]>([
  ['the copy that the lookup returns', [holder], {}, serving(holder), 0],
  ['another copy', [oldHolder, renamed], behind, serving(renamed), 1],
  ['two holders', [holder, oldHolder], {}, serving(holder), 1],
  ['an edited holder', [holder], {}, withModel({ edited: new Set([holder.id]) }), 1],
  ['a replica next to the original', [holder, original], {}, serving(original), 0],
  ['no replica next to the original', [original], {}, serving(original), 1],
  ['a reported lack of a holder', [], { ...behind, code: 'ALIAS_MISSING' }, {}, 0],
  ['a reported previous version', [oldHolder], behind, {}, 0],
  ['an unreported previous version', [oldHolder], {}, {}, 1],
  ['a mere note after a run', [oldHolder], { ...behind, severity: 'INFO' }, { isAfterRun: true }, 1],
  ['a node that is not required', [], {}, { lookups: [{ ...failed, isRequired: false }] }, 0],
])('counts the alias defects of %s', (_title, ...[guests, reported, state, count]) => {
  expect(listAliasDefects(view(problem(reported), { ...withModel({}), guests, ...state }))).toHaveLength(
    count,
  );
});

test.each<[string, Partial<Problem>, Partial<HealthView>, number]>([
  ["a user's guest", copy('UNVERIFIED'), marked('foreign'), 0],
  ['the same VMID in another cluster', { ...copy('UNVERIFIED'), clusterId: 'edge' }, marked('foreign'), 1],
  ['a replica', copy('SURPRISE'), {}, 1],
  ['a stalled removal', { ...pending, code: 'IN_GRACE_PERIOD', subject: 'removals' }, {}, 1],
  ['a guest that is gone', copy('UNVERIFIED'), { ...marked('foreign'), guests: [] }, 1],
  ['a restored original', conflict, restoredOriginal, 0],
  ['an untouched original', conflict, {}, 1],
  ['the removal of a restored original', { subject: 'removals' }, restoredOriginal, 1],
  ['no guest', run, marked('foreign'), 1],
])('counts a final problem about %s', (_title, reported, state, count) => {
  expect(listLastingProblems(view(problem(reported), state))).toHaveLength(count);
});

test.each([
  { restored: ['id-200'], guests: [guest(201)], isSafe: true },
  { restored: ['id-200'], guests: [], isSafe: false },
  { restored: [], guests: [guest(201)], isSafe: false },
])(
  'an edited copy may be deleted only after a restore has replaced it: %#',
  ({ restored, guests, isSafe }) => {
    const model = { ...view(problem({})).model, edited: new Set(['id-200']), restored: new Set(restored) };
    expect(checkRemoval(guest(200), { model, guests, rules: intendedRules, now: 0 }) === undefined).toBe(
      isSafe,
    );
  },
);

test.each([
  ['was adopted into the family and is retired', {}, true],
  ['was not adopted', { isAdopted: false }, false],
  ['was renamed out of the family', { name: 'adopted-9100' }, false],
  ['is among the versions to keep', { name: 'debian-2.0.0-replica' }, false],
  ['is in its grace period', { now: dayMs - 1 }, false],
  ['has had no decision since the database was lost', { recovered: ['one'] }, false],
])("whether a user's guest may be deleted if it %s", (_title, change, isSafe) => {
  const defaults = { name: 'debian-1.0.0-replica', isAdopted: true, now: dayMs, recovered: [] };
  const { name, isAdopted, now, recovered } = { ...defaults, ...change };
  const restored = guest(9100, { name });
  const builds: Build[] = [
    { ...build, names: ['debian-1.0.0'], vmids: [9000], revoked: false },
    { ...build, image: 'two', originalId: 'id-9001', names: ['debian-2.0.0'], vmids: [9001], revoked: false },
  ];
  const model = { ...createModel(), builds, foreign: new Set([restored.id]), recovered: new Set(recovered) };
  if (isAdopted) model.adoptedOriginals.set(restored.id, 0);
  const guests = [restored, guest(9000), guest(9001, { image: 'two' })];
  expect(checkRemoval(restored, { model, guests, rules: intendedRules, now }) === undefined).toBe(isSafe);
});
