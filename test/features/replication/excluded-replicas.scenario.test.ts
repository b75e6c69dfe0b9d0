import { expect, test } from 'vitest';
import { openScenario } from '../../support/environment/scenario.ts';

async function openReplicated(world = 'three-nodes') {
  const scenario = await openScenario(world);
  if (world === 'three-nodes') await scenario.add(9001, 'alpine-3');
  await scenario.run();
  const replicas = () => scenario.guests().filter(({ vmid }) => vmid < 9000);
  return {
    ...scenario,
    replicas,
    names: () => replicas().map(({ name }) => name),
    remove: (...args: string[]) => scenario.hub('replicate', 'remove', '--yes', ...args),
  };
}

test('replicas that are removed with --exclude-sources are not recreated', async () => {
  const scenario = await openReplicated();
  await scenario.remove('--source', '9000', '--exclude-sources', '--dry-run');
  expect(scenario.replicas()).toHaveLength(4);
  expect(await scenario.hubJson('replicate', 'policy', 'show')).toMatchObject([{ source: 'CLUSTERS_FILE' }]);
  expect(await scenario.remove('--source', '9000', '--exclude-sources')).toMatchObject({ code: 0 });
  await scenario.run();
  expect(scenario.names()).toEqual(['alpine-3-replica', 'alpine-3-replica']);
});

test('--exclude-sources survives a rebuild under a new VMID, and does not exclude the old VMID', async () => {
  const scenario = await openReplicated();
  await scenario.remove('--all', '--exclude-sources');
  await scenario.delete(9001);
  await scenario.add(9002, 'alpine-3');
  await scenario.add(9001, 'firewall');
  await scenario.run();
  expect(scenario.names()).toEqual(['firewall-replica', 'firewall-replica']);
});

test('--exclude-sources says beforehand which other templates it excludes', async () => {
  const scenario = await openReplicated();
  await scenario.add(9002, 'alpine-3', { node: 'pve2' });
  const { stdout } = await scenario.remove('--source', '9001', '--exclude-sources', '--dry-run');
  expect(stdout).toContain('alpine-3 (9002)');
});

test('--exclude-sources excludes an original that has no replica yet', async () => {
  const scenario = await openReplicated();
  await scenario.add(9002, 'firewall');
  expect(await scenario.remove('--source', '9002', '--exclude-sources')).toMatchObject({ code: 0 });
  await scenario.run();
  expect(scenario.names()).not.toContain('firewall-replica');
});

test('the last copies of a deleted original go with a caution, and --exclude-sources stops its rebuild', async () => {
  const scenario = await openReplicated();
  const vmids = scenario
    .replicas()
    .flatMap(({ vmid, name }) => (name === 'alpine-3-replica' ? `${vmid}` : []));
  const caution = /This deletes the last copies/;
  expect((await scenario.remove(...vmids, '--dry-run')).stdout).not.toMatch(caution);
  await scenario.delete(9001);
  await scenario.run();
  expect((await scenario.remove(...vmids.slice(1), '--dry-run')).stdout).not.toMatch(caution);
  expect((await scenario.remove(...vmids, '--exclude-sources')).stdout).toMatch(caution);
  await scenario.add(9002, 'alpine-3');
  await scenario.run();
  expect(scenario.names()).not.toContain('alpine-3-replica');
});

test('--source keeps the last copies of a deleted original that had the same VMID', async () => {
  const scenario = await openReplicated();
  await scenario.delete(9001);
  await scenario.add(9001, 'firewall');
  await scenario.run();
  await scenario.remove('--source', '9000', '9001');
  expect(scenario.names()).toEqual(['alpine-3-replica', 'alpine-3-replica']);
});

