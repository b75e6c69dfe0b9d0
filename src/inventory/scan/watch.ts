/** Detects, with three requests, whether a cluster's templates, nodes or storages have changed since its last scan. */
import { digest } from '../../lib/digest.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { listTemplateResources, type ClusterResources } from '../../proxmox/endpoints/cluster-resources.ts';
import { getGuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import { hasSucceeded, listClusterTasks, type TaskStatus } from '../../proxmox/endpoints/tasks.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { parseUpid } from '../../proxmox/tasks/upid.ts';
import { isIncompleteName } from '../lineage/incomplete-name.ts';
import { registeredToken, type Marker } from '../lineage/marker.ts';
import type { ClusterObservation } from '../observation.ts';
import { isLifecycleChange } from '../proof/lifecycle.ts';
import { fingerprintRow, type ScanSummary, type TemplateCache } from './cache.ts';

/**
 * Hashes the parts of the resource list whose change requires a scan. Ignores usage figures, guests that are not
 * templates, and the guests that Template Hub is still working on.
 *
 * @param gone - The VMIDs of lost originals. Any guest that takes one of them counts, because it may be their rebuild.
 */
export function fingerprintResources(
  { guests, nodes, storages }: ClusterResources,
  gone: readonly number[] = [],
): string {
  const templates = guests
    .filter(
      ({ vmid, template, name }) => (template === true || gone.includes(vmid)) && !isIncompleteName(name),
    )
    .toSorted((a, b) => a.vmid - b.vmid);
  return digest([
    templates.map((row) => [row.vmid, row.template, row.pool ?? '', fingerprintRow(row)]),
    nodes.map(({ node, status }) => [node, status]),
    storages.map(({ node, storage, available }) => [node, storage, available]),
  ]);
}

/** Summarizes a scan for the comparison in `detectChange`. */
export function summarizeScan(
  resources: ClusterResources,
  { templates, gone }: ClusterObservation,
): ScanSummary {
  // People edit a registered class base as they do an original.
  const isCopy = (marker?: Marker) =>
    marker && marker.kind !== 'original' && marker.token !== registeredToken;
  const copies = new Set(templates.flatMap(({ vmid, details }) => (isCopy(details?.marker) ? vmid : [])));
  const originals = templates.flatMap(({ kind, node, vmid, isRead, details }) =>
    isRead && details && !copies.has(vmid) ? { kind, node, vmid, digest: details.digest } : [],
  );
  const listed = resources.guests.filter(({ template, name }) => template && !isIncompleteName(name));
  const candidates = new Set([...listed, ...templates].map(({ vmid }) => vmid));
  const rows = resources.guests.length + resources.nodes.length + resources.storages.length;
  return {
    resources: fingerprintResources(resources, gone),
    gone,
    rows,
    vmids: templates.map(({ vmid }) => vmid),
    originals,
    possibleOriginals: [...candidates].filter((vmid) => !copies.has(vmid)),
  };
}

/** A successful task that has created, converted, restored or destroyed a guest. */
export interface RebuildTask {
  readonly upid: string;
  readonly vmid: number;
  /** Whether Template Hub's own user or token started it. */
  readonly isOwn: boolean;
}

/** Selects the tasks that can be part of a rebuild. A clone is not among them, because it is listed under its source. */
export function selectRebuildTasks(
  tasks: readonly Pick<TaskStatus, 'upid' | 'exitStatus'>[],
  account: string | undefined,
): RebuildTask[] {
  return tasks.filter(hasSucceeded).flatMap(({ upid }) => {
    // Only the UPID always includes the token ID.
    const { type, id, user } = parseUpid(upid);
    if (!isLifecycleChange(type)) return [];
    return { upid, vmid: Number(id), isOwn: user.toLowerCase() === account?.toLowerCase() };
  });
}

/**
 * Returns the rebuild tasks that no earlier poll has handled. They are recognized by UPID, because the nodes' clocks
 * may differ from ours. After a start, old tasks can therefore cause one needless scan.
 */
function takeNewTasks(cache: TemplateCache, tasks: readonly RebuildTask[]): RebuildTask[] {
  const added = tasks.filter(({ upid }) => !cache.seenTasks.has(upid));
  cache.seenTasks = new Set(tasks.map(({ upid }) => upid));
  return added;
}

/**
 * Returns whether a cluster differs from its last scan, or has had no successful scan. It fetches:
 * 1. The resource list, which shows neither most edits nor a quick rebuild with the same VMID, name and size.
 * 2. The task list, which shows such a rebuild. It is only a hint, because it is short and needs a privilege.
 * 3. The configuration of one original.
 *
 * @param options.pollIndex - Selects the original. Consecutive numbers select each in turn.
 * @throws {ProxmoxError} If the resource list cannot be fetched.
 */
export async function detectChange(
  client: ProxmoxClient,
  { cache, pollIndex, signal }: { cache: TemplateCache; pollIndex: number; signal?: AbortSignal },
): Promise<boolean> {
  const { vmids = [], gone = [] } = cache.lastScan ?? {};
  const resources = await listTemplateResources(client, { vmids: new Set([...vmids, ...gone]), signal });
  const tasks = await ignoreProxmoxError(listClusterTasks(client, { signal }));
  const last = cache.lastScan;
  if (last === undefined) return true;
  const listed = new Set(resources.guests.map(({ vmid }) => vmid));
  const isListChanged =
    fingerprintResources(resources, last.gone) !== last.resources ||
    last.vmids.some((vmid) => !listed.has(vmid));

  // A scan that has started meanwhile may already have used the cache, so the tasks are left for the next poll.
  const newTasks =
    tasks && cache.activeScans === 0 ? takeNewTasks(cache, selectRebuildTasks(tasks, client.account)) : [];
  const rebuilt = newTasks.filter(({ vmid, isOwn }) => !isOwn && last.possibleOriginals.includes(vmid));
  if (rebuilt.length > 0) {
    requireScan(cache, rebuilt);
    return true;
  }

  // Our own tasks start no scan. A script may share our account, however, so their original is read out of turn.
  const touched = last.originals.filter(({ vmid }) => newTasks.some((task) => task.vmid === vmid));
  const original = touched[0] ?? last.originals[pollIndex % last.originals.length];
  if (original === undefined) return isListChanged;
  // A failed read can be ignored: a deleted template is detected through the list, and scans report unreadable ones.
  const config = await ignoreProxmoxError(getGuestConfig(client, original, { signal }));
  if (config === undefined || config.digest === original.digest) return isListChanged;
  requireScan(cache, [original, ...touched]);
  return true;
}

/** Makes every poll report a change until a scan has read these guests again, as no later poll would see it itself. */
export function requireScan(cache: TemplateCache, guests: readonly { vmid: number }[]): void {
  cache.guests.expire(guests.map(({ vmid }) => vmid));
  cache.lastScan = undefined;
}
