/**
 * Finds the disks that survived the deletion of their VM. If Proxmox cannot delete a disk, for example because the
 * storage's lock times out, it logs that, deletes the VM anyway and reports success (`destroy_vm` in qemu-server).
 */
import type { StepContext, StepRow } from '../../jobs/index.ts';
import { getTaskLog, listNodeTasks } from '../../proxmox/endpoints/tasks.ts';
import { ignoreProxmoxError, isProxmoxError } from '../../proxmox/errors.ts';
import { withRetries } from '../../proxmox/http/retry.ts';
import type { TaskResult } from '../../proxmox/tasks/polling.ts';
import { parseUpid } from '../../proxmox/tasks/upid.ts';
import { requireVmid, type LeftoverVolume } from '../step-state.ts';

const undeletedDiskPattern = /Could not remove disk '([^']+)', check manually: (.*)/;
const readAttempts = 4;
const maxLogLines = 500;

/**
 * Returns the disks that the log of a step's delete task reports as not deleted, or none if the log cannot be read.
 *
 * @param result - The step's last recorded task. It is not the delete task if the response to that request was lost.
 */
export async function findUndeletedDisks(
  context: StepContext,
  step: StepRow,
  result: TaskResult | undefined,
): Promise<LeftoverVolume[]> {
  if (step.guestKind !== 'QEMU') return [];
  const { clock, random, signal } = context;
  const repeatable = (error: unknown) => isProxmoxError(error) && error.retryable === 'safe';
  const task = await ignoreProxmoxError(
    withRetries({ clock, random, signal, attempts: readAttempts, repeatable }, () =>
      readDeleteTask(context, step, result),
    ),
  );
  if (task === undefined) return [];
  const owner = { clusterId: step.clusterId, node: parseUpid(task.upid).node, vmid: requireVmid(step) };
  return task.logTail.flatMap((line) => {
    const [, volume, error] = undeletedDiskPattern.exec(line) ?? [];
    return volume === undefined ? [] : { ...owner, volume, isProven: true, error };
  });
}

async function readDeleteTask(
  context: StepContext,
  step: StepRow,
  result: TaskResult | undefined,
): Promise<Pick<TaskResult, 'upid' | 'logTail'> | undefined> {
  const known = result && parseUpid(result.upid).type === 'qmdestroy' ? result : undefined;
  if (known && known.logTail.length > 0) return known;
  const upid = known?.upid ?? (await findDeleteTask(context, step));
  if (upid === undefined) return undefined;
  const { client, signal } = context;
  return { upid, logTail: await getTaskLog(client, upid, { limit: maxLogLines, signal }) };
}

/** Returns the UPID of the last deletion of the step's VMID since the step began. */
async function findDeleteTask({ client, signal }: StepContext, step: StepRow): Promise<string | undefined> {
  const filter = { source: 'all', typefilter: 'qmdestroy', vmid: requireVmid(step), signal } as const;
  const since = Math.floor((step.startedAt?.getTime() ?? 0) / 1000);
  const tasks = await listNodeTasks(client, step.targetNode, filter);
  return tasks
    .filter(({ startTime }) => startTime >= since)
    .toSorted((a, b) => a.startTime - b.startTime)
    .at(-1)?.upid;
}
