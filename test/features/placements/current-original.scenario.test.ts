import { describe, expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { openNamesakeSite, type NamesakeSite, type SiteOptions } from './support/namesake-site.ts';

async function open(options?: SiteOptions) {
  const site = await openNamesakeSite(options);
  onTestFinished(() => site.hub.close());
  return site;
}

/** Returns the image that the lookup by VMID gives on each node. */
async function readDistribution({ hub, readImage }: NamesakeSite, vmid: number) {
  const shape = z.object({ nodes: z.record(z.string(), z.object({ vmid: z.int() })) });
  const { nodes } = await hub.get(`/api/templates/nodes?vmid=${vmid}`, shape);
  return Object.fromEntries(Object.entries(nodes).map(([node, item]) => [node, readImage(item.vmid)]));
}

async function listByName({ hub }: NamesakeSite, name: string) {
  const rows = await hub.get(`/api/templates/by-name/${name}`, z.array(z.object({ proxmox_vmid: z.int() })));
  return rows.map((row) => row.proxmox_vmid);
}

test.each(['namesake-1-x', 'namesake-1-name'])("a user's template may be named %s", async (name) => {
  const site = await open();
  await site.make(500, 'old', { name });
  await site.settle();
  expect(await site.lookUp(name)).toEqual(['old', 'old', 'old']);
  expect(await listByName(site, name)).toHaveLength(3);

  await site.make(501, 'new', { name });
  await site.settle();
  expect(await site.lookUp(name)).toEqual(['new', 'new', 'new']);
  const listed = await listByName(site, name);
  expect([listed[0], listed.at(-1)]).toEqual([501, 500]);
  expect(await site.listWarnings()).toEqual([]);
});

test('a lookup by VMID gives one image, and the list by name has every original', async () => {
  const site = await open();
  await site.make(500, 'old');
  await site.make(600, 'old', { node: 'pve2' });
  await site.settle(24);
  await site.make(601, 'new', { node: 'pve2' });
  await site.make(400, 'tenant', { node: 'pve3' });
  await site.setPool('tenant', [400]);
  await site.settle();

  expect(await site.lookUp()).toEqual(['new', 'new', 'new']);
  expect(await readDistribution(site, 500)).toEqual({ pve1: 'old', pve3: 'old' });
  expect(await readDistribution(site, 601)).toEqual({ pve1: 'new', pve2: 'new', pve3: 'new' });
  expect(await readDistribution(site, 400)).toEqual({ pve1: 'tenant', pve2: 'tenant', pve3: 'tenant' });
  expect(await listByName(site, 'web')).toEqual(expect.arrayContaining([400, 500, 600, 601]));
});

test('a displaced original is copied only if a request names its VMID', async () => {
  const site = await open();
  const listOld = () => site.listGuests().filter(({ image, node }) => image === 'old' && node === 'pve3');
  await site.make(500, 'old');
  await site.settle();
  await site.make(501, 'new');
  await site.settle();
  for (const { vmid } of listOld()) await site.delete(vmid);
  await site.settle(24);
  await site.hub.mutate('replicate', {});
  await site.hub.mutate('replicate', { nodes: ['pve3'] });
  expect(listOld()).toEqual([]);

  await site.hub.mutate('replicate', { vmids: [500] });
  await site.settle();
  expect(listOld()).toMatchObject([{ name: 'namesake-500-web' }]);
  expect(await site.lookUp()).toEqual(['new', 'new', 'new']);
  expect(await site.listWarnings()).toEqual([]);
});

describe('where no replica bears the name', () => {
  const policy = { sharedStorage: 'skip' };

  test('a build on shared storage takes it, and gives it back when it is deleted', async () => {
    const site = await open({ policy });
    await site.make(500, 'old', { storage: 'nas' });
    await site.settle();
    await site.make(501, 'new', { storage: 'nas' });
    await site.settle();
    expect(await site.lookUp()).toEqual(['new', 'new', 'new']);

    await site.delete(501);
    await site.settle();
    expect(await site.lookUp()).toEqual(['old', 'old', 'old']);
  });

  test('a build without a disk does not take it', async () => {
    const site = await open({ policy });
    await site.make(500, 'good', { storage: 'nas' });
    await site.settle();
    await site.make(501, 'none', { disks: [] });
    await site.settle();
    expect(await site.lookUp()).toEqual(['good', 'good', 'good']);
    expect(await site.listWarnings()).toEqual(['DISK_MISSING']);
  });

  test("shared storage does not bring another pool's image to a third node", async () => {
    const site = await open({ policy });
    await site.make(500, 'ours', { storage: 'nas' });
    await site.settle();
    await site.make(400, 'tenant', { storage: 'nas', node: 'pve2' });
    await site.setPool('tenant', [400]);
    await site.settle();
    expect(await site.lookUp()).toEqual(['ours', 'tenant', null]);
    expect(await site.listWarnings()).toEqual(['SAME_NAME_OTHER_POOL']);
  });
});

describe.each([[[]], [['edge2']]])('over a link to edge1 and %j', (moreEdgeNodes) => {
  const everywhere = (image: string) => ['edge1', ...moreEdgeNodes].map(() => image);

  test('the copy of a deleted build gives the name back, also in a new database', async () => {
    const site = await open({ moreEdgeNodes });
    await site.make(500, 'good');
    await site.settle();
    await site.make(501, 'bad');
    await site.settle();
    expect(await site.lookUp('web', 'edge')).toEqual(everywhere('bad'));

    await site.delete(501);
    await site.settle();
    expect(await site.lookUp('web', 'edge')).toEqual(everywhere('good'));

    const guests = site.listGuests();
    await site.hub.replaceDatabase('empty');
    await site.settle(3);
    expect(await site.lookUp('web', 'edge')).toEqual(everywhere('good'));
    expect(site.listGuests()).toEqual(guests);
  });

  test("another pool's original does not get the name", async () => {
    const site = await open({ moreEdgeNodes });
    await site.make(500, 'ours');
    await site.settle();
    await site.make(400, 'tenant');
    await site.setPool('tenant', [400]);
    await site.settle();
    expect(await site.lookUp('web', 'edge')).toEqual(everywhere('ours'));
    expect(await site.listWarnings()).toEqual([]);
  });

  test('nor does it if the link is newer than both', async () => {
    const site = await open({ moreEdgeNodes });
    const select = async (names: string[]) => {
      site.link.templates.include.names = names;
      await site.hub.stop();
      await site.hub.start();
    };
    await select(['other']);
    await site.make(500, 'ours');
    await site.settle();
    await site.make(400, 'tenant');
    await site.setPool('tenant', [400]);
    await site.settle();
    await select(['web']);
    await site.settle();
    const copies = site
      .listGuests()
      .filter(({ clusterId, image }) => clusterId === 'edge' && image === 'tenant');
    expect(copies.map(({ image }) => image)).toEqual(everywhere('tenant'));
    expect(await site.lookUp('web', 'edge')).toEqual(everywhere('ours'));
    expect(await site.listWarnings()).toEqual([]);
  });
});

test("a link copy does not belong to another pool's template with its original's VMID and name", async () => {
  const site = await open({ moreEdgeNodes: [] });
  await site.make(500, 'ours');
  await site.settle();
  await site.delete(500);
  await site.make(500, 'tenant');
  await site.setPool('tenant', [500]);
  await site.settle();

  const { remoteCopies } = await site.hub.query(
    '{ result: nodeDistribution(clusterId: "lab", vmid: 500) { remoteCopies { vmid } } }',
    {},
    z.object({ remoteCopies: z.array(z.object({ vmid: z.int() })) }),
  );
  expect(remoteCopies.map(({ vmid }) => site.readImage(vmid, 'edge'))).toEqual(['tenant']);
  expect(await site.lookUp('web', 'edge')).toEqual(['ours']);
});

test.each([{ sameName: 'separate' }, { mode: 'ON_DEMAND' }])(
  'nothing is displaced under %j',
  async (policy) => {
    const site = await open({ policy });
    await site.make(500, 'old');
    await site.settle();
    await site.make(501, 'new');
    await site.settle();
    await site.hub.mutate('replicate', {});

    const copies = site.listGuests().filter(({ node }) => node === 'pve3');
    expect(copies.map(({ name }) => name)).toEqual(['web-replica', 'web-replica']);
    expect(await site.lookUp()).toEqual([null, null, null]);
  },
);
