import { formatTokenId, getAccountUser, parseTokenId } from '../../domain/account.ts';
import { formatUpid, parseUpid, type Task, type UpidParts } from '../engine/tasks.ts';
import { serverError, parameterError, permissionError } from '../errors.ts';
import { ApiResult, Download } from '../http/envelope.ts';
import type { ApiCall, Handlers } from './call.ts';

/** Converts a task to its API representation, splitting the owner into `user` and `tokenid`. */
export function describeTask(task: Task) {
  const { node, pid, pstart, startTime, type, id, user } = task.parts;
  const token = parseTokenId(user);
  const owner = { user: getAccountUser(user), ...(token && { tokenid: token.id }) };
  return { upid: task.upid, node, pid, pstart, starttime: startTime, type, id, ...owner };
}

const killGrace = 1000;

export const taskHandlers: Handlers = {
  'GET /nodes/{node}/tasks': listTasks,
  'GET /nodes/{node}/tasks/{upid}': () => [{ name: 'log' }, { name: 'status' }],
  'GET /nodes/{node}/tasks/{upid}/status': getStatus,
  'GET /nodes/{node}/tasks/{upid}/log': getLog,
  'DELETE /nodes/{node}/tasks/{upid}': stopTask,
};

function listTasks(call: ApiCall): ApiResult {
  const { cluster, parameters, node } = call;
  const source = parameters.text('source') ?? 'archive';
  const start = parameters.integer('start') ?? 0;
  const limit = parameters.integer('limit') ?? 50;
  const running = source === 'archive' ? [] : cluster.tasks.running(node);
  const finished = source === 'active' ? [] : cluster.tasks.indexed(node);
  const matches = createFilter(call);
  const chosen = [...running, ...finished].filter(matches);
  const rows = chosen.slice(start, start + limit).map(describeListed);
  return new ApiResult(rows, chosen.length > 0 ? { total: chosen.length } : {});
}

/** Builds a task list row. For a running task, Proxmox leaves the full token ID in the `user` field. */
function describeListed(task: Task): object {
  const row = describeTask(task);
  if (task.endedAt !== undefined)
    return {
      ...row,
      endtime: Math.floor(task.endedAt / 1000),
      status: task.exitStatus ?? 'unexpected status',
    };
  const { tokenid: _token, ...fields } = row;
  return { ...fields, user: task.parts.user, saved: '0', status: 'RUNNING' };
}

function createFilter({ cluster, identity, node, parameters }: ApiCall): (task: Task) => boolean {
  const canViewAll = cluster.permissions.has(identity, `/nodes/${node}`, 'Sys.Audit');
  const vmid = parameters.text('vmid');
  const type = parameters.text('typefilter');
  const user = parameters.text('userfilter')?.toLowerCase();
  const [since, until] = [parameters.integer('since'), parameters.integer('until')];
  const states = parameters.list('statusfilter').map((state) => state.toLowerCase());
  return (task) =>
    (canViewAll ||
      (task.endedAt === undefined ? isCaller(task.parts, identity) : isOwn(task.parts, identity))) &&
    (vmid === undefined || task.parts.id === vmid) &&
    (type === undefined || task.parts.type === type) &&
    (user === undefined || getAccountUser(task.parts.user).toLowerCase().includes(user)) &&
    (since === undefined || task.parts.startTime >= since) &&
    (until === undefined || task.parts.startTime <= until) &&
    (parameters.flag('errors')
      ? classify(task) !== 'ok'
      : !parameters.has('statusfilter') || states.includes(classify(task)));
}

function classify({ exitStatus }: Task): string {
  if (exitStatus === undefined || exitStatus === 'unexpected status') return 'unknown';
  if (exitStatus === 'OK') return 'ok';
  return /^WARNINGS: \d+$/.test(exitStatus) ? 'warning' : 'error';
}

/** Returns whether the task was started by the caller or by one of the caller's API tokens. */
function isOwn(parts: UpidParts, identity: ApiCall['identity']): boolean {
  return isCaller(parts, identity) || getAccountUser(parts.user) === formatCaller(identity);
}

