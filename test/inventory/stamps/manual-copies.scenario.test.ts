/** Tests what a change in place means for originals that share a name, on ZFS and with default settings. */
import { expect, test } from 'vitest';
import {
  minute,
  nodes,
  openFollowedCluster,
  type FollowedCluster,
} from '../../app/support/followed-cluster.ts';
import { buildTemplate, original, token } from '../../campaigns/fault/sweep/world.ts';
import { addTasks, hour, listImages, vmid } from './support.ts';

const otherVmid = vmid + 1;
const withLink = [...nodes, 'edge1'];
const link = { from: 'lab', to: 'edge', token };

function addNamesake(cluster: FollowedCluster, image: string) {
  const guest = { ...buildTemplate({ vmid: otherVmid, name: original.name }, { image }), node: 'pve2' };
  return cluster.change({ do: 'add-guest', guest }, { do: 'broadcast' });
}

/** Opens a cluster whose first scan finds the template on pve1 and on pve2. */
async function openWithCopies() {
  const cluster = await openFollowedCluster({ storage: 'zfs', link });
  await cluster.installation.stop();
  for (const replica of cluster.listTemplates(original.name).filter((guest) => guest.vmid !== vmid))
    await cluster.change({ do: 'remove-guest', cluster: replica.clusterId, vmid: replica.vmid });
  await addNamesake(cluster, 'subject');
  await cluster.installation.replaceDatabase('empty');
  await cluster.wait(4 * minute);
  return cluster;
}

async function write(cluster: FollowedCluster, target: number, image: string) {
  await cluster.change({ do: 'write-data', cluster: 'lab', vmid: target, image, bytes: '19M' });
  await cluster.installation.mutate('scanCluster', { clusterId: 'lab' });
  await cluster.wait(6 * minute);
}

async function convertAgain(cluster: FollowedCluster, image: string) {
  await cluster.change(
    { do: 'set-guest', cluster: 'lab', vmid, config: { template: null } },
    { do: 'write-data', cluster: 'lab', vmid, image },
    { do: 'set-guest', cluster: 'lab', vmid, config: { template: '1' } },
  );
  await addTasks(cluster, { type: 'qmtemplate', id: vmid });
  await cluster.wait(6 * minute);
}

async function expectEverywhere(cluster: FollowedCluster, image: string, on = withLink) {
  expect(await listImages(cluster, undefined, on)).toEqual(on.map(() => image));
}

test('a write to one copy made by hand reaches every node and a link, and so does a later one to the other', async () => {
  const cluster = await openWithCopies();
  await write(cluster, otherVmid, 'second');
  await expectEverywhere(cluster, 'second');
  await write(cluster, vmid, 'third');
  await expectEverywhere(cluster, 'third');
  cluster.clock.skip(3 * hour);
  await cluster.wait(3 * minute);
  await expectEverywhere(cluster, 'third');
  expect(await cluster.readWarnings()).toEqual([]);
});

test('a copy made by hand that is converted again reaches every node', async () => {
  const cluster = await openWithCopies();
  await convertAgain(cluster, 'new');
  await expectEverywhere(cluster, 'new');
});

test('an older original stays displaced after a write, and takes the name once it is converted again', async () => {
  const cluster = await openFollowedCluster({ storage: 'zfs', link });
  await addNamesake(cluster, 'second');
  await cluster.wait(6 * minute);
  await write(cluster, vmid, 'written');
  await expectEverywhere(cluster, 'second');
  await convertAgain(cluster, 'fixed');
  await expectEverywhere(cluster, 'fixed');
  expect(await cluster.readWarnings()).toEqual([]);
});
