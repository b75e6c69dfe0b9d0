/** Detects, with two requests, whether a cluster's templates, nodes or storages have changed since its last scan. */
import { digest } from '../../lib/digest.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { listTemplateResources, type ClusterResources } from '../../proxmox/endpoints/cluster-resources.ts';
import { getGuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { isIncompleteName } from '../lineage/incomplete-name.ts';
import type { ClusterObservation } from '../observation.ts';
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
  const originals = templates.flatMap(({ kind, node, vmid, isRead, details }) => {
    const isOriginal = (details?.marker?.kind ?? 'original') === 'original';
    return isRead && details && isOriginal ? { kind, node, vmid, digest: details.digest } : [];
  });
  const rows = resources.guests.length + resources.nodes.length + resources.storages.length;
  return {
    resources: fingerprintResources(resources, gone),
    gone,
    rows,
    vmids: templates.map(({ vmid }) => vmid),
    originals,
  };
}

/**
 * Returns whether a cluster differs from its last scan, or has had no successful scan. Fetches the resource list. Most
 * edits do not show in that list (`GET /cluster/resources`), so each call also fetches the configuration of one
 * original.
 *
 * @param options.pollIndex - Selects the original. Consecutive numbers select each in turn.
 * @throws {ProxmoxError} If the list cannot be fetched.
 */
export async function detectChange(
  client: ProxmoxClient,
  { cache, pollIndex, signal }: { cache: TemplateCache; pollIndex: number; signal?: AbortSignal },
): Promise<boolean> {
  const { vmids = [], gone = [] } = cache.lastScan ?? {};
  const resources = await listTemplateResources(client, { vmids: new Set([...vmids, ...gone]), signal });
  const last = cache.lastScan;
  if (last === undefined) return true;
  const listed = new Set(resources.guests.map(({ vmid }) => vmid));
  const isListChanged =
    fingerprintResources(resources, last.gone) !== last.resources ||
    last.vmids.some((vmid) => !listed.has(vmid));
  const original = last.originals[pollIndex % last.originals.length];
  if (original === undefined) return isListChanged;
  // A failed read can be ignored: a deleted template is detected through the list, and scans report unreadable ones.
  const config = await ignoreProxmoxError(getGuestConfig(client, original, { signal }));
  if (config === undefined || config.digest === original.digest) return isListChanged;
  cache.guests.expire([original.vmid]);
  // The next poll checks another original, and would not see this edit. Forgetting the last scan makes every poll
  // report a change until a new scan has run.
  cache.lastScan = undefined;
  return true;
}
