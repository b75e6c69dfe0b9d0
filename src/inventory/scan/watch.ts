/** Detects, with three requests, whether a cluster's templates, nodes or storages have changed since its last scan. */
import { digest } from '../../lib/digest.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { pollTemplateResources, type ClusterResources } from '../../proxmox/endpoints/cluster-resources.ts';
import { getGuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import { hasSucceeded, listClusterTasks, type TaskStatus } from '../../proxmox/endpoints/tasks.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { isResize } from '../../proxmox/tasks/task-types.ts';
import { isIncompleteName } from '../lineage/incomplete-name.ts';
import { marksCopy } from '../lineage/marker.ts';
import type { ClusterObservation } from '../observation.ts';
import { isLifecycleChange } from '../proof/lifecycle.ts';
import { listAwaitedOriginals, type AwaitableOriginal } from '../rebuilds/unconverted.ts';
import { fingerprintRow, noteEvent, type ScanSummary, type TemplateCache } from './cache.ts';
import { listNewTasks } from './new-tasks.ts';

/**
 * Hashes the parts of the resource list whose change requires a scan. Ignores usage figures, guests that are not
 * templates, and the guests that Template Hub is still working on.
 *
 * @param gone - The VMIDs of lost originals. Any guest that takes one of them counts, because it may be their rebuild.
 * @param awaitedNames - Any guest with one of these names counts for the same reason.
 */
export function fingerprintResources(
  { guests, nodes, storages }: ClusterResources,
  gone: readonly number[] = [],
  awaitedNames: readonly (string | undefined)[] = [],
): string {
  const templates = guests
    .filter(
      ({ vmid, template, name }) => template === true || gone.includes(vmid) || awaitedNames.includes(name),
    )
    .filter(({ name }) => !isIncompleteName(name))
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
  observation: ClusterObservation,
  recorded: readonly AwaitableOriginal[] = [],
): ScanSummary {
  const { templates } = observation;
  const awaited = listAwaitedOriginals(recorded, observation);
  const gone = [...observation.gone, ...awaited.map(({ vmid }) => vmid)];
  const awaitedNames = awaited.map(({ name }) => name);
  const copies = new Set(templates.flatMap(({ vmid, details }) => (marksCopy(details?.marker) ? vmid : [])));
  const originals = templates.flatMap(({ kind, node, vmid, isRead, details }) =>
    isRead && details && !copies.has(vmid) ? { kind, node, vmid, digest: details.digest } : [],
  );
  const listed = resources.guests.filter(({ template, name }) => template && !isIncompleteName(name));
  const candidates = new Set([...listed, ...templates].map(({ vmid }) => vmid));
  const rows = resources.guests.length + resources.nodes.length + resources.storages.length;
  return {
    resources: fingerprintResources(resources, gone, awaitedNames),
    gone,
    awaitedNames,
    rows,
    vmids: templates.map(({ vmid }) => vmid),
    originals,
    possibleOriginals: [...candidates].filter((vmid) => !copies.has(vmid)),
  };
}

/**
 * Lists the VMIDs of the guests that some tasks have created, converted, restored, destroyed or resized. A clone does
 * not count, because its task is listed under its source.
 */
export function listChangedVmids(tasks: readonly Pick<TaskStatus, 'type' | 'id' | 'exitStatus'>[]): number[] {
  return tasks
    .filter((task) => hasSucceeded(task) && (isLifecycleChange(task.type) || isResize(task.type)))
    .map(({ id }) => Number(id));
}

/**
 * Returns whether a cluster differs from its last scan, or has had no successful scan. It fetches:
 * 1. The resource list, which shows neither most edits nor a quick rebuild with the same VMID, name and size.
 * 2. The task list, which shows such a rebuild. It is only a hint, because it needs a privilege. After a start, its old
 *    tasks can cause one needless scan.
 * 3. The configuration of one original.
 *
 * @param options.pollIndex - Selects the original. Consecutive numbers select each in turn.
 * @throws {ProxmoxError} If the resource list cannot be fetched.
 */
export async function detectChange(
  client: ProxmoxClient,
  { cache, pollIndex, signal }: { cache: TemplateCache; pollIndex: number; signal?: AbortSignal },
): Promise<boolean> {
  const { vmids = [], gone = [], awaitedNames, unchangedDigest: knownDigest } = cache.lastScan ?? {};
  const list = await pollTemplateResources(client, {
    vmids: new Set([...vmids, ...gone]),
    guestNames: awaitedNames,
    knownDigest,
    signal,
  });
  const tasks = await ignoreProxmoxError(listClusterTasks(client, { signal }));
  const last = cache.lastScan;
  if (last === undefined) return true;
  const isListChanged = list.resources !== undefined && differsFromScan(list.resources, last);
  if (list.resources && !isListChanged) last.unchangedDigest = list.digest;

  if (tasks && (await expireChangedOriginals(client, { cache, last, tasks, signal }))) return true;

  const original = last.originals[pollIndex % last.originals.length];
  if (original === undefined) return isListChanged;
  // A failed read can be ignored: a deleted template is detected through the list, and scans report unreadable ones.
  const config = await ignoreProxmoxError(getGuestConfig(client, original, { signal }));
  if (config === undefined || config.digest === original.digest) return isListChanged;
  noteEvent(cache, 'guests-changed', { vmids: [original.vmid] });
  return true;
}

function differsFromScan(resources: ClusterResources, last: ScanSummary): boolean {
  const listed = new Set(resources.guests.map(({ vmid }) => vmid));
  return (
    fingerprintResources(resources, last.gone, last.awaitedNames) !== last.resources ||
    last.vmids.some((vmid) => !listed.has(vmid))
  );
}

interface TaskPoll {
  readonly cache: TemplateCache;
  readonly last: ScanSummary;
  readonly tasks: readonly TaskStatus[];
  readonly signal?: AbortSignal;
}

/** Requires a scan of the originals that new tasks have changed, and returns whether there are any. */
async function expireChangedOriginals(
  client: ProxmoxClient,
  { cache, last, tasks, signal }: TaskPoll,
): Promise<boolean> {
  const nodes = new Set(last.originals.map(({ node }) => node));
  const { finished, added } = await listNewTasks(client, {
    seen: cache.seenTasks,
    listed: tasks,
    nodes,
    signal,
  });
  // A scan that has started meanwhile may already have used the cache, so the tasks are left for the next poll.
  if (cache.activeScans > 0) return false;
  cache.seenTasks = finished;
  const changed = listChangedVmids(added).filter((vmid) => last.possibleOriginals.includes(vmid));
  if (changed.length > 0) noteEvent(cache, 'guests-changed', { vmids: changed });
  return changed.length > 0;
}
