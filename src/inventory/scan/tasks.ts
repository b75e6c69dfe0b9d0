/**
 * The task lists of nodes, which are never cached. A failed read returns undefined, which proves nothing: the
 * question stays open until a later scan.
 */
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { listNodeTasks, type TaskFilter, type TaskStatus } from '../../proxmox/endpoints/tasks.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';

/** Lists a node's tasks. By default, these are its running tasks and its history, of about a thousand. */
export function readTasks(
  { client, signal }: { client: ProxmoxClient; signal?: AbortSignal },
  node: string,
  filter: TaskFilter = {},
): Promise<TaskStatus[] | undefined> {
  return ignoreProxmoxError(listNodeTasks(client, node, { source: 'all', ...filter, signal }));
}
