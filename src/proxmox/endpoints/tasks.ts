import { z } from 'zod';
import type { ProxmoxClient } from '../client.ts';
import { getTaskOutcome } from '../error-classification.ts';
import { buildPath, get, type CallOptions } from '../http/call.ts';
import { integer, listOf, maybe, maybeNonEmpty, nothing, text } from '../lenient-schemas.ts';
import { parseUpid, upidSchema } from '../tasks/upid.ts';

/** Fields that identify a task. Times are in epoch seconds. */
interface TaskOrigin {
  upid: string;
  node: string;
  type: string;
  /** ID of the resource that the task acts on, usually a VMID. For a clone task, the source VMID. */
  id?: string;
  /** The user or API token that started the task. */
  user: string;
  startTime: number;
}

export interface TaskStatus extends TaskOrigin {
  running: boolean;
  /** The task's result (`OK`, `WARNINGS: n` or an error message); undefined while it is running. */
  exitStatus?: string;
  /** When the task ended, in epoch seconds. Only task lists report it. */
  endTime?: number;
}

/** Returns whether a task has ended without an error. Warnings count as success. */
export function hasSucceeded({ exitStatus }: Pick<TaskStatus, 'exitStatus'>): boolean {
  return exitStatus !== undefined && ['ok', 'warnings'].includes(getTaskOutcome(exitStatus));
}

export interface TaskFilter {
  /** Which tasks to list. Proxmox defaults to `archive`, which contains only finished tasks. */
  source?: 'all' | 'active' | 'archive';
  /** The VMID to filter by. Clone tasks are listed under the VMID of the source guest. */
  vmid?: number;
  /** The task type to list, such as `qmclone`. */
  typefilter?: string;
  /** The earliest start time to include, in epoch seconds. */
  since?: number;
}

/** Proxmox lists only 50 tasks by default, so console sessions could hide a start or a restore. */
const taskLimit = 10_000;

/** Fields common to task list and task status responses. Proxmox-compatible servers may omit some fields. */
const common = {
  node: maybeNonEmpty,
  type: maybeNonEmpty,
  id: maybe(text),
  user: maybeNonEmpty,
  starttime: maybe(integer),
};

/** Fills in missing task fields from the UPID. */
function describeTask(upid: string, { node, type, id, user, starttime }: TaskFields): TaskOrigin {
  const parsed = parseUpid(upid);
  return {
    upid,
    node: node ?? parsed.node,
    type: type ?? parsed.type,
    id: (id ?? parsed.id) || undefined,
    user: user ?? parsed.user,
    startTime: starttime ?? parsed.startTime,
  };
}

type TaskFields = z.output<z.ZodObject<typeof common>>;

const row = z
  .object({ upid: upidSchema, ...common, endtime: maybe(integer), status: maybe(text) })
  .transform(({ upid, endtime, status, ...fields }): TaskStatus => {
    // For a running task, the node's list reports RUNNING and the cluster's list omits the status.
    const running = endtime === undefined && (status === undefined || status === 'RUNNING');
    const exitStatus = running ? undefined : status;
    return { ...describeTask(upid, fields), running, exitStatus, endTime: endtime };
  });

const status = z.object({ ...common, status: z.enum(['running', 'stopped']), exitstatus: maybe(text) });

const line = z.object({ n: integer, t: maybe(text) });

/** Parses a task log. If Proxmox cannot open the log, it returns one line instead of an array. */
const logResponse = z
  .union([z.array(line), line.transform((only) => [only])])
  .nullable()
  .transform((lines) => (lines ?? []).toSorted((a, b) => a.n - b.n).map(({ t }) => t ?? ''));

/** Lists the tasks on a node that are visible to the caller. */
export function listNodeTasks(
  client: ProxmoxClient,
  node: string,
  { source, vmid, typefilter, since, ...options }: CallOptions & TaskFilter = {},
): Promise<TaskStatus[]> {
  const parameters = { source, vmid, typefilter, since, limit: taskLimit };
  const path = buildPath('nodes', node, 'tasks');
  return client.call(get(path, listOf(row), { parameters, ...options }));
}

/**
 * Lists the running tasks of all nodes, and the latest finished ones, up to about 25 per node. Without Sys.Audit on `/`,
 * a user gets only their own tasks, and a token gets none (`tasks` in pve-manager's `PVE/API2/Cluster.pm`).
 */
export function listClusterTasks(client: ProxmoxClient, options?: CallOptions): Promise<TaskStatus[]> {
  return client.call(get('/cluster/tasks', listOf(row), options));
}

/** Fetches a task's status. Fails with `TASK_NOT_FOUND` if its log was deleted or does not exist yet. */
export async function getTaskStatus(
  client: ProxmoxClient,
  upid: string,
  options?: CallOptions,
): Promise<TaskStatus> {
  const path = taskPath(upid, 'status');
  const response = await client.call(get(path, status, options));
  const { status: state, exitstatus: exitStatus, ...fields } = response;
  return { ...describeTask(upid, fields), running: state === 'running', exitStatus };
}

/** Fetches log lines from the zero-based offset `start`. `limit` defaults to 50; pass 0 for all lines. */
export async function getTaskLog(
  client: ProxmoxClient,
  upid: string,
  { start, limit, ...options }: CallOptions & { start?: number; limit?: number } = {},
): Promise<string[]> {
  const path = taskPath(upid, 'log');
  const parameters = { start, limit };
  const lines = await client.call(get(path, logResponse, { parameters, ...options }));
  return lines.length === 1 && lines[0] === 'no content' ? [] : lines;
}

/**
 * Stops a task, allowing it 5 s to clean up. Stopping another user's task requires Sys.Modify on the node.
 */
export function stopTask(client: ProxmoxClient, upid: string, options?: CallOptions): Promise<void> {
  return client.call({ method: 'DELETE', path: taskPath(upid), schema: nothing, ...options });
}

function taskPath(upid: string, ...rest: readonly string[]): string {
  return buildPath('nodes', parseUpid(upid).node, 'tasks', upid, ...rest);
}