test('excluding a node counts its replicas until they are removed, and a class avoids it', async () => {
  const scenario = await openReplicated();
  const exclude = ['replicate', 'policy', 'set', 'lab', 'nodes.exclude=[pve1, pve2]'];
  expect(await scenario.hubJson(...exclude, '--dry-run')).toMatchObject({
    excludedNodes: ['pve1', 'pve2'].map((name) => ({
      name,
      replicaCount: scenario.replicas().filter(({ node }) => node === name).length,
    })),
  });
  expect((await scenario.hub(...exclude)).stdout).toContain('replicate remove --excluded --cluster lab');
  await scenario.remove('--excluded', '--cluster', 'lab');
  expect(await scenario.hubJson(...exclude)).toMatchObject({ excludedNodes: [] });
  await scenario.hub('class', 'create', 'Rust', '--source', '9000', '--students', '2');
  expect(await scenario.hub('class', 'deploy', 'Rust')).toMatchObject({ code: 0 });
  const classGuests = scenario.guests().filter(({ vmid }) => vmid >= 10_000);
  expect(new Set(classGuests.map(({ node }) => node))).toEqual(new Set(['pve3']));
});

test('the preview accounts for every replica that an excluded node holds, including orphans', async () => {
  const scenario = await openReplicated();
  await scenario.delete(9000);
  await scenario.run();
  expect(await scenario.hubJson('replicate', 'policy', 'set', 'lab', 'nodes.exclude=[pve2]')).toMatchObject({
    excludedNodes: [{ name: 'pve2', replicaCount: 2 }],
  });
  expect(await scenario.hubJson('replicate', 'remove', '--excluded', '--dry-run')).toMatchObject({
    remove: [{ name: 'alpine-3-replica' }],
    remaining: [{ code: 'OTHER_REPLICA', guests: [{ name: 'debian-1.0.0-replica', node: 'pve2' }] }],
  });
});

test('the --excluded option removes replicas that the policy excludes', async () => {
  const scenario = await openReplicated();
  const changes = ['mode=ON_DEMAND', 'templates.exclude.names=debian-*', 'nodes.exclude=pve2'];
  await scenario.hub('replicate', 'policy', 'set', 'lab', ...changes);
  expect(await scenario.remove('--excluded')).toMatchObject({ code: 0 });
  expect(scenario.replicas()).toMatchObject([{ name: 'alpine-3-replica', node: 'pve3' }]);
  expect(await scenario.remove('--excluded', '--json')).toMatchObject({ code: 0, stdout: '[]\n' });
});

test('removing replicas with --excluded keeps the last copies of a deleted original', async () => {
  const scenario = await openReplicated();
  await scenario.delete(9000);
  scenario.configure({ replication: { mode: 'SELECTED' } });
  await scenario.remove('--excluded');
  expect(scenario.names()).toEqual(['debian-1.0.0-replica', 'debian-1.0.0-replica']);
});

test('removing replicas with --excluded deletes the replicas that shared storage makes unnecessary', async () => {
  const scenario = await openReplicated('ceph');
  expect(scenario.replicas()).not.toEqual([]);
  scenario.configure({ replication: { sharedStorage: 'skip' } });
  await scenario.remove('--excluded');
  expect(scenario.replicas()).toEqual([]);
});

test('the --all option removes only unprotected replicas', async () => {
  const scenario = await openReplicated();
  const { vmid = 0, node } = scenario.replicas()[0] ?? {};
  await scenario.admin('POST', `/nodes/${node}/qemu/${vmid}/clone`, { newid: '9500', full: '1' });
  await scenario.admin('POST', `/nodes/${node}/qemu/9500/template`);
  await scenario.set(vmid, { protection: '1' });
  await scenario.hub('replicate', 'pause');
  expect(await scenario.remove('--all')).toMatchObject({ code: 0 });
  expect(new Set(scenario.guests().map((guest) => guest.vmid))).toEqual(new Set([vmid, 9000, 9001, 9500]));
});

test('a request to remove replicas is rejected if its selection is missing, ambiguous or unknown', async () => {
  const { hub } = await openScenario('three-nodes');
  expect(await hub('replicate', 'remove')).toMatchObject({ code: 2 });
  expect(await hub('replicate', 'remove', '100', '--all')).toMatchObject({ code: 2 });
  expect((await hub('replicate', 'remove', '--source', '777', '--json')).stderr).toContain(
    'TEMPLATE_NOT_FOUND',
  );
});
