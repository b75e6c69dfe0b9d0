import { describe, expect, onTestFinished, test } from 'vitest';
import type { WorldCluster } from '../../../src/simulator/world/schema.ts';
import { serveInProcess } from '../../cli/support.ts';
import { familyOf, labToEdge, openScenario } from '../../support/environment/scenario.ts';

/** Adds the privileges that in-place updates need to every role. */
function allowUpdates(cluster: WorldCluster): WorldCluster {
  const added = ['VM.Config.Memory', 'VM.Config.Network'];
  return {
    ...cluster,
    roles: cluster.roles.map((role) => ({ ...role, privileges: [...role.privileges, ...added] })),
  };
}

async function openReplicated(world: string, options: Parameters<typeof openScenario>[1] = {}) {
  const scenario = await openScenario(world, { families: [familyOf('debian')], ...options });
  await scenario.run();
  return {
    ...scenario,
    config: (vmid: number | null, cluster?: string) =>
      scenario.guests(cluster).find((guest) => guest.vmid === vmid)?.config,
    served: (node = 'pve2') => scenario.resolve('debian@latest', node),
    plan: async () => JSON.stringify(await scenario.hubJson('replicate', 'plan')),
  };
}

const edits = { sshkeys: null, ciuser: 'private-user', net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0,tag=30' };

describe('a change to the original', () => {
  test.for([
    { repair: 'a new copy', change: undefined, vmid: 101 },
    { repair: 'an update in place', change: allowUpdates, vmid: 100 },
  ])('is applied to the replica through $repair', async ({ change, vmid }) => {
    const scenario = await openReplicated('one-template', { change });
    await scenario.set(9000, edits);

    const plan = await scenario.plan();
    expect(plan).toContain('ciuser, net0, sshkeys');
    expect(plan).not.toContain('private-user');
    expect(await scenario.served()).not.toBe(100);
    await scenario.run();

    expect(await scenario.served()).toBe(vmid);
    expect(scenario.guests()).toHaveLength(2);
    expect(scenario.config(vmid)).toMatchObject({
      ciuser: 'private-user',
      net0: expect.stringContaining('tag=30'),
    });
    expect(scenario.config(vmid)).not.toHaveProperty('sshkeys');
    expect(scenario.config(vmid)?.['net0']).not.toContain('BC:24:11:00:00:01');
  });

  test('is detected even if it affects only the cloud-init password, which Proxmox masks', async () => {
    const scenario = await openReplicated('one-template');
    for (const cipassword of ['first', 'second']) {
      await scenario.set(9000, { cipassword });
      await scenario.run();
    }
    const vmid = await scenario.served();
    expect(vmid).not.toBe(9000);
    expect(scenario.config(vmid)).toMatchObject({ cipassword: 'second' });
    expect(await scenario.plan()).not.toContain('SETTINGS_DRIFTED');
  });

  test('is applied to the replica even after the database is lost', async () => {
    const scenario = await openReplicated('one-template', { change: allowUpdates });
    await scenario.set(9000, { memory: '2048' });
    await scenario.run();
    await scenario.set(9000, { memory: '4096' });
    scenario.loseDatabase();
    await scenario.run();
    expect(scenario.config(100)).toMatchObject({ memory: '4096' });
  });

  test('is applied by recreating the replica if Proxmox rejects an in-place update twice', async () => {
    const scenario = await openReplicated('one-template', { change: allowUpdates });
    await scenario.set(9000, { balloon: 'invalid' });
    expect((await scenario.run()).code).toBe(1);
    expect((await scenario.run('--retry')).code).toBe(1);
    await scenario.run('--retry');
    expect(await scenario.served()).toBe(101);
  });

  test("is applied to a container replica without changing the replica's MAC address", async () => {
    const scenario = await openReplicated('one-template', { change: allowUpdates });
    const net0 = 'name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:00:09,type=veth';
    const disks = [{ key: 'rootfs', storage: 'local-lvm', size: '1G' }];
    await scenario.apply({
      do: 'add-guest',
      guest: {
        vmid: 8000,
        type: 'lxc',
        name: 'alpine',
        node: 'pve1',
        template: true,
        disks,
        config: { net0 },
      },
    });
    await scenario.run();
    const before = scenario.config(101)?.['net0'];
    await scenario.set(8000, { memory: '256', net0: `${net0},tag=7` });
    await scenario.run();
    expect(scenario.config(101)).toMatchObject({ memory: '256', net0: expect.stringContaining('tag=7') });
    expect(scenario.config(101)?.['net0']?.split(',').sort()).toEqual(`${before},tag=7`.split(',').sort());
  });

  test.for([
    { repair: 'in place', config: { ciuser: 'new' }, isSameGuest: true },
    { repair: 'with a new transfer', config: { cipassword: '$5$salt$hash' }, isSameGuest: false },
  ])('is applied to a cross-cluster copy (updated $repair)', async ({ config, isSameGuest }) => {
    const scenario = await openReplicated('link', { links: [labToEdge] });
    await scenario.run();
    const before = await scenario.served('edge1');
    const count = scenario.guests('edge').length;
    await scenario.set(9000, Object.fromEntries(Object.entries(config)));
    await scenario.run();
    await scenario.run();
    for (const node of ['edge1', 'edge2'])
      expect(scenario.config(await scenario.served(node), 'edge')).toMatchObject(config);
    expect((await scenario.served('edge1')) === before).toBe(isSameGuest);
    expect(scenario.guests('edge')).toHaveLength(count);
  });
});

describe('a replica', () => {
  test('is excluded from lookups after a manual edit, even if the database is lost', async () => {
    const scenario = await openReplicated('one-template', { change: allowUpdates });
    await scenario.set(100, { memory: '512' });
    await scenario.set(9000, edits);
    scenario.loseDatabase();
    await scenario.run();
    expect(scenario.config(100)).toMatchObject({ memory: '512', ciuser: 'old' });
    expect(await scenario.served()).not.toBe(100);
    expect(await scenario.plan()).toContain('COPY_MODIFIED');
  });

  test.for([
    { repair: 'in place', change: allowUpdates, config: { memory: '512' }, isSameGuest: true },
    { repair: 'by a new copy', change: undefined, config: { serial0: 'socket' }, isSameGuest: false },
  ])('is restored $repair while a linked clone depends on it', async ({ change, config, isSameGuest }) => {
    // On LVM-thin, a linked clone does not depend on its base.
    const useZfs = (cluster: WorldCluster): WorldCluster => ({
      ...(change?.(cluster) ?? cluster),
      storages: cluster.storages.map((storage) =>
        storage.type === 'lvmthin' ? { ...storage, type: 'zfspool', options: { pool: 'tank' } } : storage,
      ),
    });
    const scenario = await openReplicated('one-template', { change: useZfs });
    const vmid = (await scenario.served()) ?? 0;
    await scenario.admin('POST', `/nodes/pve2/qemu/${vmid}/clone`, { newid: '500', full: '0' });
    await scenario.set(vmid, Object.fromEntries(Object.entries(config)));
    await scenario.run();
    const status = await scenario.hub('status', '--json');
    expect(status.stdout).toContain(`template-hub template discard-edits ${vmid} --cluster lab`);

    expect(await scenario.hub('template', 'discard-edits', String(vmid), '--cluster', 'lab')).toMatchObject({
      code: 0,
    });
    const served = await scenario.served();
    expect([served === vmid, served === null]).toEqual([isSameGuest, false]);
    expect(scenario.config(served)).not.toMatchObject(config);
    expect([scenario.config(vmid), scenario.config(500)]).not.toContain(undefined);
    expect((await scenario.hub('status', '--json')).stdout).not.toContain('MODIFIED');
  });

  test('is restored from another cluster if it is a link copy', async () => {
    const scenario = await openReplicated('link', { links: [labToEdge] });
    await scenario.run();
    const vmid = (await scenario.served('edge1')) ?? 0;
    await scenario.set(vmid, { ciuser: 'edited' }, 'edge');
    expect(await scenario.hub('template', 'discard-edits', String(vmid), '--cluster', 'edge')).toMatchObject({
      code: 0,
    });
    expect(await scenario.served('edge1')).toBe(vmid);
    expect(scenario.config(vmid, 'edge')).not.toMatchObject({ ciuser: 'edited' });
  });

  test('is not restored on an excluded node, where no run would repair it', async () => {
    const scenario = await openReplicated('one-template');
    const vmid = (await scenario.served()) ?? 0;
    await scenario.set(vmid, { ciuser: 'edited' });
    expect(await scenario.hub('replicate', 'policy', 'set', 'lab', 'nodes.exclude=pve2')).toMatchObject({
      code: 0,
    });
    expect(await scenario.hub('template', 'discard-edits', String(vmid), '--cluster', 'lab')).toMatchObject({
      code: 1,
    });
    expect((await scenario.hub('status', '--json')).stdout).toContain('"MODIFIED"');
  });

  test('keeps its edits if the request to restore it is rejected', async () => {
    const scenario = await openReplicated('link', { links: [labToEdge] });
    await scenario.run();
    const vmid = (await scenario.served('edge1')) ?? 0;
    await scenario.set(vmid, { ciuser: 'edited' }, 'edge');
    await scenario.apply({ do: 'remove-guest', vmid: 9000 });
    await scenario.run();
    expect(await scenario.hub('template', 'discard-edits', String(vmid), '--cluster', 'edge')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('9000'),
    });
    await scenario.run();
    expect((await scenario.hub('status', '--json')).stdout).toContain('"MODIFIED"');
  });

  test('is replaced after its volume is deleted', async () => {
    const scenario = await openReplicated('one-template');
    await scenario.apply({
      do: 'remove-volume',
      storage: 'local-lvm',
      node: 'pve2',
      name: 'base-100-disk-0',
    });
    expect(await scenario.plan()).toContain('DISK_MISSING');
    expect(await scenario.served()).not.toBe(100);
    await scenario.run();
    expect(await scenario.served()).toBe(101);
    expect(scenario.config(100)).toBeUndefined();
  });
});

