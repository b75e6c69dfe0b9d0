/** Lists and removes the guests and disks in a VMID range. */
import { systemClock } from '../../../src/lib/clock.ts';
import { HubError } from '../../../src/lib/hub-error.ts';
import { listClusterResources } from '../../../src/proxmox/endpoints/cluster-resources.ts';
import { getGuestConfig, updateGuestConfig } from '../../../src/proxmox/endpoints/guest-config.ts';
import { deleteGuest } from '../../../src/proxmox/endpoints/guest-tasks.ts';
import { deleteVolume, listStorageContent } from '../../../src/proxmox/endpoints/storages.ts';
import { listNodeTasks } from '../../../src/proxmox/endpoints/tasks.ts';
import { isProxmoxError } from '../../../src/proxmox/errors.ts';
import { withRetries, type RetryOptions } from '../../../src/proxmox/http/retry.ts';
import { retryWhileLocked, runTask, taskLimitMs, taskPollMs, type TaskContext } from '../support/tasks.ts';
import type { TestCluster } from './cluster.ts';
import { testName } from './fixtures.ts';
import { isInRange, type VmidRange } from './vmids.ts';

/** A directory storage fails a whole listing if another workflow's task deletes or renames a disk meanwhile. */
const listingRetries: RetryOptions = {
  clock: systemClock,
  random: Math.random,
  attempts: 10,
  repeatable: (error) => isProxmoxError(error) && error.status === 500,
};

/** Describes each guest in the range on any node, and each disk in the range on the test's storage. */
export async function listContents(cluster: TestCluster, range: VmidRange): Promise<string[]> {
  const guests = await listGuests(cluster, range);
  const contents = guests.map(({ vmid, node, name = 'no name' }) => `guest ${vmid} (${name}) on ${node}`);
  for (const node of cluster.nodes)
    for (const { volume, vmid } of await listDisks(cluster, node, range))
      if (!guests.some((guest) => guest.vmid === vmid)) contents.push(`disk ${volume} on ${node}`);
  return contents;
}

/**
 * Deletes the guests in the range that have the test's name, and the disks that belong to no guest. The caller must
 * know that the range was empty when the test began, and must have stopped its servers.
 */
export async function removeContents(
  cluster: TestCluster,
  range: VmidRange,
  tasks: TaskContext,
): Promise<void> {
  const { client, storage } = cluster;
  await waitForTasks(cluster, range, tasks);
  const own = [];
  for (const guest of await listGuests(cluster, range)) {
    // The resource list shows the name of a new guest only after some seconds.
    const { name = '', template, protection } = await getGuestConfig(client, guest);
    if (name.includes(`${testName}-`)) own.push({ guest, template, protection });
  }
  // Linked clones go before their templates.
  for (const { guest, protection } of own.toSorted(
    (left, right) => Number(left.template) - Number(right.template),
  )) {
    if (protection)
      await retryWhileLocked(tasks, () => updateGuestConfig(client, guest, { set: { protection: false } }));
    await runTask(tasks, () => deleteGuest(client, guest));
  }
  const kept = new Set((await listGuests(cluster, range)).map(({ vmid }) => vmid));
  for (const node of cluster.nodes)
    for (const { volume, vmid = 0 } of await listDisks(cluster, node, range))
      if (!kept.has(vmid)) await runTask(tasks, () => deleteVolume(client, { node, storage, volume }));
}

async function listGuests({ client }: TestCluster, range: VmidRange) {
  const { guests } = await listClusterResources(client);
  return guests.filter(({ vmid }) => isInRange(range, vmid));
}

/** Backups are also named after a VMID, but the test makes none. */
async function listDisks({ client, storage }: TestCluster, node: string, range: VmidRange) {
  const volumes = await withRetries(listingRetries, () => listStorageContent(client, { node, storage }));
  return volumes.filter(
    ({ vmid, content = '' }) => isInRange(range, vmid) && ['images', 'rootdir'].includes(content),
  );
}

/** A task outlives the server that started it, and may still create or move a guest. */
async function waitForTasks(
  { client, nodes }: TestCluster,
  range: VmidRange,
  tasks: TaskContext,
): Promise<void> {
  const deadline = tasks.now() + taskLimitMs;
  for (;;) {
    const lists = await Promise.all(nodes.map((node) => listNodeTasks(client, node, { source: 'active' })));
    const task = lists.flat().find(({ running, id }) => running && isInRange(range, Number(id)));
    if (!task) return;
    if (tasks.now() >= deadline)
      throw new HubError('TASK_HANGS', `Task ${task.upid} does not finish. Stop it.`);
    await tasks.sleep(taskPollMs);
  }
}
