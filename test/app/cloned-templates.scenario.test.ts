/** A rebuild while a user makes a full clone of the old replica, on a server with default settings. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import { buildTemplate, original } from '../campaigns/fault/sweep/world.ts';
import { minute, openFollowedCluster, second, type FollowedCluster } from './support/followed-cluster.ts';

const node = 'pve2';
const listNamed = (cluster: FollowedCluster) =>
  cluster.listTemplates(original.name).filter((guest) => guest.node === node);

async function openRebuiltCluster() {
  const cluster = await openFollowedCluster();
  const vmid = listNamed(cluster)[0]?.vmid ?? 0;
  const guest = buildTemplate(original, { image: 'new' });
  const uuid = '00000000-0000-4000-9000-000000000001';
  const config = { ...guest.config, smbios1: `uuid=${uuid}`, vmgenid: uuid };
  await cluster.change(
    { do: 'remove-guest', vmid: original.vmid, task: true },
    { do: 'add-guest', guest: { ...guest, config } },
  );
  return { cluster, vmid };
}

async function expectInUse(cluster: FollowedCluster) {
  const problems = await cluster.query('{ result: problems { code } }', z.array(z.unknown()));
  expect(await cluster.readWarnings()).toEqual([]);
  expect(problems).toContainEqual({ code: 'TEMPLATES_IN_USE' });
}

async function expectRemovedWithoutFailure(cluster: FollowedCluster, vmid: number) {
  await cluster.wait(7 * minute);
  const runs = await cluster.query(
    '{ result: replicationRuns { nodes { outcome } } }',
    z.object({ nodes: z.array(z.object({ outcome: z.string().nullable() })) }),
  );
  expect(runs.nodes.filter(({ outcome }) => outcome !== 'SUCCEEDED')).toEqual([]);
  expect(cluster.hasGuest(vmid)).toBe(false);
  expect(await cluster.readWarnings()).toEqual([]);
}

test('a replica that is being cloned is in use, and loses its name in the first gap', async () => {
  const { cluster, vmid } = await openRebuiltCluster();
  await cluster.installation.waitFor(cluster.startEndlessClone(node, vmid));
  await cluster.wait(9 * minute);
  expect(listNamed(cluster)).toHaveLength(2);
  await expectInUse(cluster);

  await cluster.wait(5 * minute);
  expect(await cluster.readWarnings()).toEqual(['TAGS_NOT_APPLIED']);

  await cluster.stopClones(node);
  await cluster.wait(20 * second);
  expect(listNamed(cluster)).toMatchObject([{ image: 'new/scsi0' }]);
  await expectRemovedWithoutFailure(cluster, vmid);
});

test('a clone that starts just before the deletion defers it', async () => {
  const { cluster, vmid } = await openRebuiltCluster();
  cluster.beforeRequest(`/qemu/${vmid}`, () => cluster.startEndlessClone(node, vmid));
  await cluster.wait(9 * minute);
  await expectInUse(cluster);

  await cluster.stopClones(node);
  await expectRemovedWithoutFailure(cluster, vmid);
});
