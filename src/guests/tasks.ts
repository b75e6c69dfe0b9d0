import {
  isTransient,
  repeatedWriteCode,
  StepFailure,
  type FailureAction,
  type FailureReason,
  type StepContext,
  type StepRow,
} from '../jobs/index.ts';
import type { ProxmoxClient } from '../proxmox/client.ts';
import {
  getTaskStatus,
  hasSucceeded,
  listNodeTasks,
  stopTask,
  type TaskStatus,
} from '../proxmox/endpoints/tasks.ts';
import { findCause } from '../proxmox/error-classification.ts';
import { ignoreProxmoxError, isProxmoxError, type ProxmoxErrorCode } from '../proxmox/errors.ts';
import type { GuestAddress } from '../proxmox/guests/address.ts';
import { truncate } from '../proxmox/http/response.ts';
import { findFailureReason } from '../proxmox/tasks/failure-reason.ts';
import { waitForTask, type TaskProgress, type TaskResult } from '../proxmox/tasks/polling.ts';
import { cloneTypes } from '../proxmox/tasks/task-types.ts';
import { parseUpid } from '../proxmox/tasks/upid.ts';
import { withSpan } from '../telemetry/tracing.ts';
import { computeBytesDone, createByteCounter, createRateMeter } from './copy-progress.ts';

/**
 * Waits for a Proxmox task to finish and records its progress on the step. The outcome may be `unknown`.
 *
 * @param onPoll - `PoolWatch.poll`, if the task writes a disk. Receives the bytes that the log has reported.
 */
export async function awaitTask(
  context: StepContext,
  step: StepRow,
  upid: string,
  onPoll?: (sent: number) => Promise<void>,
): Promise<TaskResult> {
  const { client, progress, signal } = context;
  const addDisk = createByteCounter();
  const record = createProgressRecorder(context, step);
  let sent = 0;
  const onProgress = (disk: TaskProgress) => {
    sent = addDisk(disk);
  };
  let isActive = false;
  const onActivity = () => {
    isActive = true;
  };
  // Progress is recorded only while the task runs, because the log of a finished task may be read many times.
  const onRunning = async () => {
    record(sent, isActive);
    isActive = false;
    await onPoll?.(sent);
  };
  const onUnreachable = (reason: string) =>
    context.logger.warn(
      { stepId: step.id, upid },
      `Cannot poll the task because its node is unreachable: ${reason}`,
    );
  try {
    return await withSpan({ name: 'task', about: { upid, vmid: step.vmid } }, () =>
      waitForTask(client, {
        upid,
        signal,
        // Only a task that writes a disk logs its progress.
        onProgress: onPoll && onProgress,
        onActivity,
        onPoll: onRunning,
        onUnreachable,
      }),
    );
  } finally {
    await progress.close(step);
  }
}

/**
 * Stops a task. Does nothing if the task has ended or no longer exists, if the account may not stop it, or if the
 * current attempt has already sent the stop request.
 */
export async function abortTask({ client, signal }: StepContext, upid: string): Promise<void> {
  try {
    await ignoreProxmoxError(stopTask(client, upid, { signal }), 'TASK_NOT_FOUND', 'FORBIDDEN');
  } catch (error) {
    if (error instanceof StepFailure && error.code === repeatedWriteCode) return;
    if (!isProxmoxError(error)) throw error;
    const status = await ignoreProxmoxError(getTaskStatus(client, upid, { signal }));
    if (status?.running !== false) throw error;
  }
}

/**
 * Converts the bytes that a task has copied to the step's total progress and transfer rate. Records progress only if
 * the task shows new activity or has copied more than the step has stored. A resumed step reads the log from its start,
 * and the old lines must not count as new progress.
 */
function createProgressRecorder(
  { progress, clock }: StepContext,
  step: StepRow,
): (sent: number, isActive: boolean) => void {
  const sampleRate = createRateMeter();
  let known = step.bytesDone;
  return (sent, isActive) => {
    const isMeasured = sent > 0 && step.bytesTotal > 0n;
    const bytesDone = isMeasured ? computeBytesDone(step, sent) : known;
    if (!isActive && bytesDone <= known) return;
    known = bytesDone;
    const now = clock.now();
    const bytesPerSecond = isMeasured ? (sampleRate(bytesDone, now) ?? null) : null;
    progress.record(step, { bytesDone, bytesPerSecond, progressAt: new Date(now) });
  };
}

