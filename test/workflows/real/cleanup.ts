/** Lists and removes the guests, disks, backups and pools of a VMID range. */
import { z } from 'zod';
import { inspectVmid, type PresentGuest } from '../../../src/guests/inspection.ts';
import { hasStaleLock } from '../../../src/guests/locks.ts';
import { systemClock } from '../../../src/lib/clock.ts';
import { describeError, HubError } from '../../../src/lib/hub-error.ts';
import { listPools } from '../../../src/proxmox/endpoints/access.ts';
import { listClusterResources } from '../../../src/proxmox/endpoints/cluster-resources.ts';
import { updateGuestConfig } from '../../../src/proxmox/endpoints/guest-config.ts';
import { deleteGuest } from '../../../src/proxmox/endpoints/guest-tasks.ts';
import { deleteVolume, listStorageContent } from '../../../src/proxmox/endpoints/storages.ts';
import { listNodeTasks } from '../../../src/proxmox/endpoints/tasks.ts';
import { isProxmoxError } from '../../../src/proxmox/errors.ts';
import type { GuestAddress } from '../../../src/proxmox/guests/address.ts';
import { buildPath } from '../../../src/proxmox/http/call.ts';
import { withRetries, type RetryOptions } from '../../../src/proxmox/http/retry.ts';
import { retryWhileLocked, runTask, taskLimitMs, taskPollMs, type TaskContext } from '../support/tasks.ts';
import { listTestStorages, type TestCluster } from './cluster.ts';
import { testName } from './fixtures.ts';
import { isInRange, splitRange, type VmidRange } from './vmids.ts';

export interface CleanupContext extends TaskContext {
  unlock(guest: GuestAddress): Promise<void>;
}

/** A directory storage fails a whole listing if another workflow's task deletes or renames a disk meanwhile. */
const listingRetries: RetryOptions = {
  clock: systemClock,
  random: Math.random,
  attempts: 10,
  repeatable: (error) => isProxmoxError(error) && error.status === 500,
};

/** Describes each guest in the range on any node, and each disk in the range on the test's storages. */
export async function listContents(cluster: TestCluster, range: VmidRange): Promise<string[]> {
  const guests = await listGuests(cluster, range);
  const contents = guests.map(({ vmid, node, name = 'no name' }) => `guest ${vmid} (${name}) on ${node}`);
  for (const node of cluster.nodes)
    for (const { volume, vmid } of await listDisks(cluster, node, range))
      if (!guests.some((guest) => guest.vmid === vmid)) contents.push(`disk ${volume} on ${node}`);
  return contents;
}

/** Returns the start of the names of a lab's guests and pools, which no other lab or simultaneous run shares. */
export function formatNamePrefix({ first }: VmidRange): string {
  return `${testName}-${first}-`;
}

/**
 * Deletes the guests, backups and pools of the range that have the test's name, and the disks that belong to no guest.
 * The caller must know that the range was empty when the test began, and must have stopped its servers.
 *
 * @throws {HubError} `CLEANUP_FAILED` with a line for each guest that is left, after the others have been deleted.
 */
export async function removeContents(
  cluster: TestCluster,
  range: VmidRange,
  tasks: CleanupContext,
): Promise<void> {
  const { client } = cluster;
  await waitForTasks(cluster, range, tasks);
  const failures: unknown[] = [];
  for (const guest of await listOwnGuests(cluster, range))
    await removeGuest(guest, tasks).catch((error: unknown) => failures.push(error));
  const kept = new Set((await listGuests(cluster, range)).map(({ vmid }) => vmid));
  for (const node of cluster.nodes)
    for (const { storage, volume, vmid = 0 } of await listDisks(cluster, node, range))
      if (!kept.has(vmid)) await runTask(tasks, () => deleteVolume(client, { node, storage, volume }));
  await removeBackups(cluster, range, tasks);
  if (failures.length > 0)
    throw new HubError('CLEANUP_FAILED', failures.map(describeError).join('\n'), { cause: failures[0] });
  await removePools(cluster, range);
}

/** Lists the test's guests, with linked clones before their templates. */
async function listOwnGuests(cluster: TestCluster, range: VmidRange): Promise<PresentGuest[]> {
  const own = [];
  for (const address of await listGuests(cluster, range)) {
    // The resource list shows the name of a new guest only after some seconds.
    const guest = await inspectVmid(cluster.client, address);
    if (guest.state !== 'present') continue;
    const { name, lock, disks } = guest.config;
    // A creation or a clone that fails to start leaves a locked placeholder without a name.
    const isPlaceholder = name === undefined && disks.length === 0 && (lock === 'create' || lock === 'clone');
    if (isPlaceholder ? !(await isCloning(cluster, address.node)) : name?.includes(`${testName}-`))
      own.push(guest);
  }
  return own.toSorted((left, right) => Number(left.config.template) - Number(right.config.template));
}

/** A placeholder does not name its source, so any running clone may be someone else's that is about to fill it. */
async function isCloning({ client }: TestCluster, node: string): Promise<boolean> {
  const tasks = await listNodeTasks(client, node, { source: 'active' });
  return tasks.some(({ running, type }) => running && type === 'qmclone');
}

async function removeGuest(guest: PresentGuest, tasks: CleanupContext): Promise<void> {
  const { client } = tasks;
  const { address, config } = guest;
  if (await hasStaleLock(tasks, guest)) await tasks.unlock(address);
  if (config.protection)
    await retryWhileLocked(tasks, () => updateGuestConfig(client, address, { set: { protection: false } }));
  await runTask(tasks, () => deleteGuest(client, address));
}

async function removeBackups(
  { client, nodes, backupStorage }: TestCluster,
  range: VmidRange,
  tasks: TaskContext,
): Promise<void> {
  if (backupStorage === undefined) return;
  const address = { node: nodes[0], storage: backupStorage };
  const backups = await withRetries(listingRetries, () =>
    listStorageContent(client, address, { content: 'backup' }),
  );
  for (const { volume, vmid, notes } of backups)
    if (isInRange(range, vmid) && notes?.startsWith(`${testName}-`))
      await runTask(tasks, () => deleteVolume(client, { ...address, volume }));
}

async function removePools({ client }: TestCluster, range: VmidRange): Promise<void> {
  const prefixes = splitRange(range).map(formatNamePrefix);
  for (const pool of await listPools(client))
    if (prefixes.some((prefix) => pool.startsWith(prefix)))
      await client.call({ method: 'DELETE', path: buildPath('pools', pool), schema: z.unknown() });
}

async function listGuests({ client }: TestCluster, range: VmidRange) {
  const { guests } = await listClusterResources(client);
  return guests.filter(({ vmid }) => isInRange(range, vmid));
}

/** Backups are also named after a VMID, but may be those of an earlier guest. */
async function listDisks(cluster: TestCluster, node: string, range: VmidRange) {
  const volumes = [];
  for (const storage of listTestStorages(cluster)) {
    const listed = await withRetries(listingRetries, () =>
      listStorageContent(cluster.client, { node, storage }),
    );
    volumes.push(...listed.map((volume) => ({ ...volume, storage })));
  }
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