function isCaller(parts: UpidParts, identity: ApiCall['identity']): boolean {
  return parts.user === formatCaller(identity);
}

function formatCaller({ user, token }: ApiCall['identity']): string {
  return token === undefined ? user : formatTokenId({ user, id: token });
}

/** Parses the `upid` parameter and looks up the task on this node. Throws if the UPID is malformed. */
function findTask({ cluster, parameters, node }: ApiCall): {
  readonly parts: UpidParts;
  readonly task: Task | undefined;
} {
  const upid = parameters.require('upid');
  const parts = parseUpid(upid);
  if (!parts) throw parameterError({ upid: 'unable to parse worker upid' });
  const task = cluster.tasks.find(upid);
  return { parts, task: task?.parts.node === node ? task : undefined };
}

/** Returns the task or throws. Proxmox reports an unknown task before it checks privileges. */
function requireTask(call: ApiCall): { readonly parts: UpidParts; readonly task: Task } {
  const { parts, task } = findTask(call);
  if (!task) throw parameterError({ upid: 'no such task' });
  return { parts, task };
}

function requireAudit({ cluster, identity, node }: ApiCall, parts: UpidParts, privilege: string): void {
  if (isOwn(parts, identity) || cluster.permissions.has(identity, `/nodes/${node}`, privilege)) return;
  throw permissionError(`/nodes/${node}, ${privilege}`);
}

function getStatus(call: ApiCall): object {
  const { parts, task } = requireTask(call);
  requireAudit(call, parts, 'Sys.Audit');
  const row = describeTask(task);
  if (task.endedAt === undefined) return { ...row, status: 'running' };
  return { ...row, status: 'stopped', exitstatus: task.exitStatus ?? 'unexpected status' };
}

function getLog(call: ApiCall): ApiResult | Download {
  const { parts, task } = findTask(call);
  requireAudit(call, parts, 'Sys.Audit');
  const { parameters } = call;
  const [start, limit] = [parameters.integer('start'), parameters.integer('limit')];
  if (parameters.flag('download')) {
    if (start !== undefined || limit !== undefined)
      throw serverError(`'download' cannot be used together with 'start' or 'limit' parameters`);
    return downloadLog(parts, task);
  }
  return task ? pageLog(task.log, start ?? 0, limit ?? 50) : describeNoLog(call);
}

function pageLog(log: readonly string[], start: number, limit: number): ApiResult {
  if (log.length === 0) return new ApiResult([{ n: 1, t: 'no content' }], { total: 1 });
  const lines = log
    .slice(start, limit > 0 ? start + limit : undefined)
    .map((text, index) => ({ n: start + index + 1, t: text }));
  return new ApiResult(lines, { total: log.length });
}

/** Builds the one-line error log for an unknown task. Proxmox VE 9.0 and later wrap it in an array. */
function describeNoLog({ cluster, node }: ApiCall): ApiResult {
  const line = { n: 1, t: 'unable to open file - No such file or directory' };
  return new ApiResult(cluster.behaviourOn(node).listsNoLog ? [line] : line, { total: 1 });
}

function downloadLog(parts: UpidParts, task: Task | undefined): Download {
  if (!task) {
    const folder = parts.startTime.toString(16).toUpperCase().slice(-1);
    const file = `/var/log/pve/tasks/${folder}/${formatUpid(parts)}`;
    throw serverError(`Could not open file '${file}' - No such file or directory`);
  }
  const started = new Date(parts.startTime * 1000).toISOString().slice(0, 19);
  return new Download({
    text: task.log.map((line) => `${line}\n`).join(''),
    type: 'text/plain',
    fileName: `task-${parts.node}-${parts.type}-${started}Z.log`,
  });
}

async function stopTask(call: ApiCall): Promise<null> {
  const { parts, task } = requireTask(call);
  requireAudit(call, parts, 'Sys.Modify');
  if (task.endedAt !== undefined) return null;
  task.stop('term');
  await Promise.all([task.ended, call.cluster.clock.sleep(killGrace)]);
  return null;
}