/** Display names by task type suffix. For example, `clone` matches `qmclone` and `vzclone`. */
const taskNames: readonly (readonly [string, string])[] = [
  ['clone', 'clone'],
  ['migrate', 'migration'],
  ['template', 'conversion to a template'],
  ['destroy', 'removal'],
  ['snapshot', 'snapshot'],
  ['start', 'start'],
  ['stop', 'stop'],
  ['shutdown', 'shutdown'],
  ['download', 'download'],
  ['imgcopy', 'upload'],
  ['imgdel', 'file deletion'],
  ['create', 'creation of the VM'],
  ['config', 'configuration change'],
  ['resize', 'disk resize'],
];

/** Maximum length of a failure reason in an error message. `detail` keeps the full text. */
const maxReasonLength = 300;

/** Builds the error for a task that failed or has an unknown outcome. Includes the task's last log lines. */
export function describeTaskFailure(result: TaskResult): FailureReason<ProxmoxErrorCode> {
  const { upid, outcome, exitStatus, logTail, failure } = result;
  const reason = truncate(findFailureReason(exitStatus, logTail), maxReasonLength);
  const how = outcome === 'unknown' ? 'ended with an unknown outcome' : 'failed';
  return {
    code: failure?.code ?? 'TASK_UNEXPECTED',
    message: `The ${nameTask(upid)} ${how}: ${reason}`,
    cause: findCause(failure?.code, reason),
    detail: formatTaskOutput(result),
  };
}

/**
 * Fails the phase after a task finished without the expected effect. The attempt counts as failed even if the
 * task reported success, so that the retry delay grows.
 *
 * @throws {StepFailure} Always. Its action is `retry` for a transient error and the value of `otherwise` for
 * a permanent error.
 */
export function failWithoutEffect(
  result: TaskResult,
  { missing, otherwise = 'give-up' }: { missing: string; otherwise?: FailureAction },
): never {
  if (isSuccess(result)) {
    const message = `The ${nameTask(result.upid)} reported success but had no effect: ${missing}`;
    throw new StepFailure('retry', { code: 'NO_EFFECT', message, detail: formatTaskOutput(result) });
  }
  const reason = describeTaskFailure(result);
  throw new StepFailure(isRetryableTask(result) ? 'retry' : otherwise, reason);
}

/** Formats the message for a guest that still exists after its removal task. Includes the task's error, if any. */
export function describeFailedRemoval(vmid: number, result: TaskResult | undefined): string {
  const reason = result && !isSuccess(result) ? ` ${describeTaskFailure(result).message}` : '';
  return `Guest ${vmid} still exists after an attempt to remove it.${reason}`;
}

/** Returns whether repeating the task later may succeed. */
export function isRetryableTask({ failure }: TaskResult): boolean {
  return failure === undefined || isTransient(failure);
}

function nameTask(upid: string): string {
  const { type, node } = parseUpid(upid);
  const name = taskNames.find(([end]) => type.endsWith(end))?.[1] ?? `task ${type}`;
  return `${name} on ${node}`;
}

/**
 * Formats the exit status and log. Strips control characters, because the text is untrusted and may reach a
 * terminal.
 */
function formatTaskOutput({ upid, exitStatus, logTail }: TaskResult): string {
  const lines = [`${upid} ended with: ${exitStatus}`, ...logTail];
  return lines.map((line) => line.replaceAll(/\p{Cc}+/gu, ' ').trimEnd()).join('\n');
}

/** Returns whether the task reported success, with or without warnings. */
export function isSuccess({ outcome }: Pick<TaskResult, 'outcome'>): boolean {
  return outcome === 'ok' || outcome === 'warnings';
}

export interface TaskSearch {
  node: string;
  /** The Proxmox task type, such as `qmclone`. */
  type: string;
  /** The VMID in the task's UPID. Clone tasks carry the VMID of the source guest (`clone_vm` in qemu-server). */
  vmid: number;
  signal?: AbortSignal;
}

/** Lists a node's running tasks for one task type and VMID. */
export async function findRunningTasks(client: ProxmoxClient, search: TaskSearch): Promise<TaskStatus[]> {
  const { node, type, vmid, signal } = search;
  const tasks = await listNodeTasks(client, node, { source: 'active', typefilter: type, vmid, signal });
  return tasks.filter((task) => task.running && task.type === type && task.id === String(vmid));
}

export interface TaskFilter {
  types: readonly string[];
  nodes: readonly string[];
  /** The VMID in the tasks' UPIDs. */
  vmid: number;
}

/** Returns whether any task that matches the filter is running. */
export async function hasRunningTask(
  { client, signal }: StepContext,
  { types, nodes, vmid }: TaskFilter,
): Promise<boolean> {
  const searches = nodes.flatMap((node) => types.map((type) => ({ node, type, vmid, signal })));
  const found = await Promise.all(searches.map((search) => findRunningTasks(client, search)));
  return found.flat().length > 0;
}

