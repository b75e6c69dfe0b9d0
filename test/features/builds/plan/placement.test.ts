import { assert, expect, test } from 'vitest';
import {
  isStagingOnly,
  listUnservedNodes,
  placeBuild,
} from '../../../../src/features/builds/plan/placement.ts';
import { imageSourceSchema } from '../../../../src/features/families/index.ts';
import { defaultPolicy } from '../../../../src/features/placements/index.ts';
import { unknownFacts, type ClusterFacts } from '../../../../src/inventory/cluster-facts.ts';
import type { ObservedStorage } from '../../../../src/inventory/observation.ts';
import { node, storage } from '../../replication/plan/support/observed.ts';

const names = ['pve1', 'pve2'];
const observation = {
  nodes: names.map((name) => node(name)),
  storages: names.map((name) => storage(`${name}/local`, { content: ['images', 'import', 'iso'] })),
};
const maintenance = new Set(['pve1']);
const bridges = new Map([['pve1', new Set(['lan'])]]);
const cpuFlags = new Map([['pve1', new Set(['vmx', 'sse2', 'pni', 'popcnt', 'sse4_1', 'sse4_2', 'ssse3'])]]);
const noAes = { code: 'CPU_UNSUPPORTED', message: expect.stringMatching(/pve1 lacks aes .*options\.cpu/) };

test.each<[string, Partial<ClusterFacts>, string | undefined, object]>([
  ['uses the first node', {}, undefined, { placement: { node: 'pve1' }, checks: [] }],
  ['skips a node in maintenance', { maintenance }, undefined, { placement: { node: 'pve2' } }],
  ['skips a node without the bridge', { bridges }, undefined, { placement: { node: 'pve2' }, checks: [] }],
  [
    'skips an old CPU and warns',
    { cpuFlags },
    undefined,
    { placement: { node: 'pve2' }, checks: [{ severity: 'WARNING', ...noAes }] },
  ],
  ['fails if its node has an old CPU', { cpuFlags }, 'pve1', { checks: [{ severity: 'ERROR', ...noAes }] }],
  ['fails if its node is in maintenance', { maintenance }, 'pve1', { failure: { code: 'NODE_UNAVAILABLE' } }],
  [
    'fails if its node lacks the bridge',
    { bridges },
    'pve1',
    { checks: [{ severity: 'ERROR', code: 'BRIDGE_MISSING' }] },
  ],
])('a build %s', (_title, facts, requested, expected) => {
  const source = imageSourceSchema.parse({ cluster: 'lab', image: 'debian-13', node: requested });
  expect(
    placeBuild({ source, policy: defaultPolicy, observation, facts: { ...unknownFacts, ...facts } }),
  ).toMatchObject(expected);
});

test.each([
  [true, { placement: { disks: { name: 'zfs' } } }],
  [false, { failure: { code: 'NO_SPACE' } }],
])('a build on a small ZFS pool with sparse=%s gives %o', (sparse, expected) => {
  const pool = { ...storage('pve1/zfs', { type: 'zfspool', total: 2 ** 33, available: 2 ** 33 }), sparse };
  const source = imageSourceSchema.parse({
    cluster: 'lab',
    image: 'debian-13',
    node: 'pve1',
    storage: 'zfs',
  });
  const cluster = { ...observation, storages: [...observation.storages, pool] };
  expect(
    placeBuild({ source, policy: defaultPolicy, observation: cluster, facts: unknownFacts }),
  ).toMatchObject(expected);
});

const three = ['pve1', 'pve2', 'pve3'];
const on = (nodes: string[], name: string, overrides: Partial<ObservedStorage>) =>
  nodes.map((item) => storage(`${item}/${name}`, overrides));
const staging = (...extra: string[]) => on(three, 'template-hub', { content: ['import', 'iso', ...extra] });
const thin = on(three, 'local-lvm', { type: 'lvmthin' });
const mixed = [...thin.slice(0, 2), storage('pve3/local-zfs', { type: 'zfspool' })];
const nas = on(three, 'nas', { type: 'nfs', shared: true, available: 2 ** 43 });
const full = thin.map((pool) => ({ ...pool, available: 0 }));

function place(storages: ObservedStorage[], settings: object = {}) {
  const source = imageSourceSchema.parse({ cluster: 'lab', image: 'debian-13', ...settings });
  const policy = { ...defaultPolicy, sharedStorage: 'skip' as const };
  const cluster = { nodes: three.map((name) => node(name)), storages };
  const result = placeBuild({ source, policy, observation: cluster, facts: unknownFacts });
  if ('failure' in result) return result.failure.code;
  const { disks, reach } = result.placement;
  const commands = result.checks.flatMap((check) => check.commands);
  expect(result.checks.map(({ code }) => code)).toEqual(reach.flatMap(({ reason }) => reason?.code ?? []));
  return [
    `${disks.node}/${disks.name}:`,
    ...reach.map((item) => item.storage ?? item.reason?.code),
    ...commands,
  ].join(' ');
}

