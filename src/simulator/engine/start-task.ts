import { sleepUnlessAborted } from '../../lib/clock.ts';
import type { Identity } from '../access/permissions.ts';
import { serverError } from '../errors.ts';
import type { Cluster } from './cluster.ts';
import { spawnTask, type Task, type Worker } from './tasks.ts';

/** Milliseconds needed to fork a worker. */
const forkTime = 30;

export interface TaskRequest {
  readonly node: string;
  readonly type: string;
  /** The ID of the object that the task operates on, usually a VMID. */
  readonly id: string;
  readonly identity: Identity;
  run(worker: Worker): Promise<void>;
}

/** Starts a worker task. If an injected fault applies to the task, the task fails or is killed. */
export async function startTask(cluster: Cluster, request: TaskRequest): Promise<Task> {
  const { clock, faults } = cluster;
  await clock.sleep(forkTime);
  const node = cluster.requireNode(request.node);
  const matches = (fault: { type: string; vmid?: number | undefined }): boolean =>
    fault.type === request.type && (fault.vmid === undefined || String(fault.vmid) === request.id);
  const early = faults.trigger('task-fails', (fault) => fault.when === 'start' && matches(fault));
  const late = early
    ? undefined
    : faults.trigger('task-fails', (fault) => fault.when === 'end' && matches(fault));
  const kill = faults.trigger('worker-killed', matches);
  const task = spawnTask({
    clock,
    registry: cluster.tasks,
    parts: {
      node: node.name,
      pid: cluster.nextPid(node.name),
      pstart: Math.max(1, Math.floor((clock.now() - node.bootedAt) / 10)),
      startTime: cluster.nowSeconds(),
      type: request.type,
      id: request.id,
      user: request.identity.token
        ? `${request.identity.user}!${request.identity.token}`
        : request.identity.user,
    },
    run: async (worker) => {
      if (early) throw serverError(early.message);
      await request.run(worker);
      if (late) throw serverError(late.message);
    },
  });
  if (kill) void killLater(cluster, task, kill.afterMs);
  return task;
}

async function killLater(cluster: Cluster, task: Task, afterMs: number): Promise<void> {
  const ended = new AbortController();
  void task.ended.then(() => ended.abort());
  await sleepUnlessAborted(cluster.clock, afterMs, ended.signal);
  if (!ended.signal.aborted) task.stop('kill');
}
