/** Nodes that listen on their own loopback addresses, which macOS does not have. */
import { readdirSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { startSimulator } from '../../src/simulator/simulator.ts';
import { readWorld } from '../../src/simulator/world/schema.ts';
import { ServedLab } from './https-client.ts';
import { createCluster } from './support.ts';

const worldFolder = new URL('../data/worlds/', import.meta.url);

test.each(readdirSync(worldFolder))('each node of the world file %s has a separate address', async (file) => {
  const world = await readWorld(new URL(file, worldFolder));
  const started = await startSimulator({ world });
  onTestFinished(() => started.close());
  const hosts = started.addresses.flatMap(({ node, host }) => (node === undefined ? [] : [host]));
  expect(hosts).toEqual(world.clusters[0]?.nodes.map((_node, index) => `127.0.0.${11 + index}`));
  expect(started.simulator.state().clusters[0]?.guests.some((guest) => guest.template)).toBe(true);
});

async function startLab(): Promise<ServedLab> {
  const nodes = [{ name: 'pve1' }, { name: 'pve2', host: '127.0.0.2' }, { name: 'pve3' }];
  const lab = await ServedLab.start(createCluster({ nodes }));
  onTestFinished(() => lab.simulator.close());
  return lab;
}

test('a powered-off node drops connections to its own address', async () => {
  const lab = await startLab();
  await lab.fault({ kind: 'node-off', node: 'pve2' });
  expect((await lab.send('GET', '/api2/json/version', { node: 'pve2' })).failure).toBe('ECONNRESET');
});

test('a node that the other nodes cannot reach still answers at its own address', async () => {
  const lab = await startLab();
  await lab.fault({
    kind: 'node-unreachable',
    node: 'pve2',
    reason: 'Connection timed out',
    afterMs: 30_000,
  });
  expect((await lab.send('GET', '/api2/json/nodes/pve2/qemu', { node: 'pve2' })).status).toBe(200);
});
