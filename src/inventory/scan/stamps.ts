/**
 * Takes the readings for content stamps (see `stamps/stamp.ts`). They are cached with the configuration, and repeated with
 * each check of the volumes. That costs one request for each node with originals, and one for each of their VM
 * disks on ZFS. Copies cost none.
 */
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { getVolumeUsage } from '../../proxmox/endpoints/storages.ts';
import type { TaskStatus } from '../../proxmox/endpoints/tasks.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { marksCopy } from '../lineage/marker.ts';
import {
  listOnlineNodes,
  type ClusterObservation,
  type ObservedTemplate,
  type TemplateDetails,
} from '../observation.ts';
import { findLastEvent, traceTasks } from '../proof/lifecycle.ts';
import { createSnapshotCheck } from '../stamps/volumes.ts';
import type { TemplateCache } from './cache.ts';
import { readTasks } from './tasks.ts';

interface ReadingOptions {
  client: ProxmoxClient;
  cache: TemplateCache;
  /** The recorded templates. */
  known: readonly { vmid: number; node?: string | null }[];
  signal?: AbortSignal;
}

interface ReadingContext extends ReadingOptions {
  observation: ClusterObservation;
  /** The tasks of each node by their ID, so that a scan lists them once. Undefined if the request has failed. */
  histories: Map<string, Promise<Map<string | undefined, TaskStatus[]> | undefined>>;
}

/** Fills in `taskTrail` and `diskUsage` for the originals and registered bases that lack them. */
export async function addStampReadings(
  observation: ClusterObservation,
  options: ReadingOptions,
): Promise<ClusterObservation> {
  const context: ReadingContext = { ...options, observation, histories: new Map() };
  const templates = await Promise.all(observation.templates.map((item) => addReadings(item, context)));
  options.signal?.throwIfAborted();
  return { ...observation, templates };
}

async function addReadings(template: ObservedTemplate, context: ReadingContext): Promise<ObservedTemplate> {
  const { vmid, isRead, details } = template;
  if (!isRead || !details || marksCopy(details.marker)) return template;
  // The check of the volumes shows that the storage responds, and that no task is working on them.
  const needsUsage = details.diskUsage === undefined && details.missingDisks?.length === 0;
  if (details.taskTrail !== undefined && !needsUsage) return template;
  const diskUsage = needsUsage ? await readDiskUsage(template, details, context) : details.diskUsage;
  const taskTrail = await readTaskTrail(template, context);
  // Only the tasks distinguish a write from a migration away and back.
  const readings = { taskTrail, diskUsage: taskTrail && diskUsage };
  context.signal?.throwIfAborted();
  const cached = context.cache.guests.get(vmid);
  if (cached?.details?.digest === details.digest)
    context.cache.guests.set(vmid, { ...cached, details: { ...cached.details, ...readings } });
  return { ...template, details: { ...details, ...readings } };
}

async function readDiskUsage(
  template: ObservedTemplate,
  { disks }: TemplateDetails,
  { client, observation, signal }: ReadingContext,
): Promise<TemplateDetails['diskUsage']> {
  const { node } = template;
  const usage: Record<string, number> = {};
  for (const { storage = '', volume = '' } of disks.filter(
    createSnapshotCheck(template, observation.storages),
  )) {
    const used = await ignoreProxmoxError(getVolumeUsage(client, { node, storage, volume }, { signal }));
    if (used === undefined) return null;
    usage[volume] = used;
  }
  return usage;
}

/** Tasks stay behind when a guest migrates, so the other nodes are read too if it may have come from one of them. */
async function readTaskTrail(
  { vmid, node }: ObservedTemplate,
  context: ReadingContext,
): Promise<TemplateDetails['taskTrail']> {
  const own = await listTasks(node, vmid, context);
  if (own === undefined) return null;
  const last = findLastEvent(own);
  const hasStayed = last
    ? last === 'build' || last === 'restore'
    : context.known.some((row) => row.vmid === vmid && row.node === node);
  const others = hasStayed ? [] : listOnlineNodes(context.observation).filter((name) => name !== node);
  const lists = await Promise.all(others.map((name) => listTasks(name, vmid, context)));
  return traceTasks(node, [...own, ...lists.flatMap((list) => list ?? [])]);
}

async function listTasks(
  node: string,
  vmid: number,
  context: ReadingContext,
): Promise<TaskStatus[] | undefined> {
  const history = await context.histories.getOrInsertComputed(node, async () => {
    const tasks = await readTasks(context, node);
    return tasks && Map.groupBy(tasks, ({ id }) => id);
  });
  return history && (history.get(String(vmid)) ?? []);
}
