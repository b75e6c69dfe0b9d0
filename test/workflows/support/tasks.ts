/** Waits for Proxmox's tasks and locks, as a person at a shell would. */
import { HubError } from '../../../src/lib/hub-error.ts';
import type { ProxmoxClient } from '../../../src/proxmox/client.ts';
import { getTaskStatus } from '../../../src/proxmox/endpoints/tasks.ts';
import { classifyExitStatus, getTaskOutcome } from '../../../src/proxmox/error-classification.ts';

export interface TaskContext {
  readonly client: ProxmoxClient;
  /** Returns the time in epoch milliseconds. */
  now(): number;
  sleep(ms: number): Promise<void>;
}

export const taskPollMs = 1000;
/** The disks are tiny, so a task or a lock that lasts this long hangs. */
export const taskLimitMs = 5 * 60_000;

const lockCodes = new Set(['LOCKED', 'LOCK_TIMEOUT', 'STORAGE_LOCK_TIMEOUT']);

/** Repeats an action while it fails on a lock. A clone locks its source, and concurrent tasks lock their storage. */
export async function retryWhileLocked(context: TaskContext, action: () => Promise<void>): Promise<void> {
  const deadline = context.now() + taskLimitMs;
  for (;;) {
    try {
      return await action();
    } catch (error) {
      const isLocked = error instanceof HubError && lockCodes.has(error.code);
      if (!isLocked || context.now() >= deadline) throw error;
      await context.sleep(5 * taskPollMs);
    }
  }
}

/**
 * Starts a task and waits until it has succeeded.
 *
 * @param start - Sends the request and returns the UPID. It is called again if the task fails on a lock.
 */
export function runTask(context: TaskContext, start: () => Promise<string>): Promise<void> {
  return retryWhileLocked(context, async () => {
    const upid = await start();
    const deadline = context.now() + taskLimitMs;
    while (context.now() < deadline) {
      const { running, exitStatus = '' } = await getTaskStatus(context.client, upid);
      if (running) await context.sleep(taskPollMs);
      else if (['ok', 'warnings'].includes(getTaskOutcome(exitStatus))) return;
      else throw new HubError(classifyExitStatus(exitStatus).code, `Task ${upid} failed: ${exitStatus}`);
    }
    throw new HubError('TASK_HANGS', `Task ${upid} has not finished in five minutes.`);
  });
}
