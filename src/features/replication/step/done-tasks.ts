import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { listNodeTasks, type TaskRow } from '../../../proxmox/endpoints/tasks.ts';
import { judgeExitStatus } from '../../../proxmox/failures/classify.ts';
import type { GuestAddress } from '../../../proxmox/guests/guest.ts';
import { isSuccess } from './await-task.ts';

const removals: ReadonlySet<string> = new Set(['qmdestroy', 'vzdestroy']);

/** What was done with a guest on its node and ended well, as far as the node remembers. */
export interface DoneTasks {
  /** Seconds since the epoch, in any order. */
  starts: readonly number[];
  /** The same of conversions to a template. */
  conversions: readonly number[];
}

/**
 * Tasks of guests that had the id before do not count.
 *
 * @param search.since seconds since the epoch; default: as far back as the node remembers.
 * @throws ProxmoxError when the node does not answer.
 */
export async function readDoneTasks(
  client: ProxmoxClient,
  { node, vmid }: GuestAddress,
  search: { since?: number; signal?: AbortSignal },
): Promise<DoneTasks> {
  const tasks = await listNodeTasks(client, node, { source: 'all', vmid, ...search });
  const removedAt = Math.max(0, ...tasks.flatMap((task) => (removals.has(task.type) ? task.startTime : [])));
  const done = tasks.filter((task) => task.startTime > removedAt && endedWell(task));
  const timesOf = (...types: string[]) =>
    done.filter(({ type }) => types.includes(type)).map(({ startTime }) => startTime);
  return { starts: timesOf('qmstart', 'vzstart'), conversions: timesOf('qmtemplate', 'vztemplate') };
}

function endedWell({ exitStatus }: TaskRow): boolean {
  return exitStatus !== undefined && isSuccess({ outcome: judgeExitStatus(exitStatus) });
}
