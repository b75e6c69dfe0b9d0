/** What a server with default settings makes of the tasks that ran while it was stopped. */
import { describe, expect, test } from 'vitest';
import {
  minute,
  openFollowedCluster,
  second,
  type FollowedCluster,
} from '../../app/support/followed-cluster.ts';
import { buildTemplate } from '../../campaigns/fault/sweep/world.ts';

const noble = { vmid: 9100, name: 'noble' };

describe.each(['qemu', 'lxc'] as const)('%s', (type) => {
  const prefix = type === 'qemu' ? 'qm' : 'vz';
  const listImages = (cluster: FollowedCluster) =>
    cluster.listTemplates(noble.name).map(({ image }) => image?.split('/')[0]);

  async function replicateAndStop() {
    const cluster = await openFollowedCluster();
    await cluster.change({ do: 'add-guest', guest: buildTemplate(noble, { type, image: 'first' }) });
    // Proxmox gives each new VM a `vmgenid`, which a restore changes.
    const config = { vmgenid: '5d1f0c1e-2b7a-4a0c-8a57-3f6f4f0a9b02' };
    if (type === 'qemu') await cluster.change({ do: 'set-guest', vmid: noble.vmid, config });
    await cluster.wait(3 * minute);
    const replicas = cluster.listTemplates(noble.name).filter(({ vmid }) => vmid !== noble.vmid);
    expect(replicas).toHaveLength(2);
    await cluster.installation.stop();
    return { cluster, replicas: replicas.map(({ vmid }) => vmid) };
  }

  async function resume(cluster: FollowedCluster) {
    await cluster.installation.start();
    await cluster.wait(5 * minute);
  }

  function addTask(
    cluster: FollowedCluster,
    task: { type: string; id: string; node?: string; exitStatus?: string },
  ) {
    const startTime = Math.floor(cluster.clock.now() / second);
    return cluster.change({
      do: 'add-task',
      task: { node: 'pve1', exitStatus: 'OK', startTime, endTime: startTime, ...task },
    });
  }

  async function rotateIndex(cluster: FollowedCluster, node: string) {
    for (let count = 0; count < 1500; count += 1)
      await addTask(cluster, { node, type: 'vncproxy', id: '200' });
  }

  async function restoreInPlace(cluster: FollowedCluster) {
    cluster.clock.skip(minute);
    await cluster.change({ do: 'restore-guest', vmid: noble.vmid });
    cluster.clock.skip(minute);
  }

  async function restoreElsewhere(cluster: FollowedCluster) {
    await cluster.change({ do: 'move-guest', vmid: noble.vmid, node: 'pve3' });
    await restoreInPlace(cluster);
    await cluster.change({ do: 'move-guest', vmid: noble.vmid, node: 'pve1' });
  }

  const accidents: Record<string, (cluster: FollowedCluster) => Promise<void>> = {
    'has left the task index': async (cluster) => {
      await restoreInPlace(cluster);
      await rotateIndex(cluster, 'pve1');
    },
    'under a new VMID has left the task index': async (cluster) => {
      await cluster.change(
        { do: 'restore-guest', vmid: noble.vmid, as: 9101 },
        { do: 'remove-guest', vmid: noble.vmid, task: true },
      );
      await rotateIndex(cluster, 'pve1');
    },
    'is followed by a failed deletion': async (cluster) => {
      await restoreInPlace(cluster);
      const exitStatus = 'base volume is still in use by linked cloned';
      await addTask(cluster, { type: `${prefix}destroy`, id: String(noble.vmid), exitStatus });
    },
    'ran on another node': restoreElsewhere,
    "has left another node's task index": async (cluster) => {
      await restoreElsewhere(cluster);
      await rotateIndex(cluster, 'pve3');
    },
  };

  test.each(Object.entries(accidents))('the copies stay if a restore %s', async (_name, cause) => {
    const { cluster, replicas } = await replicateAndStop();
    await cause(cluster);
    await resume(cluster);
    expect(replicas.filter(cluster.hasGuest)).toEqual(replicas);
    expect(await cluster.readWarnings()).toContain('MAY_BE_NEWER');
  });

  test('a rebuild without a conversion task needs no approval while another node is off', async () => {
    const { cluster } = await replicateAndStop();
    const guest = { ...buildTemplate({ ...noble, vmid: 9101 }, { type, image: 'second' }), template: false };
    await cluster.change(
      { do: 'fault-on', fault: { kind: 'node-off', node: 'pve3' } },
      { do: 'remove-guest', vmid: noble.vmid, task: true },
      { do: 'add-guest', guest },
      { do: 'set-guest', vmid: guest.vmid, config: { template: '1' } },
    );
    await resume(cluster);
    expect(listImages(cluster)).toEqual(['second', 'second', 'first']);
    expect(await cluster.readWarnings()).not.toContain('MAY_BE_NEWER');
  });
});
