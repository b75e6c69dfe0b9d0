import { expect, test } from 'vitest';
import { placeBuild } from '../../../../src/features/builds/plan/placement.ts';
import { imageSourceSchema } from '../../../../src/features/families/index.ts';
import { defaultPolicy } from '../../../../src/features/placements/index.ts';
import { unknownFacts, type ClusterFacts } from '../../../../src/inventory/cluster-facts.ts';
import { node, storage } from '../../replication/plan/support/observed.ts';

const names = ['pve1', 'pve2'];
const observation = {
  nodes: names.map((name) => node(name)),
  storages: names.map((name) => storage(`${name}/local`, { content: ['images', 'import', 'iso'] })),
};
const maintenance = new Set(['pve1']);
const bridges = new Map([['pve1', new Set(['lan'])]]);
const cpuFlags = new Map([['pve1', new Set(['sse2', 'pni', 'popcnt', 'sse4_1', 'sse4_2', 'ssse3'])]]);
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
