/** Tests that no node returns to a displaced original while the current one is rebuilt, with default settings. */
import { expect, onTestFinished, test } from 'vitest';
import { openNamesakeSite, type SiteOptions } from './support/namesake-site.ts';

const everywhere = (image: string | null) => [image, image, image];
const unconverted = { template: false };

/** 301 has displaced 300. */
async function open(options?: SiteOptions, storage?: string) {
  const site = await openNamesakeSite(options);
  onTestFinished(() => site.hub.close());
  await site.make(300, 'old', { storage });
  await site.settle();
  await site.make(301, 'current', { storage });
  await site.settle();
  return {
    ...site,
    /** Lists the images that a tool gets which clones `web-replica` in Proxmox. */
    listNamed: () => site.listGuests().flatMap(({ name, image }) => (name === 'web-replica' ? image : [])),
  };
}

test.each([
  ['VMID', 301, 'packer-1'],
  ['name', 302, 'web'],
])('the nodes wait for a guest with the %s of the deleted original', async (_match, vmid, name) => {
  const site = await open({ moreEdgeNodes: [] });
  await site.delete(301);
  await site.make(vmid, 'installing', { ...unconverted, name });
  await site.settle();
  await site.hub.stop();
  await site.hub.start();
  await site.settle(1);
  expect(await site.lookUp()).toEqual(everywhere(null));
  expect(site.listNamed()).toEqual(['current', 'current']);
  expect(await site.lookUp('web', 'edge')).toEqual(['current']);
  expect(await site.findProblem('REBUILD_AWAITED')).toMatchObject({
    severity: 'INFO',
    summary: expect.stringContaining(`${name} (${vmid})`),
  });
  expect(await site.listWarnings()).toEqual([]);

  await site.delete(vmid);
  await site.make(vmid, 'new', { node: 'pve2' });
  for (let polls = 0; polls < 12; polls += 1) {
    await site.hub.wait(15_000);
    expect([...(await site.lookUp()), ...site.listNamed()]).not.toContain('old');
  }
  expect(await site.lookUp()).toEqual(everywhere('new'));
});

test('the nodes wait on shared storage too, but only for two hours', async () => {
  const site = await open({ policy: { sharedStorage: 'skip' } }, 'nas');
  await site.delete(301);
  await site.make(301, 'installing', unconverted);
  await site.settle();
  expect(await site.lookUp()).toEqual(everywhere(null));
  await site.settle(2);
  expect(await site.lookUp()).toEqual(everywhere('old'));
});

test('a guest that comes just after the scan of the deletion takes the name back, until it gets the printed name', async () => {
  const site = await open();
  await site.delete(301);
  await site.hub.wait(45_000);
  expect(site.listNamed()).toEqual(['old', 'old']);
  await site.make(301, 'installing', unconverted);
  await site.settle();
  expect(await site.lookUp()).toEqual(everywhere(null));
  expect(site.listNamed()).toEqual(['current', 'current']);

  const note = await site.findProblem('REBUILD_AWAITED');
  expect(JSON.stringify(note?.remedies)).toContain('qm set 301 --name own-301');
  await site.simulator.control({ do: 'set-guest', vmid: 301, config: { name: 'own-301' } });
  await site.settle();
  expect(await site.lookUp()).toEqual(everywhere('old'));
});

test("a rollback is immediate beside an earlier guest and a tenant's, and outlasts the next attempt", async () => {
  const site = await open();
  await site.make(400, 'server', unconverted);
  await site.hub.mutate('scanCluster', { clusterId: 'lab' });
  await site.grant('tenant@pve', '/vms/500', 'PVEVMAdmin');
  await site.delete(301);
  await site.make(500, 'forged', unconverted);
  await site.settle();
  expect(await site.lookUp()).toEqual(everywhere('old'));

  await site.make(301, 'installing', unconverted);
  await site.settle();
  expect(await site.lookUp()).toEqual(everywhere('old'));
  expect(site.listNamed()).toEqual(['old', 'old']);
});

test('the poll finds a guest that gets the name under another VMID a minute after the deletion', async () => {
  const site = await open();
  await site.hub.mutate('scanCluster', { clusterId: 'lab' });
  await site.delete(301);
  await site.hub.wait(60_000);
  expect(site.listNamed()).toEqual(['old', 'old']);
  await site.make(302, 'installing', unconverted);
  await site.hub.wait(60_000);
  expect(await site.lookUp()).toEqual(everywhere(null));
  expect(site.listNamed()).toEqual(['current', 'current']);
});
