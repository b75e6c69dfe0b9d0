/** Tests that a server with default settings follows changes to the disks of a VM template on ZFS. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import {
  minute,
  nodes,
  openFollowedCluster,
  type FollowedCluster,
} from '../../app/support/followed-cluster.ts';
import { buildTemplate, original, token } from '../../campaigns/fault/sweep/world.ts';
import { otherIdentity } from '../../support/environment/request-watch.ts';
import {
  hour,
  listClonedDisks,
  listImages,
  lookUp,
  rebuild,
  registerBase,
  restart,
  vmid,
} from './support.ts';

const everywhere = (disk: string) => nodes.map(() => disk);
const open = () => openFollowedCluster({ storage: 'zfs' });

const write = (cluster: FollowedCluster, target = vmid) =>
  cluster.change({ do: 'write-data', vmid: target, image: 'new', bytes: '19M' });
const resize = (cluster: FollowedCluster, target = vmid) =>
  cluster.change({ do: 'resize-disk', vmid: target, size: '128M' });

async function scan(cluster: FollowedCluster): Promise<void> {
  await cluster.installation.mutate('scanCluster', { clusterId: 'lab' });
  await cluster.wait(4 * minute);
}

function replaceDisk(cluster: FollowedCluster, size: string): Promise<void> {
  const place = { storage: 'data', node: 'pve1', name: `base-${vmid}-disk-0` };
  return cluster.change(
    { do: 'remove-volume', ...place },
    { do: 'add-volume', volume: { ...place, vmid, format: 'raw', size, data: '20M', image: 'new' } },
    { do: 'set-guest', vmid, config: { scsi0: `data:${place.name},size=${size}` } },
  );
}

test('a disk that is replaced by one of the same size reaches every node and a link after the next periodic scan', async () => {
  const cluster = await openFollowedCluster({ storage: 'zfs', link: { from: 'lab', to: 'edge', token } });
  await replaceDisk(cluster, '64M');
  await cluster.wait(8 * minute);
  expect(await listImages(cluster, undefined, [...nodes, 'edge1'])).toEqual([...everywhere('new'), 'new']);
  expect(await cluster.readWarnings()).toEqual([]);
});

test('a disk is not copied while someone keeps writing to it', async () => {
  const cluster = await open();
  for (let step = 1; step <= 24; step += 1) {
    await cluster.change({ do: 'write-data', vmid, image: `part-${step}`, bytes: `${20 + step}M` });
    await cluster.wait(minute / 2);
  }
  expect(cluster.countClones()).toBe(0);
  await cluster.wait(3 * minute);
  expect(await listImages(cluster)).toEqual(everywhere('part-24'));
});

test('a disk that is replaced by a larger one needs no replica on its own node', async () => {
  const cluster = await open();
  await replaceDisk(cluster, '128M');
  await scan(cluster);
  expect([await listClonedDisks(cluster), cluster.listNodes()]).toEqual([everywhere('new 128'), nodes]);
});

test.each([
  ['a write', write, 'new 64'],
  ['a resize', resize, 'subject 128'],
])('after %s, linked clones get the same disk on every node', async (_, change, disk) => {
  const cluster = await open();
  await change(cluster);
  await scan(cluster);
  expect(await listClonedDisks(cluster)).toEqual(everywhere(disk));
  const shape = z.object({ nodes: z.array(z.object({ vmid: z.int() })) });
  const distribution = await cluster.query(
    `{ result: nodeDistribution(vmid: ${vmid}) { nodes { vmid } } }`,
    shape,
  );
  expect(distribution.nodes.map((item) => item.vmid === vmid)).toEqual([false, false, false]);
  await restart(cluster);
  await scan(cluster);
  expect(await listClonedDisks(cluster, `vmid: ${vmid}`)).toEqual(everywhere(disk));
  expect(await cluster.readWarnings()).toEqual([]);
});

test("while the original's node cannot get its replica, a lookup does not give it the old disk", async () => {
  const cluster = await open();
  await resize(cluster);
  await scan(cluster);
  const replica = await lookUp(cluster, 'pve1');
  await cluster.installation.mutate('pauseReplication', { clusterId: 'lab' });
  await cluster.change({ do: 'remove-guest', vmid: replica?.vmid ?? 0 });
  await scan(cluster);
  expect(await listClonedDisks(cluster)).toEqual([undefined, 'subject 128', 'subject 128']);
});

test('a resize before the first scan counts, also after a migration', async () => {
  const cluster = await open();
  await cluster.change({ do: 'add-guest', guest: buildTemplate({ vmid: 9100, name: 'grown' }) });
  await resize(cluster, 9100);
  await cluster.wait(4 * minute);
  await cluster.change({ do: 'move-guest', vmid: 9100, node: 'pve2' });
  await cluster.wait(4 * minute);
  expect(await listClonedDisks(cluster, 'name: "grown"')).toEqual(everywhere('grown 128'));
});

test('a rebuild makes the replica on its own node unnecessary', async () => {
  const cluster = await open();
  await resize(cluster);
  await scan(cluster);
  const guest = buildTemplate(original, { image: 'new' });
  await rebuild(cluster, { ...guest, config: { ...guest.config, ...otherIdentity } });
  await cluster.wait(4 * minute);
  expect([await listClonedDisks(cluster), cluster.listNodes()]).toEqual([everywhere('new 64'), nodes]);
});

test.each([
  ['a write', write, 'new 64'],
  ['a resize', resize, 'base 128'],
])("after %s, a class's base gives the same disk on every node", async (_, change, disk) => {
  const cluster = await open();
  await cluster.change(
    { do: 'add-guest', guest: buildTemplate({ vmid: 9100, name: 'base' }) },
    { do: 'broadcast' },
  );
  await registerBase(cluster, 9100);
  await change(cluster, 9100);
  await scan(cluster);
  expect(await listClonedDisks(cluster, 'vmid: 9100')).toEqual(everywhere(disk));
});

test('an idle hour reads the tasks and the usage of the original, and nothing of its replicas', async () => {
  const cluster = await open();
  await cluster.wait(30 * minute);
  cluster.requests.length = 0;
  await cluster.wait(hour);
  const paths = cluster.requests.map(({ path }) =>
    decodeURIComponent(path).replace(/^.*\/nodes\/|\?.*/g, ''),
  );
  const reads = paths.filter((path) => /^pve\d\/tasks$|\/content\//.test(path));
  const counts = [...Map.groupBy(reads, String)].map(([path, { length }]) => [path, length]);
  expect(Object.fromEntries(counts)).toEqual({
    [`pve1/storage/data/content/data:base-${vmid}-disk-0`]: 12,
    [`pve1/storage/data/content/data:base-${vmid}-disk-1`]: 12,
    'pve1/tasks': 1,
  });
});
