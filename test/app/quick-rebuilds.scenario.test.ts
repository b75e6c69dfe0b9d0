/** Tests that the cluster's task list reveals a rebuild that the resource list does not show. */
import { expect, test } from 'vitest';
import { cloneGuest, deleteGuest } from '../../src/proxmox/endpoints/guest-tasks.ts';
import { buildTemplate, original } from '../campaigns/fault/sweep/world.ts';
import { otherIdentity } from '../support/environment/request-watch.ts';
import {
  minute,
  nodes,
  openFollowedCluster,
  second,
  type FollowedCluster,
} from './support/followed-cluster.ts';

const subject = { vmid: 9500, name: 'quick' };

/** Opens a cluster with 40 originals, just after the watch has read `subject`, whose next turn is ten minutes away. */
async function open(type: 'qemu' | 'lxc'): Promise<FollowedCluster> {
  const replication = { templates: { include: { names: [original.name, subject.name] } } };
  const cluster = await openFollowedCluster({ replication });
  for (let vmid = 1000; vmid < 1038; vmid += 1)
    await cluster.change({ do: 'add-guest', guest: buildTemplate({ vmid, name: `other-${vmid}` }) });
  await cluster.change({ do: 'add-guest', guest: buildTemplate(subject, { type }) });
  await cluster.wait(4 * minute);
  cluster.requests.length = 0;
  while (!cluster.requests.some(({ path }) => path.includes(`/${subject.vmid}/config`)))
    await cluster.wait(second);
  return cluster;
}

function addNewBuild(cluster: FollowedCluster, type: 'qemu' | 'lxc'): Promise<void> {
  const guest = buildTemplate(subject, { type, image: 'rebuilt' });
  const config = { ...guest.config, ...(type === 'qemu' && otherIdentity) };
  return cluster.change({ do: 'add-guest', guest: { ...guest, config } }, { do: 'broadcast' });
}

const listUpdatedNodes = (cluster: FollowedCluster) =>
  cluster
    .listTemplates(subject.name)
    .flatMap(({ node, image }) => (image?.startsWith('rebuilt/') ? node : []));

test.each(['qemu', 'lxc'] as const)(
  'a rebuild between two polls is followed within two minutes (%s)',
  async (type) => {
    const cluster = await open(type);
    await cluster.change({ do: 'remove-guest', vmid: subject.vmid, task: true });
    await addNewBuild(cluster, type);
    await cluster.wait(2 * minute);
    expect(listUpdatedNodes(cluster)).toEqual(nodes);
  },
);

test("a rebuild by a script that shares the server's account is followed as quickly", async () => {
  const cluster = await open('qemu');
  await cluster.installation.waitFor(deleteGuest(cluster.client, { kind: 'qemu', node: 'pve1', ...subject }));
  while (cluster.hasGuest(subject.vmid)) await cluster.wait(second);
  await addNewBuild(cluster, 'qemu');
  await cluster.wait(2 * minute);
  expect(listUpdatedNodes(cluster)).toEqual(nodes);
});

test('a task starts one scan, however long it stays in the list', async () => {
  const cluster = await openFollowedCluster({ environment: { REPLICATION_INTERVAL: '0' } });
  await cluster.change({ do: 'restore-guest', vmid: original.vmid });
  // The renaming of the outdated replicas causes a scan too.
  await cluster.wait(minute);
  const before = cluster.countScans();
  await cluster.wait(10 * minute);
  expect(cluster.countScans() - before).toBe(2);
});

test('a clone of an original and its deletion start no scan', async () => {
  const cluster = await openFollowedCluster();
  const { client, installation } = cluster;
  const address = { kind: 'qemu', node: 'pve1', vmid: original.vmid } as const;
  const before = cluster.countScans();
  await installation.waitFor(cloneGuest(client, address, { newid: 500, full: false }));
  await cluster.wait(20 * second);
  await cluster.change({ do: 'remove-guest', vmid: 500, task: true });
  await cluster.wait(40 * second);
  expect(cluster.countScans()).toBe(before);
});

test('the watch works without the task list', async () => {
  const cluster = await openFollowedCluster();
  const fault = { kind: 'refuse', status: 403, reason: 'Forbidden', path: '/cluster/tasks' } as const;
  await cluster.change({ do: 'fault-on', fault });
  await cluster.wait(minute);
  await addNewBuild(cluster, 'qemu');
  await cluster.wait(2 * minute);
  expect([listUpdatedNodes(cluster), await cluster.readWarnings()]).toEqual([nodes, []]);
});
