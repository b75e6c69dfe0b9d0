import {
  isTransient,
  StepFailure,
  type FailureAction,
  type FailureReason,
  type StepContext,
  type StepRow,
} from '../jobs/index.ts';
import type { ProxmoxClient } from '../proxmox/client.ts';
import { listNodeTasks, type TaskRow } from '../proxmox/endpoints/tasks.ts';
import { getTaskOutcome } from '../proxmox/error-classification.ts';
import type { ProxmoxErrorCode } from '../proxmox/errors.ts';
import type { GuestAddress } from '../proxmox/guests/address.ts';
import { findFailureReason } from '../proxmox/tasks/failure-reason.ts';
import { waitForTask, type TaskProgress, type TaskResult } from '../proxmox/tasks/polling.ts';
import { parseUpid } from '../proxmox/tasks/upid.ts';
import { countDone, createCopySum, createRateMeter } from './copy-progress.ts';

/** Waits for the step's task to its end, keeping the row's progress up to date. The result may be `unknown`. */
export async function awaitTask(context: StepContext, step: StepRow, upid: string): Promise<TaskResult> {
  const { client, progress, signal } = context;
  const onProgress = createListener(context, step);
  const onUnreachable = (reason: string) =>
    context.logger.warn({ stepId: step.id, upid }, `the node of the task does not answer: ${reason}`);
  try {
    return await context.tracing.withSpan({ name: 'task', about: { upid, vmid: step.vmid } }, () =>
      waitForTask(client, { upid, signal, onProgress, onUnreachable }),
    );
  } finally {
    await progress.close(step);
  }
}

/** Turns what the log says about one disk into what is done of the guest, and how fast. */
function createListener({ progress, clock }: StepContext, step: StepRow): (seen: TaskProgress) => void {
  const sum = createCopySum();
  const pace = createRateMeter();
  return (seen) => {
    if (step.bytesTotal === 0n) return;
    const now = clock.now();
    const bytesDone = countDone(step, sum.add(seen));
    const bytesPerSecond = pace.sample(bytesDone, now) ?? null;
    progress.record(step, { bytesDone, bytesPerSecond, progressAt: new Date(now) });
  };
}

/** What people call the work of a task, by the end of its type: `qmclone` and `vzclone` are clones. */
const taskNames: readonly (readonly [string, string])[] = [
  ['clone', 'clone'],
  ['migrate', 'migration'],
  ['template', 'conversion to a template'],
  ['destroy', 'removal'],
  ['snapshot', 'snapshot'],
  ['start', 'start'],
  ['stop', 'stop'],
];

/** Longer reasons are cut in the sentence; the detail has them whole. */
const maxReasonLength = 300;

/** The failure of a task that has ended, or whose end is not known: the line that tells it, and all that it said. */
export function describeTaskFailure(result: TaskResult): FailureReason<ProxmoxErrorCode> {
  const { upid, outcome, exitStatus, logTail, failure } = result;
  const reason = truncate(findFailureReason(exitStatus, logTail));
  const how = outcome === 'unknown' ? 'ended nobody knows how' : 'failed';
  return {
    code: failure?.code ?? 'TASK_UNEXPECTED',
    message: `The ${nameTask(upid)} ${how}: ${reason}`,
    detail: describeEnd(result),
  };
}

/**
 * A task has ended and what it was to bring about is not there. One that failed says why; one that ended well and had no
 * effect is a failure all the same: it counts, and the pauses grow.
 * @throws StepFailure always; `otherwise` where a pause does not heal it.
 */
export function failWithoutEffect(
  result: TaskResult,
  { missing, otherwise = 'give-up' }: { missing: string; otherwise?: FailureAction },
): never {
  if (isSuccess(result)) {
    const message = `The ${nameTask(result.upid)} ended well, but had no effect: ${missing}`;
    throw new StepFailure('retry', { code: 'NO_EFFECT', message, detail: describeEnd(result) });
  }
  const reason = describeTaskFailure(result);
  throw new StepFailure(isRetryableTask(result) ? 'retry' : otherwise, reason);
}

/** Whether the same task may end well after a pause. */
export function isRetryableTask({ failure }: TaskResult): boolean {
  return failure === undefined || isTransient(failure);
}

/** `clone on pve1`. */
function nameTask(upid: string): string {
  const { type, node } = parseUpid(upid);
  const name = taskNames.find(([end]) => type.endsWith(end))?.[1] ?? `task ${type}`;
  return `${name} on ${node}`;
}