test('promoting a version detects that the original template has been rebuilt since the last scan', async () => {
  const scenario = await openReplicated('one-template');
  await scenario.delete(9000);
  await scenario.add(9000, 'debian-1.0.0');
  const outcome = await scenario.hub('family', 'promote', 'debian', '1.0.0', 'stable', '--json');
  expect(outcome.stdout + outcome.stderr).toContain('VERSION_NOT_READY');
});

test('a running server detects a rebuilt original template during a manually requested scan or run', async () => {
  const scenario = await openScenario('one-template', { families: [familyOf('debian')], tls: true });
  const environment = { SCAN_INTERVAL: '0', REPLICATION_INTERVAL: '0' };
  const server = await serveInProcess([], { ...scenario, environment });
  onTestFinished(async () => {
    await server.stop();
  });
  const request = (...args: string[]) => scenario.hubJson(...args, '--server', server.url);
  const rebuild = async () => {
    await scenario.delete(9000);
    await scenario.add(9000, 'debian-1.0.0');
  };
  await request('replicate', 'run');

  await rebuild();
  await request('replicate', 'run', '--vmid', '9000');
  expect(await request('template', 'show', '101')).toMatchObject([{ state: 'PRESENT', sourceVmid: 9000 }]);

  await rebuild();
  await request('scan');
  expect(await request('template', 'show', '101')).toMatchObject([{ state: 'OUTDATED' }]);
});