test.each<[string, ObservedStorage[], string, object?]>([
  ['a NAS', [...staging(), ...thin, ...nas], 'pve1/local-lvm: local-lvm local-lvm local-lvm'],
  [
    'a chosen NAS',
    [...staging(), ...thin, ...nas],
    'pve1/nas: nas SHARED_STORAGE SHARED_STORAGE',
    { storage: 'nas' },
  ],
  [
    'Ceph',
    [...staging(), ...thin, ...on(three, 'ceph', { type: 'rbd', shared: true })],
    'pve1/ceph: ceph ceph ceph',
  ],
  [
    'mixed types',
    [...staging(), ...mixed],
    'pve1/local-lvm: local-lvm local-lvm FORMAT_NOT_CONVERTIBLE pvesm set template-hub --content import,iso,images',
  ],
  [
    'mixed types and conversion',
    [...staging('images'), ...mixed],
    'pve3/local-zfs: local-lvm local-lvm local-zfs',
  ],
  ['mixed types and a NAS', [...staging(), ...mixed, ...nas], 'pve1/local-lvm: local-lvm local-lvm nas'],
  [
    'a node without guest storage',
    [...staging('images'), ...thin.slice(1)],
    'pve2/local-lvm: NO_STORAGE local-lvm local-lvm',
  ],
  [
    'a full node',
    [...staging(), ...full.slice(0, 1), ...thin.slice(1)],
    'pve2/local-lvm: NO_SPACE local-lvm local-lvm',
  ],
  ['full nodes and a NAS', [...staging(), ...full, ...nas], 'NO_SPACE'],
])('a build with %s', (_title, storages, expected, settings) => {
  expect(place(storages, settings)).toBe(expected);
});

test.each([
  ['prefers the old node, which can send to all', undefined, 'pve2', []],
  ['names the old node if it must use an upgraded one', 'pve1', 'pve1', ['pve2']],
])('during a rolling upgrade, a build %s', (_title, requested, chosen, tooOld) => {
  const source = imageSourceSchema.parse({ cluster: 'lab', image: 'debian-13', node: requested });
  const versions = new Map(three.map((name) => [name, name === 'pve2' ? '9.2.11' : '9.3.1']));
  const cluster = { nodes: three.map((name) => node(name)), storages: [...staging(), ...thin] };
  const facts = { ...unknownFacts, versions };
  const result = placeBuild({ source, policy: defaultPolicy, observation: cluster, facts });
  assert('placement' in result);
  expect(result.placement.node).toBe(chosen);
  expect(result.checks).toMatchObject(
    tooOld.map((name) => ({
      severity: 'WARNING',
      code: 'NODE_TOO_OLD',
      message: expect.stringContaining(`Upgrade the target node ${name}`),
    })),
  );
  // The node gets the template after its upgrade.
  expect(listUnservedNodes(result.placement)).toEqual([]);
});

const tooFew = { code: 'TOO_FEW_CPUS', message: expect.stringMatching(/pve1 .*source\.options\.cores/) };

test.each<[string, object, object]>([
  [
    'uses another node and warns',
    {},
    { placement: { node: 'pve2' }, checks: [{ severity: 'WARNING', ...tooFew }] },
  ],
  ['fails if it must use that node', { node: 'pve1' }, { checks: [{ severity: 'ERROR', ...tooFew }] }],
  ['can have one core', { options: { cores: 1 } }, { placement: { node: 'pve1' }, checks: [] }],
])('if a node has one CPU, a build %s', (_title, settings, expected) => {
  const source = imageSourceSchema.parse({ cluster: 'lab', image: 'debian-13', ...settings });
  const cluster = { ...observation, nodes: [node('pve1', { cpus: 1 }), node('pve2', { cpus: 2 })] };
  expect(
    placeBuild({ source, policy: defaultPolicy, observation: cluster, facts: unknownFacts }),
  ).toMatchObject(expected);
});

test('a staging storage that allows disks still gets the image, but is not safe to grant deletion on', () => {
  const source = imageSourceSchema.parse({ cluster: 'lab', image: 'debian-13' });
  const larger = on(three, 'files', { content: ['import', 'iso', 'backup'], available: 2 ** 43 });
  const cluster = {
    nodes: three.map((name) => node(name)),
    storages: [...staging('images'), ...larger, ...thin],
  };
  expect(
    placeBuild({ source, policy: defaultPolicy, observation: cluster, facts: unknownFacts }),
  ).toMatchObject({
    placement: { imports: { name: 'template-hub' } },
  });
  expect(staging('images').some(isStagingOnly)).toBe(false);
});

const copies = { first: 90_000, last: 99_999 };
const low = { first: 500, last: 599 };

test.each([
  [[copies, low], { placement: { vmids: low } }],
  [[copies], { failure: { code: 'SOURCE_UNTRUSTED' } }],
])('a build stays in the trusted ranges %j if next-id excludes the first', (vmidRanges, expected) => {
  const source = imageSourceSchema.parse({ cluster: 'lab', image: 'debian-13' });
  const policy = { ...defaultPolicy, vmidRange: copies };
  const cluster = { ...observation, trust: { pools: [], vmidRanges } };
  const facts = { ...unknownFacts, vmidRule: { range: { first: 100, last: 9999 }, isUnique: false } };
  expect(placeBuild({ source, policy, observation: cluster, facts })).toMatchObject(expected);
});
