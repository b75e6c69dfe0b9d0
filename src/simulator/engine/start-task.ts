import { sleepUnlessAborted } from '../../lib/clock.ts';
import type { Identity } from '../access/permissions.ts';
import { serverError } from '../errors.ts';
import type { Cluster } from './cluster.ts';
import { spawnTask, type Task, type UpidParts, type Worker } from './tasks.ts';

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
  const matches = (fault: { type: string; vmid?: number | undefined }): boolean =>
    fault.type === request.type && (fault.vmid === undefined || String(fault.vmid) === request.id);
  const early = faults.trigger('task-fails', (fault) => fault.when === 'start' && matches(fault));
  const late = early
    ? undefined
    : faults.trigger('task-fails', (fault) => fault.when === 'end' && matches(fault));
  const kill = faults.trigger('worker-killed', matches);
  const { node, type, id, identity } = request;
  const user = identity.token ? `${identity.user}!${identity.token}` : identity.user;
  const task = spawnOnNode(cluster, { node, type, id, user }, async (worker) => {
    if (early) throw serverError(early.message);
    await request.run(worker);
    if (late) throw serverError(late.message);
  });
  if (kill) void killLater(cluster, task, kill.afterMs);
  return task;
}

/** Starts a task at once, without injected faults. */
export function spawnOnNode(
  cluster: Cluster,
  origin: Pick<UpidParts, 'node' | 'type' | 'id' | 'user'>,
  run: TaskRequest['run'],
): Task {
  const { clock, tasks: registry } = cluster;
  const { name: node, bootedAt } = cluster.requireNode(origin.node);
  const pstart = Math.max(1, Math.floor((clock.now() - bootedAt) / 10));
  const parts = { ...origin, node, pid: cluster.nextPid(node), pstart, startTime: cluster.nowSeconds() };
  return spawnTask({ clock, registry, parts, run });
}

async function killLater(cluster: Cluster, task: Task, afterMs: number): Promise<void> {
  const ended = new AbortController();
  void task.ended.then(() => ended.abort());
  await sleepUnlessAborted(cluster.clock, afterMs, ended.signal);
  if (!ended.signal.aborted) task.stop('kill');
}
