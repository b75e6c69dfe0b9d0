import { sleepUnlessAborted } from '../../lib/clock.ts';
import type { Identity } from '../access/permissions.ts';
import { serverError, WorkerStopped } from '../errors.ts';
import type { Cluster } from './cluster.ts';
import { spawnTask, type Task, type UpidParts, type Worker } from './tasks.ts';

/** Milliseconds needed to fork a worker. */
const forkTime = 30;
/** A hung task sleeps a day at a time, because real timers cannot wait for ever. */
const hangSleepMs = 24 * 3_600_000;

export interface TaskRequest {
  readonly node: string;
  readonly type: string;
  /** The ID of the object that the task operates on, usually a VMID. */
  readonly id: string;
  readonly identity: Identity;
  run(worker: Worker): Promise<void>;
}

/** Starts a worker task. If an injected fault applies to the task, the task fails, hangs or is killed. */
export async function startTask(cluster: Cluster, request: TaskRequest): Promise<Task> {
  const { clock, faults } = cluster;
  await clock.sleep(forkTime);
  const matches = (fault: { type: string; vmid?: number | undefined }): boolean =>
    fault.type === request.type && (fault.vmid === undefined || String(fault.vmid) === request.id);
  if (faults.trigger('fork-fails', matches)) throw serverError('got no worker upid - start worker failed');
  const trigger = (when: string) =>
    faults.trigger('task-fails', (fault) => fault.when === when && matches(fault));
  const failure = trigger('start') ?? trigger('midway') ?? trigger('end');
  const kill = faults.trigger('worker-killed', matches);
  const hang = faults.trigger('task-hangs', matches);
  const { node, type, id, identity } = request;
  const user = identity.token ? `${identity.user}!${identity.token}` : identity.user;
  const task = spawnOnNode(cluster, { node, type, id, user }, async (worker) => {
    if (failure?.when === 'start') throw serverError(failure.message);
    try {
      await (hang ? runUntilHung(cluster, request, { worker, ...hang }) : request.run(worker));
    } catch (error) {
      const isInjected = failure?.when === 'midway' && worker.signal?.reason instanceof WorkerStopped;
      if (!isInjected) throw error;
    }
    if (failure) throw serverError(failure.message);
  });
  if (failure?.when === 'midway') void stopLater(cluster, task, { how: 'term', afterMs: failure.afterMs });
  if (kill) void stopLater(cluster, task, { how: 'kill', afterMs: kill.afterMs });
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

/** Runs a task that makes no more progress after `afterMs`. Rejects when the task is stopped. */
async function runUntilHung(
  { clock }: Cluster,
  request: TaskRequest,
  { worker, afterMs }: { worker: Worker; afterMs: number },
): Promise<void> {
  const hangsAt = clock.now() + afterMs;
  const hang = async (): Promise<never> => {
    for (;;) await worker.sleep(hangSleepMs);
  };
  await request.run({ ...worker, sleep: (ms) => (clock.now() + ms > hangsAt ? hang() : worker.sleep(ms)) });
  await hang();
}

async function stopLater(
  cluster: Cluster,
  task: Task,
  { how, afterMs }: { how: 'term' | 'kill'; afterMs: number },
): Promise<void> {
  const ended = new AbortController();
  void task.ended.then(() => ended.abort());
  await sleepUnlessAborted(cluster.clock, afterMs, ended.signal);
  if (!ended.signal.aborted) task.stop(how);
}
