/**
 * Works out from Proxmox's tasks how a guest came to be a template. A node keeps only about its last thousand tasks,
 * and they stay behind when a guest migrates, so the absence of a restore proves nothing.
 */
import type { TemplateHistory } from '../../../prisma/types.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { hasSucceeded, type TaskStatus } from '../../proxmox/endpoints/tasks.ts';
import { isDiskMove, isMigration, isResize } from '../../proxmox/tasks/task-types.ts';
import {
  listOnlineNodes,
  type ClusterObservation,
  type ObservedTemplate,
  type TaskTrail,
} from '../observation.ts';
import { readTasks } from '../scan/tasks.ts';

type Task = Pick<TaskStatus, 'node' | 'type' | 'startTime' | 'running' | 'exitStatus'>;

/** The tasks of a VMID, from the nodes that its guest can have been on. */
export interface Lifecycle {
  /** The node that has the guest now. */
  readonly node: string;
  readonly tasks: readonly Task[];
  /** False if one of those nodes is offline. */
  readonly isComplete: boolean;
}

const actions = new Map<string, 'build' | 'restore' | 'destroy' | 'migrate'>([
  // A creation counts, because `qm set --template 1` converts a guest without a task.
  ['qmcreate', 'build'],
  ['vzcreate', 'build'],
  ['qmtemplate', 'build'],
  ['vztemplate', 'build'],
  ['qmrestore', 'restore'],
  ['vzrestore', 'restore'],
  ['qmdestroy', 'destroy'],
  ['vzdestroy', 'destroy'],
  ['qmigrate', 'migrate'],
  ['vzmigrate', 'migrate'],
]);

/** Returns whether tasks of this type create, convert, restore or destroy a guest. */
export function isLifecycleChange(type: string): boolean {
  return actions.has(type) && actions.get(type) !== 'migrate';
}

/** Returns whether tasks of this type destroy a guest. */
export function isDestruction(type: string): boolean {
  return actions.get(type) === 'destroy';
}

/**
 * Decides a template's history by the last creation, conversion or restore since its VMID was destroyed. The history is
 * unknown if there is none, or if tasks are missing: a node is offline, or the tasks do not lead to the guest's node.
 */
export function decideHistory({ node, tasks, isComplete }: Lifecycle): TemplateHistory {
  if (!isComplete) return 'UNKNOWN';
  if (endsWithRestore(tasks)) return 'RESTORED';
  const [last] = listEvents(tasks);
  // A migration is recorded on the node that the guest leaves.
  const leadsToNode = last?.action === 'migrate' ? last.node !== node : last?.node === node;
  return findLastChange(tasks) === 'build' && leadsToNode ? 'CONVERTED' : 'UNKNOWN';
}

/** Returns whether a template came straight from a backup. A guest that was converted after its restore did not. */
export function endsWithRestore(tasks: readonly Task[]): boolean {
  return findLastChange(tasks) === 'restore';
}

/** Returns when the last creation or conversion started, in epoch milliseconds. */
export function findConversionTime(tasks: readonly Task[]): number | undefined {
  const task = listEvents(tasks).find(({ action }) => action === 'build');
  return task && task.startTime * 1000;
}

function findLastChange(tasks: readonly Task[]) {
  return listEvents(tasks).find(({ action }) => action !== 'migrate')?.action;
}

/** Lists what has happened to a VMID, latest first. A running task counts, because a scan can see its effect already. */
function listEvents(tasks: readonly Task[]) {
  // Times are in seconds. Proxmox lists the latest task first, and the stable sort keeps that order within a second.
  return tasks
    .filter((task) => actions.has(task.type) && (task.running || hasSucceeded(task)))
    .toSorted((a, b) => b.startTime - a.startTime)
    .map(({ node, type, startTime }) => ({ node, startTime, action: actions.get(type) }));
}

/** Returns the last thing that has happened to a VMID. */
export function findLastEvent(tasks: readonly Task[]) {
  return listEvents(tasks)[0]?.action;
}

/**
 * Follows the tasks of a VMID back to the origin of its present guest, which is on `node`. A running build or move
 * counts, because a scan can see its effect already.
 */
export function traceTasks(node: string, tasks: readonly (Task & { upid: string })[]): TaskTrail {
  const isBuild = ({ type }: Task) => actions.get(type) === 'build';
  const isRelocation = ({ type }: Task) => isMigration(type) || isDiskMove(type);
  const counted = tasks.filter((task) =>
    task.running ? isBuild(task) || isRelocation(task) : hasSucceeded(task),
  );
  // Two nodes' tasks have no order within a second, but a VMID must be free before another node can use it.
  const isSuperseded = (task: Task) =>
    isDestruction(task.type) &&
    counted.some((other) => isBuild(other) && other.node !== task.node && other.startTime === task.startTime);
  const sorted = counted.filter((task) => !isSuperseded(task)).toSorted((a, b) => b.startTime - a.startTime);
  const first = sorted.find(({ type }) => isLifecycleChange(type));
  const later = first ? sorted.slice(0, sorted.indexOf(first)) : sorted;
  const trail = {
    resize: later.find(({ type }) => isResize(type))?.upid,
    relocation: later.find(isRelocation)?.upid,
  };
  const action = first && actions.get(first.type);
  if (!first || (action !== 'build' && action !== 'restore')) return trail;
  const isConclusive = first.node === node && !later.some(({ type }) => isMigration(type));
  return { ...trail, origin: { upid: first.upid, startTime: first.startTime, action, isConclusive } };
}

/**
 * Reads a template's tasks from all online nodes, because an earlier guest with its VMID may have left without a task.
 * The other nodes need not respond if the guest arose on its node and has not left it. Returns undefined if a needed
 * request fails.
 */
export async function readLifecycle(
  context: { client: ProxmoxClient; signal?: AbortSignal },
  { vmid, node }: Pick<ObservedTemplate, 'vmid' | 'node'>,
  observation: ClusterObservation,
): Promise<Lifecycle | undefined> {
  const listTasks = (name: string) => readTasks(context, name, { vmid });
  const own = await listTasks(node);
  if (own === undefined) return undefined;
  const [last] = listEvents(own);
  const hasStayed = last?.action === 'build' || last?.action === 'restore';
  const online = listOnlineNodes(observation);
  const others = await Promise.all(online.filter((name) => name !== node).map(listTasks));
  if (!hasStayed && others.includes(undefined)) return undefined;
  const tasks = [...own, ...others.flatMap((list) => list ?? [])];
  return { node, tasks, isComplete: hasStayed || online.length === observation.nodes.length };
}