/** Control characters of a cluster's texts reach no terminal. */
function describeEnd({ upid, exitStatus, logTail }: TaskResult): string {
  const lines = [`${upid} ended with: ${exitStatus}`, ...logTail];
  return lines.map((line) => line.replaceAll(/\p{Cc}+/gu, ' ').trimEnd()).join('\n');
}

function truncate(reason: string): string {
  return reason.length > maxReasonLength ? `${reason.slice(0, maxReasonLength)}…` : reason;
}

/** Whether the task did what it was asked to, as far as its end tells. */
export function isSuccess({ outcome }: Pick<TaskResult, 'outcome'>): boolean {
  return outcome === 'ok' || outcome === 'warnings';
}

export interface TaskSearch {
  node: string;
  /** Proxmox's word, for instance `qmclone`. */
  type: string;
  /** The guest in the task's id: of a clone its source. */
  vmid: number;
  signal?: AbortSignal;
}

/** Tasks of this type and guest that run on the node now. */
export async function findRunningTasks(client: ProxmoxClient, search: TaskSearch): Promise<TaskRow[]> {
  const { node, type, vmid, signal } = search;
  const tasks = await listNodeTasks(client, node, { source: 'active', typefilter: type, vmid, signal });
  return tasks.filter((task) => task.running && task.type === type && task.id === String(vmid));
}

const destroyTypes: ReadonlySet<string> = new Set(['qmdestroy', 'vzdestroy']);

/** What was done with a guest on its node and ended well, as far as the node remembers. */
export interface TaskHistory {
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
export async function readTaskHistory(
  client: ProxmoxClient,
  { node, vmid }: GuestAddress,
  search: { since?: number; signal?: AbortSignal },
): Promise<TaskHistory> {
  const tasks = await listNodeTasks(client, node, { source: 'all', vmid, ...search });
  const removedAt = Math.max(
    0,
    ...tasks.flatMap((task) => (destroyTypes.has(task.type) ? task.startTime : [])),
  );
  const done = tasks.filter((task) => task.startTime > removedAt && hasSucceeded(task));
  const timesOf = (...types: string[]) =>
    done.filter(({ type }) => types.includes(type)).map(({ startTime }) => startTime);
  return { starts: timesOf('qmstart', 'vzstart'), conversions: timesOf('qmtemplate', 'vztemplate') };
}

function hasSucceeded({ exitStatus }: TaskRow): boolean {
  return exitStatus !== undefined && isSuccess({ outcome: getTaskOutcome(exitStatus) });
}

export const cloneTypes: readonly string[] = ['qmclone', 'vzclone'];

/** How far the nodes' clocks may be from ours. */
const clockSkewSeconds = 300;

/** The guest whose bytes the step copies; clone tasks bear its id. */
export function cloneSourceVmid(step: Pick<StepRow, 'copyVmid' | 'sourceVmid'>): number {
  return step.copyVmid ?? step.sourceVmid;
}

/** Nodes on which the step's clone task may run. */
export function cloneSourceNodes(step: Pick<StepRow, 'copyNode' | 'sourceNode'>): string[] {
  return [...new Set([step.copyNode, step.sourceNode].filter((node) => node !== null))];
}

/** Whether a clone of the step's source runs, which may be the one to its id. */
export async function isCloning({ client, signal }: StepContext, step: StepRow): Promise<boolean> {
  const vmid = cloneSourceVmid(step);
  const searches = cloneSourceNodes(step).flatMap((node) =>
    cloneTypes.map((type) => ({ node, type, vmid, signal })),
  );
  const found = await Promise.all(searches.map((search) => findRunningTasks(client, search)));
  return found.flat().length > 0;
}

/** From when on tasks may concern what the step makes: seconds since the epoch. */
export function earliestTask({ startedAt }: Pick<StepRow, 'startedAt'>): number {
  return Math.max(0, Math.floor((startedAt?.getTime() ?? 0) / 1000) - clockSkewSeconds);
}

/** Whether any clone of the step's source was begun since the step was: then a stub under its id may be ours. */
export async function hasCloned({ client, signal }: StepContext, step: StepRow): Promise<boolean> {
  const since = earliestTask(step);
  const vmid = cloneSourceVmid(step);
  const lists = cloneSourceNodes(step).map((node) =>
    listNodeTasks(client, node, { source: 'all', vmid, since, signal }),
  );
  return (await Promise.all(lists)).flat().some(({ type }) => cloneTypes.includes(type));
}
