/** Tests the capabilities that only Proxmox knows: storage plugins, CPU flags and custom CPU models. */
import { expect, test } from 'vitest';
import type { WorldCluster } from '../../../src/simulator/world/schema.ts';
import { labToEdge, openScenario } from '../../support/environment/scenario.ts';

/** Makes the plugin support linked clones, and gives pve2 an old CPU. */
function toMixed(cluster: WorldCluster): WorldCluster {
  return {
    ...cluster,
    nodes: cluster.nodes.map((node) => ({ ...node, missingCpuFlags: node.name === 'pve2' ? ['avx2'] : [] })),
    storages: cluster.storages.map((storage) => (storage.plugin ? { ...storage, type: 'rbd' } : storage)),
  };
}

test('replication skips a storage plugin without linked clones', async () => {
  const scenario = await openScenario('storage-plugin');
  await scenario.run();
  expect(scenario.state().counts.clones).toBe(0);
  expect(JSON.stringify(await scenario.hubJson('replicate', 'plan'))).toContain('STORAGE_CANNOT_HOLD_BASES');
});

test('a link skips a storage plugin without linked clones', async () => {
  const scenario = await openScenario('link', {
    links: [labToEdge],
    change: (cluster) => ({
      ...cluster,
      storages: cluster.storages.map((storage) =>
        cluster.id === 'edge' && storage.id === 'local-lvm'
          ? { ...storage, type: 'lvm', plugin: 'drbd' }
          : storage,
      ),
    }),
  });
  await scenario.add(500, 'other', { node: 'edge1' }, 'edge');
  expect(await scenario.hubJson('link', 'plan')).toMatchObject([
    { lines: [{ reasonCode: 'STORAGE_CANNOT_HOLD_BASES' }] },
  ]);
});

test('a class avoids a node on which its CPU type cannot start', async () => {
  const scenario = await openScenario('storage-plugin', { change: toMixed });
  await scenario.set(9000, { cpu: 'x86-64-v3' });
  await scenario.hub('scan');
  await scenario.hub('class', 'create', 'c', '--cluster', 'lab', '--source', '9000', '--students', '2');
  expect((await scenario.hub('class', 'deploy', '1', '--dry-run')).stdout).toMatch(/pve2 lacks avx2/);
  await scenario.hub('class', 'deploy', '1');
  const students = scenario.guests().filter(({ name }) => /^c-\d$/.test(name ?? ''));
  expect(students).toMatchObject([{ node: 'pve1' }, { node: 'pve1' }]);
  await scenario.admin('POST', '/nodes/pve1/qemu/9000/clone', { newid: '700', target: 'pve2' });
  await expect(scenario.admin('POST', '/nodes/pve2/qemu/700/status/start')).rejects.toThrow(/QEMU exited/);
});

test.each([
  ['9.2.11', 0],
  ['8.4.21', 1],
])('without Mapping.Use, Proxmox VE %s gets %i copies of a custom CPU model', async (version, clones) => {
  const scenario = await openScenario('link', {
    change: (cluster) => ({ ...cluster, version: cluster.id === 'edge' ? version : cluster.version }),
  });
  await scenario.add(500, 'custom', { node: 'edge1', config: { cpu: 'custom-lab' } }, 'edge');
  const plan = JSON.stringify(await scenario.hubJson('replicate', 'plan', '--cluster', 'edge'));
  expect(plan.includes('Mapping.Use on /mapping/cpu/lab')).toBe(clones === 0);
  await scenario.run('--cluster', 'edge');
  expect(scenario.guests('edge')).toHaveLength(1 + clones);
});
