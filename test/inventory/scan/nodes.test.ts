import { expect, it } from 'vitest';
import { observeNodes, observeStorages } from '../../../src/inventory/scan/nodes.ts';
import type { ClusterStatus } from '../../../src/proxmox/endpoints/cluster.ts';

const nothing = { nodes: [], guests: [], storages: [] };
const member = (online: boolean): ClusterStatus => ({
  quorate: true,
  members: [{ name: 'pve1', nodeId: 1, online, local: false }],
});

it.each([
  ['ONLINE', 'online', member(true)],
  ['ONLINE', 'online', undefined],
  ['OFFLINE', 'online', member(false)],
  ['OFFLINE', 'offline', member(true)],
  ['OFFLINE', undefined, member(false)],
  ['UNKNOWN', undefined, member(true)],
  ['UNKNOWN', 'unknown', undefined],
])(
  'observeNodes reports a node as %s if its resource status is %s and the cluster membership is %j',
  (state, status, members) => {
    const nodes = status === undefined ? [] : [{ node: 'pve1', status }];
    const [seen] = observeNodes({ ...nothing, nodes }, members);
    expect(seen).toMatchObject({ name: 'pve1', state, listed: state === 'ONLINE', guests: 0 });
    expect(seen?.failure?.code).toBe(state === 'ONLINE' ? undefined : `NODE_${state}`);
  },
);

it('observeStorages returns the storages with their free space, sorted by node and name', () => {
  const storage = (node: string, name: string, more = {}) => ({
    node,
    storage: name,
    available: true,
    shared: false,
    content: [],
    ...more,
  });
  const storages = [
    storage('pve2', 'a', { total: 10 }),
    storage('pve1', 'b', { total: 10, used: 4, type: 'dir' }),
    storage('pve1', 'a', { used: 4 }),
    storage('pve1', 'c', { total: 10, used: 11 }),
  ];
  const seen = observeStorages({ ...nothing, storages });
  expect(seen.map(({ node, name, type, available }) => [node, name, type, available])).toEqual([
    ['pve1', 'a', 'unknown', undefined],
    ['pve1', 'b', 'dir', 6],
    ['pve1', 'c', 'unknown', 0],
    ['pve2', 'a', 'unknown', undefined],
  ]);
});
