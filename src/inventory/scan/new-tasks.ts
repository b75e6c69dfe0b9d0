/** Follows a cluster's tasks from one poll to the next. */
import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { TaskStatus } from '../../proxmox/endpoints/tasks.ts';
import { readTasks } from './tasks.ts';

interface TaskLists {
  /** The finished tasks in the cluster's list at the previous poll. Undefined at the first poll. */
  readonly seen: readonly TaskStatus[] | undefined;
  /** The finished tasks in that list now. */
  readonly listed: readonly TaskStatus[];
  /** The nodes whose tasks must be complete. */
  readonly nodes: ReadonlySet<string>;
  readonly signal?: AbortSignal;
}

/**
 * Lists the tasks that have ended since the previous poll. They are recognized by UPID, because the nodes' clocks may
 * differ from ours. The cluster lists only about 25 tasks per node. If all of a node's are new, others may have come and
 * gone, so that node's own history is read.
 */
export async function listNewTasks(
  client: ProxmoxClient,
  { seen, listed, nodes, signal }: TaskLists,
): Promise<TaskStatus[]> {
  if (seen === undefined) return [...listed];
  const known = new Set(seen.map(({ upid }) => upid));
  const isNew = ({ upid }: TaskStatus) => !known.has(upid);
  const lists = [...Map.groupBy(listed, ({ node }) => node)].map(async ([node, tasks]) => {
    if (!nodes.has(node) || !tasks.every(isNew)) return tasks;
    const lastEnd = Math.max(0, ...seen.flatMap((task) => (task.node === node ? (task.endTime ?? 0) : [])));
    const history = await readTasks({ client, signal }, node, { source: 'archive' });
    return [...tasks, ...(history ?? []).filter(({ endTime = 0 }) => endTime >= lastEnd)];
  });
  return (await Promise.all(lists)).flat().filter(isNew);
}
