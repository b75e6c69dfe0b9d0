/**
 * Works out from Proxmox's tasks how a guest came to be a template. A node keeps only about its last thousand tasks,
 * and they stay behind when a guest migrates, so the absence of a restore proves nothing.
 */
import type { TemplateHistory } from '../../../prisma/types.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { hasSucceeded, listNodeTasks, type TaskStatus } from '../../proxmox/endpoints/tasks.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { listOnlineNodes, type ClusterObservation, type ObservedTemplate } from '../observation.ts';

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

function findLastChange(tasks: readonly Task[]) {
  return listEvents(tasks).find(({ action }) => action !== 'migrate')?.action;
}

/** Lists what has happened to a VMID, latest first. A running task counts, because a scan can see its effect already. */
function listEvents(tasks: readonly Task[]) {
  // Times are in seconds. Proxmox lists the latest task first, and the stable sort keeps that order within a second.
  return tasks
    .filter((task) => actions.has(task.type) && (task.running || hasSucceeded(task)))
    .toSorted((a, b) => b.startTime - a.startTime)
    .map(({ node, type }) => ({ node, action: actions.get(type) }));
}

/**
 * Reads a template's tasks from all online nodes, because an earlier guest with its VMID may have left without a task.
 * The other nodes need not answer if the guest arose on its node and has not left it. Returns undefined if a needed
 * request fails.
 */
export async function readLifecycle(
  { client, signal }: { client: ProxmoxClient; signal?: AbortSignal },
  { vmid, node }: Pick<ObservedTemplate, 'vmid' | 'node'>,
  observation: ClusterObservation,
): Promise<Lifecycle | undefined> {
  const listTasks = (name: string) =>
    ignoreProxmoxError(listNodeTasks(client, name, { source: 'all', vmid, signal }));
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
