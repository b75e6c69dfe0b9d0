/**
 * Recognizes the task with which the web interface removes a VM's unused disk, as people do after a move. It cannot
 * have written to a disk, but has the same type as an import, so only its log distinguishes them. The same change to a
 * container leaves no task.
 */
import type { ProxmoxClient } from '../client.ts';
import { getTaskLog, type TaskStatus } from '../endpoints/tasks.ts';
import type { CallOptions } from '../http/call.ts';

/**
 * Omits the tasks whose log proves that they only removed unused disks. A task whose log is gone stays. This costs one
 * request per `qmconfig` task, and needs Sys.Audit on the node, as listing other users' tasks does.
 *
 * @throws {ProxmoxError} If the request for a log fails.
 */
export async function withoutUnusedDiskRemovals(
  client: ProxmoxClient,
  tasks: readonly TaskStatus[],
  options?: CallOptions,
): Promise<TaskStatus[]> {
  const others: TaskStatus[] = [];
  for (const task of tasks) {
    const isRemoval =
      task.type === 'qmconfig' &&
      removesOnlyUnusedDisks(await getTaskLog(client, task.upid, { limit: 0, ...options }));
    if (!isRemoval) others.push(task);
  }
  return others;
}

/**
 * Judges the log of a `qmconfig` task. Before it changes anything, the task prints the requested changes as
 * `-key value`, sorted by key (`update_vm_api` in qemu-server). Messages about waiting for the lock may come first.
 */
export function removesOnlyUnusedDisks(log: readonly string[]): boolean {
  // Values are printed unescaped, so a line break in one puts the remaining parameters on another line.
  const [request = '', ...continued] = log.filter((line) => / -[a-z][\w-]*( |$)/.test(line));
  return (
    continued.length === 0 &&
    /^update VM \d+: -delete unused\d+([,; ]unused\d+)*( -force [01])?$/.test(request)
  );
}
