/** Follows a cluster's tasks from one poll to the next. */
import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { TaskStatus } from '../../proxmox/endpoints/tasks.ts';
import { readTasks } from './tasks.ts';

/** The cluster lists this many tasks per node, and running ones first (`active_workers` in pve-common). */
const listedPerNode = 25;

interface TaskLists {
  /** The `finished` tasks of the previous poll. Undefined at the first poll. */
  readonly seen: readonly TaskStatus[] | undefined;
  /** The cluster's list now. */
  readonly listed: readonly TaskStatus[];
  /** The nodes whose tasks must be complete. */
  readonly nodes: ReadonlySet<string>;
  readonly signal?: AbortSignal;
}

/**
 * Lists the latest `finished` tasks, of which `added` have ended since the previous poll. They are recognized by UPID,
 * because the nodes' clocks may differ from ours. If the cluster's list does not reach back to a known task of a node,
 * others may have come and gone, so that node's own history is read.
 */
export async function listNewTasks(
  client: ProxmoxClient,
  { seen, listed, nodes, signal }: TaskLists,
): Promise<{ finished: TaskStatus[]; added: TaskStatus[] }> {
  const known = new Set(seen?.map(({ upid }) => upid));
  const isNew = ({ upid }: TaskStatus) => !known.has(upid);
  const lists = [...Map.groupBy(listed, ({ node }) => node)].map(async ([node, tasks]) => {
    const ended = tasks.filter(({ running }) => !running);
    const mayOmit = ended.length > 0 ? ended.every(isNew) : tasks.length >= listedPerNode;
    if (seen === undefined || !nodes.has(node) || !mayOmit) return ended;
    const earlier = seen.filter((task) => task.node === node);
    const lastEnd = Math.max(0, ...earlier.map(({ endTime = 0 }) => endTime));
    const history = (await readTasks({ client, signal }, node, { source: 'archive' })) ?? earlier;
    return [...ended, ...history.filter(({ endTime = 0 }) => endTime >= lastEnd)];
  });
  const finished = (await Promise.all(lists)).flat();
  return { finished, added: finished.filter(isNew) };
}
