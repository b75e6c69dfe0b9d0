/** Continues from the replica names and the classes that 0.8.0 has left. No later version rewrites them. */
import assert from 'node:assert/strict';
import { expect, onTestFinished, test } from 'vitest';
import { openNamesakeSite } from '../features/placements/support/namesake-site.ts';

/** 0.8.0 left each original the name on its own node, and gave the other nodes to the lower VMID. */
const replicas = [
  { node: 'pve1', image: 'tenant', name: 'namesake-520-together' },
  { node: 'pve2', image: 'ours', name: 'namesake-521-together' },
  { node: 'pve3', image: 'ours', name: 'namesake-521-together' },
  { node: 'pve3', image: 'tenant', name: 'together-replica' },
];

async function openSite() {
  const site = await openNamesakeSite();
  onTestFinished(() => site.hub.close());
  return site;
}

/** Replicates two pools' originals with one name, and names the replicas as 0.8.0 did. */
async function openDividedName() {
  const site = await openSite();
  await site.make(521, 'ours', { name: 'together' });
  await site.make(520, 'tenant', { name: 'together', node: 'pve2' });
  await site.setPool('tenant', [520]);
  await site.settle(3);
  await site.hub.stop();
  await site.hub.runCommand(async ({ context: { store } }) => {
    for (const { node, image, name } of replicas) {
      const vmid = site.listGuests().find((guest) => guest.node === node && guest.image === image)?.vmid;
      assert(vmid);
      await site.simulator.control({ do: 'set-guest', vmid, config: { name } });
      await store.prisma.template.updateMany({ where: { vmid }, data: { name, assignedName: null } });
    }
  });
  const recordedGuests = site.listGuests();
  await site.hub.start();
  return { site, recordedGuests };
}

test('the namesakes are neither copied nor renamed', async () => {
  const { site, recordedGuests } = await openDividedName();
  await site.settle(24);

  expect(site.listGuests()).toEqual(recordedGuests);
  // The tenant keeps pve3 until someone answers the warning, but does not get pve1.
  expect(await site.lookUp('together')).toEqual(['ours', 'tenant', 'tenant']);
  expect(await site.listWarnings()).toEqual(['SAME_NAME_OTHER_POOL']);
});

test("a rebuild after the upgrade does not give its node to another pool's replica", async () => {
  const { site } = await openDividedName();
  await site.delete(521);
  await site.settle();
  await site.make(521, 'rebuilt', { name: 'together' });
  await site.settle();
  expect(await site.lookUp('together')).toEqual(['rebuilt', 'tenant', 'tenant']);
});

test.each([
  ['manual', undefined],
  ['shop', 'SOURCE_NOT_FOUND'],
])("an older class compares names if a template named %s has its source's VMID", async (name, error) => {
  const site = await openSite();
  await site.make(500, 'first', { name: 'manual' });
  await site.settle();
  await site.hub.mutate('createClass', { name: 'linux', clusterId: 'lab', sourceVmid: 500, students: 1 });
  await site.hub.runCommand(({ context: { store } }) =>
    store.prisma.class.updateMany({ data: { sourceProfile: null } }),
  );
  await site.delete(500);
  await site.make(500, 'new', { name });
  await site.settle();
  expect(await site.hub.mutate('deployClass', { classId: 1 })).toBe(error);
});

test("an original without a pool that stood beside a pool's at the upgrade stays unrelated", async () => {
  const site = await openSite();
  await site.make(300, 'ours');
  await site.setPool('templates', [300]);
  await site.settle();
  await site.make(301, 'newer', { name: 'other' });
  await site.settle();
  await site.hub.stop();
  await site.simulator.control({ do: 'set-guest', vmid: 301, config: { name: 'web' } });
  await site.hub.runCommand(({ context: { store } }) =>
    store.prisma.template.updateMany({ where: { vmid: 301 }, data: { name: 'web', poolClaim: null } }),
  );
  await site.hub.start();
  await site.settle(24);
  expect(await site.lookUp()).toEqual(['ours', 'ours', 'ours']);
  expect(await site.listWarnings()).toEqual([]);
});
