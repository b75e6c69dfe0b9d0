/** Finds out whether a locked template only waits for a task, such as a backup, a migration or a clone. */
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { getGuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import type { TaskStatus } from '../../proxmox/endpoints/tasks.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import { mayHoldLock } from '../../proxmox/tasks/locks.ts';
import { listOnlineNodes, type ClusterObservation, type ObservedTemplate } from '../observation.ts';
import { noteEvent, type TemplateCache } from './cache.ts';
import { readTasks } from './tasks.ts';

/**
 * A task that has run for longer probably hangs, so its lock is reported like one that no task holds. A backup job is
 * one task for all of a node's guests, and can take all night.
 */
const maxTaskAgeMs = 24 * 3_600_000;

interface LockOptions {
  readonly client: ProxmoxClient;
  readonly cache: TemplateCache;
  readonly signal?: AbortSignal;
}

/** Returns whether a task can be expected to release a template's lock. `now` is in epoch milliseconds. */
export function willReleaseLock(
  task: Pick<TaskStatus, 'type' | 'id' | 'running' | 'startTime'>,
  template: { vmid: number; lock: string },
  now: number,
): boolean {
  return task.running && now - task.startTime * 1000 < maxTaskAgeMs && mayHoldLock(task, template);
}

/**
 * Sets `isLockTemporary` for each locked template. It is false if Proxmox does not show why the lock should end.
 * Makes no request if no template is locked.
 */
export async function checkLocks(
  observation: ClusterObservation,
  options: LockOptions,
): Promise<ClusterObservation> {
  const { client, cache, signal } = options;
  const locked = observation.templates.flatMap((template) => {
    const { vmid, node, isRead, details, lock = details?.lock } = template;
    if (!isRead || lock === undefined) return [];
    // A migration runs on the node that the template leaves, and keeps its lock after the template has arrived.
    return { template, vmid, lock, nodes: lock === 'migrate' ? listOnlineNodes(observation) : [node] };
  });
  const lists = await Promise.all(
    [...new Set(locked.flatMap(({ nodes }) => nodes))].map((node) =>
      readTasks(options, node, { source: 'active' }),
    ),
  );
  const tasks = lists.flatMap((list) => list ?? []);
  const checked = new Map<ObservedTemplate, ObservedTemplate>();
  for (const { template, nodes, ...held } of locked) {
    const isLockTemporary =
      tasks.some((task) => nodes.includes(task.node) && willReleaseLock(task, held, client.clock.now())) ||
      (await isReleased(template, held.lock, options));
    checked.set(template, { ...template, isLockTemporary });
    // The resource list has missed this lock, so it may not show its end either.
    if (isLockTemporary && template.lock === undefined)
      noteEvent(cache, 'guests-changed', { vmids: [held.vmid] });
  }
  signal?.throwIfAborted();
  return { ...observation, templates: observation.templates.map((item) => checked.get(item) ?? item) };
}

/** Returns whether a lock's task has ended, or has taken the template away, since the scan read the template. */
async function isReleased(
  template: ObservedTemplate,
  lock: string,
  { client, signal }: LockOptions,
): Promise<boolean> {
  try {
    return (await getGuestConfig(client, template, { signal })).lock !== lock;
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    return error.code === 'GUEST_NOT_FOUND';
  }
}