/** Describes the error of a VMID's last task, other than a console. Returns undefined if it succeeded or is unknown. */
export async function describeLastFailure(
  { client, signal }: StepContext,
  { nodes, vmid }: Omit<TaskFilter, 'types'>,
): Promise<string | undefined> {
  const lists = await Promise.all(
    nodes.map((node) => ignoreProxmoxError(listNodeTasks(client, node, { vmid, signal }))),
  );
  const last = lists
    .flatMap((tasks) => tasks ?? [])
    .filter(({ type }) => !type.endsWith('proxy'))
    .toSorted((a, b) => a.startTime - b.startTime)
    .at(-1);
  if (last === undefined || hasSucceeded(last)) return undefined;
  const result = await ignoreProxmoxError(waitForTask(client, { upid: last.upid, signal }));
  return result && describeTaskFailure(result).message;
}

const destroyTypes: ReadonlySet<string> = new Set(['qmdestroy', 'vzdestroy']);

/** When a guest was started, stopped and converted to a template, as unsorted Unix times in seconds. */
export interface TaskHistory {
  starts: readonly number[];
  conversions: readonly number[];
  restores: readonly number[];
  /** Attempts to stop, reset or suspend the guest, successful or not. A guest that powers itself off has none. */
  stops: readonly number[];
}

/**
 * Reads a guest's task history from its node, ignoring deleted guests that had the same VMID.
 *
 * @param search.since - Earliest task start time to include, in epoch seconds. If omitted, the node's entire
 *   task history is searched.
 * @throws {ProxmoxError} If the node is unreachable.
 */
export async function readTaskHistory(
  client: ProxmoxClient,
  { node, vmid }: GuestAddress,
  search: { since?: number; signal?: AbortSignal },
): Promise<TaskHistory> {
  const tasks = await listNodeTasks(client, node, { source: 'all', vmid, ...search });
  const removedAt = Math.max(
    0,
    ...tasks.flatMap((task) => (destroyTypes.has(task.type) && hasSucceeded(task) ? task.startTime : [])),
  );
  const done = tasks.filter((task) => task.startTime > removedAt && hasSucceeded(task));
  const timesOf = (...types: string[]) =>
    done.filter(({ type }) => types.includes(type)).map(({ startTime }) => startTime);
  const stops = tasks
    .filter(
      ({ type, startTime }) => startTime > removedAt && /(?:stop|shutdown|reset|reboot|suspend)$/.test(type),
    )
    .map(({ startTime }) => startTime);
  return {
    starts: timesOf('qmstart', 'vzstart'),
    conversions: timesOf('qmtemplate', 'vztemplate'),
    restores: timesOf('qmrestore', 'vzrestore'),
    stops,
  };
}

/** Tolerated clock difference between this server and the nodes. */
const clockSkewSeconds = 300;

/** Returns the VMID of the guest that the step clones, which also appears in the clone task's UPID. */
function cloneSourceVmid(step: Pick<StepRow, 'cloneSourceVmid' | 'sourceVmid'>): number {
  return step.cloneSourceVmid ?? step.sourceVmid;
}

/** Lists the nodes on which the step's clone task may run. */
export function cloneSourceNodes(step: StepRow): string[] {
  const originalNode = cloneSourceVmid(step) === step.sourceVmid ? step.sourceNode : null;
  return [...new Set([step.cloneSourceNode, originalNode].filter((node) => node !== null))];
}

/**
 * Builds a filter that matches every task that clones the step's source. The filter cannot be narrower,
 * because the task list does not show a clone's target VMID (`GET /nodes/{node}/tasks`).
 */
export function cloneTaskFilter(step: StepRow): TaskFilter {
  return { types: cloneTypes, nodes: cloneSourceNodes(step), vmid: cloneSourceVmid(step) };
}

/** Returns the earliest possible start time of the step's tasks, in epoch seconds. */
export function getEarliestTaskTime({ startedAt }: Pick<StepRow, 'startedAt'>): number {
  return Math.max(0, Math.floor((startedAt?.getTime() ?? 0) / 1000) - clockSkewSeconds);
}

/**
 * Returns whether any task has started cloning the source since the step started. If so, a clone placeholder at
 * the step's VMID may belong to the step.
 */
export async function hasCloneStarted({ client, signal }: StepContext, step: StepRow): Promise<boolean> {
  const since = getEarliestTaskTime(step);
  const vmid = cloneSourceVmid(step);
  const lists = cloneSourceNodes(step).map((node) =>
    listNodeTasks(client, node, { source: 'all', vmid, since, signal }),
  );
  return (await Promise.all(lists)).flat().some(({ type }) => cloneTypes.includes(type));
}
