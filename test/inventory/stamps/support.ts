/** What people do to template `subject`, and what its users then get. */
import { expect } from 'vitest';
import { z } from 'zod';
import { cloneGuest } from '../../../src/proxmox/endpoints/guest-tasks.ts';
import { minute, nodes, second, type FollowedCluster } from '../../app/support/followed-cluster.ts';
import { buildTemplate, listDisks, original, type GuestInput } from '../../campaigns/fault/sweep/world.ts';

export const { vmid } = original;
export const hour = 60 * minute;

export const fixedAddress = { net0: 'name=eth0,bridge=vmbr0,hwaddr=BC:24:11:AA:00:01,type=veth' };

/** Builds a container whose configuration is the same in each build. */
export function buildContainer(image: string, config: Record<string, string> = fixedAddress): GuestInput {
  // A clone inherits its creation time, so that need not tell two builds apart.
  const guest = buildTemplate(original, { type: 'lxc', image });
  return { ...guest, config: { ...guest.config, ...config, meta: 'ctime=1700000000' } };
}

/** Deletes the template and creates another between two polls. */
export function rebuild(cluster: FollowedCluster, guest: GuestInput): Promise<void> {
  return cluster.change(
    { do: 'remove-guest', vmid, task: true },
    { do: 'add-guest', guest },
    { do: 'broadcast' },
  );
}

/** Records some tasks that have just ended on pve1. */
export async function addTasks(cluster: FollowedCluster, { type = 'qmstart', id = 700, count = 1 }) {
  const now = Math.floor(cluster.clock.now() / second);
  const task = { node: 'pve1', type, id: String(id), startTime: now, endTime: now, exitStatus: 'OK' };
  for (let index = 0; index < count; index += 1)
    await cluster.change({ do: 'add-task', cluster: 'lab', task });
}

export async function lookUp(cluster: FollowedCluster, node: string, selector = `name: "${original.name}"`) {
  const source = `{ result: resolveTemplate(${selector}, node: "${node}") { vmid } }`;
  const found = await cluster.query(source, z.object({ vmid: z.int().nullable() }));
  const clusterId = node.startsWith('edge') ? 'edge' : 'lab';
  return cluster.listGuests().find((guest) => guest.vmid === found.vmid && guest.clusterId === clusterId);
}

/** Lists the image that a lookup gives each node. */
export async function listImages(cluster: FollowedCluster, selector?: string, on = nodes) {
  const images = [];
  for (const node of on) {
    const guest = await lookUp(cluster, node, selector);
    const disk = guest && listDisks(cluster.simulator.state(), guest)[0];
    images.push(disk?.volume?.image?.split('/')[0]);
  }
  return images;
}

/** Makes a linked clone of what a lookup gives each node, and lists the image and the MiB of its first disk. */
export async function listClonedDisks(cluster: FollowedCluster, selector?: string) {
  const disks = [];
  for (const node of nodes) {
    const source = await lookUp(cluster, node, selector);
    const newid = 500 + cluster.listGuests().length;
    if (source) {
      const address = { kind: source.type, node, vmid: source.vmid };
      await cluster.installation.waitFor(cloneGuest(cluster.client, address, { newid, full: false }));
      await cluster.wait(10 * second);
    }
    const clone = cluster.listGuests().find((guest) => guest.vmid === newid);
    const volume = clone && listDisks(cluster.simulator.state(), clone)[0]?.volume;
    disks.push(volume && `${volume.image?.split('/')[0]} ${volume.size / 2 ** 20}`);
  }
  return disks;
}

/** Registers a template as the base of a class, with a standing order. */
export async function registerBase({ installation, wait }: FollowedCluster, base: number): Promise<void> {
  await installation.mutate('createClass', { name: 'Net', clusterId: 'lab', sourceVmid: vmid, students: 1 });
  const input = { classId: 1, vmid: base, sourceVmid: vmid, replicate: true };
  expect(await installation.mutate('registerClassTemplate', input)).toBeUndefined();
  await wait(3 * minute);
}

/** Restarts the server, after `change` has been applied while it was stopped. */
export async function restart({ installation }: FollowedCluster, change?: () => Promise<unknown>) {
  await installation.stop();
  await change?.();
  await installation.start();
}

/** Makes the database look like one from before content stamps. */
export function forgetStamps({ installation }: FollowedCluster): Promise<void> {
  return installation.runCommand(({ context }) =>
    context.store.prisma.template.updateMany({ data: { contentStamp: null } }),
  );
}
