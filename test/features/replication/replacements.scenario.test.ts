import { assert, expect, test } from 'vitest';
import { z } from 'zod';
import { familyOf, labToEdge, openScenario } from '../../support/environment/scenario.ts';

/** Opens a cluster with original 9000 on pve1 and replica 100 on pve2. */
async function openReplicated() {
  const lab = await openScenario('one-template', { families: [familyOf('debian')] });
  await lab.run();
  return {
    ...lab,
    vmids: () =>
      lab
        .guests()
        .map(({ vmid }) => vmid)
        .sort((a, b) => a - b),
    readNotes: async () =>
      z.object({ description: z.string() }).parse(await lab.admin('GET', '/nodes/pve2/qemu/100/config')),
  };
}

test('replicas are not replaced while their original has no disk', async () => {
  const lab = await openReplicated();
  await lab.set(9000, { scsi0: null });
  await lab.run();
  expect(lab.vmids()).toEqual([100, 9000]);
  expect(await lab.resolve('debian@latest', 'pve1')).toBeNull();

  await lab.admin('PUT', '/nodes/pve1/qemu/9000/config', { scsi0: 'local-lvm:3' });
  await lab.run();
  expect(lab.vmids()).toEqual([100, 101, 9000]);
  expect(lab.guests().find(({ vmid }) => vmid === 100)?.name).toMatch(/^previous-100-/);
  expect(await lab.resolve('debian@1.0.0', 'pve2')).toBe(101);
});

test("an unverified template with the original's VMID does not replace the replica on its node", async () => {
  const lab = await openReplicated();
  await lab.delete(9000);
  await lab.hub('scan');
  await lab.add(9000, 'debian-1.0.0', { node: 'pve2', config: await lab.readNotes() });
  await lab.logRestore(9000, 'pve2');
  await lab.run();
  expect(lab.vmids()).toEqual([100, 9000]);
});

test('a replica whose disk was replaced is excluded from lookups until the replica is adopted', async () => {
  const lab = await openReplicated();
  await lab.admin('PUT', '/nodes/pve2/qemu/100/config', { scsi0: 'local-lvm:2' });
  await lab.run();
  await lab.hub('scan');
  expect(await lab.resolve('debian@1.0.0', 'pve2')).toBeNull();

  expect(await lab.hub('template', 'adopt', '100')).toMatchObject({ code: 0 });
  expect(await lab.resolve('debian@1.0.0', 'pve2')).toBe(100);
});

test('a replica on which another user has run a task is not cloned', async () => {
  const lab = await openScenario('three-nodes');
  await lab.run();
  const findReplica = (node: string) => lab.guests().find((guest) => guest.node === node)?.vmid ?? 0;
  await lab.delete(findReplica('pve1'));
  await lab.admin('POST', `/nodes/pve2/qemu/${findReplica('pve2')}/config`, { protection: '0' });
  await lab.apply({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve3' } });
  expect(await lab.run()).toMatchObject({ code: 1 });
  expect(findReplica('pve1')).toBe(0);
});

test('a link copy on which another user has run a task is not cloned', async () => {
  const lab = await openScenario('link', { links: [labToEdge] });
  await lab.run();
  const find = (isReplica: boolean) =>
    lab.guests('edge').find(({ config }) => config['description']?.includes('kind=replica') === isReplica);
  const [copy, replica] = [find(false), find(true)];
  assert(copy && replica);
  await lab.delete(replica.vmid, 'edge');
  await lab.admin('POST', `/nodes/${copy.node}/qemu/${copy.vmid}/config`, { protection: '0' }, 'edge');
  expect(await lab.run()).toMatchObject({ code: 1 });
  expect(find(true)).toBeUndefined();
});

test('a clone of an adopted original can become a new version', async () => {
  const lab = await openReplicated();
  await lab.delete(9000);
  expect(await lab.hub('template', 'adopt', '100', '--as-original')).toMatchObject({ code: 0 });
  await lab.add(9001, 'debian-1.1.0', { config: await lab.readNotes() });
  await lab.hub('scan');
  expect(await lab.resolve('debian@1.1.0', 'pve1')).toBe(9001);
});
