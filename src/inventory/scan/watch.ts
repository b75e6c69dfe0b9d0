/** Tells cheaply whether a cluster has changed since its last scan, in a way that concerns templates. */
import { digest } from '../../lib/digest.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { listClusterResources, type ClusterResources } from '../../proxmox/endpoints/cluster-resources.ts';
import { getGuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { isIncompleteName } from '../lineage/incomplete-name.ts';
import type { ClusterObservation } from '../observation.ts';
import { fingerprintRow, type ScanSummary, type TemplateCache } from './cache.ts';

/** Ignores usage figures, guests that are not templates, and the guests that Template Hub is still working on. */
export function fingerprintResources({ guests, nodes, storages }: ClusterResources): string {
  const templates = guests
    .filter(({ template, name }) => template === true && !isIncompleteName(name))
    .toSorted((a, b) => a.vmid - b.vmid);
  return digest([
    templates.map((row) => [row.vmid, row.pool ?? '', fingerprintRow(row)]),
    nodes.map(({ node, status }) => [node, status]),
    storages.map(({ node, storage, available }) => [node, storage, available]),
  ]);
}

/** Keeps what `detectChange` compares with. */
export function summarizeScan(resources: ClusterResources, { templates }: ClusterObservation): ScanSummary {
  const originals = templates.flatMap(({ kind, node, vmid, isRead, details }) => {
    const isOriginal = (details?.marker?.kind ?? 'original') === 'original';
    return isRead && details && isOriginal ? { kind, node, vmid, digest: details.digest } : [];
  });
  return { resources: fingerprintResources(resources), vmids: templates.map(({ vmid }) => vmid), originals };
}

/**
 * Returns whether a cluster differs from its last scan, or has no successful one. Fetches the resource list and, because
 * that shows few edits, one original's configuration.
 *
 * @param options.turn - Selects the original. Consecutive numbers select each in turn.
 * @throws {ProxmoxError} If the list cannot be fetched.
 */
export async function detectChange(
  client: ProxmoxClient,
  { cache, turn, signal }: { cache: TemplateCache; turn: number; signal?: AbortSignal },
): Promise<boolean> {
  const resources = await listClusterResources(client, { signal });
  const last = cache.lastScan;
  if (last === undefined) return true;
  const listed = new Set(resources.guests.map(({ vmid }) => vmid));
  const isListChanged =
    fingerprintResources(resources) !== last.resources || last.vmids.some((vmid) => !listed.has(vmid));
  const original = last.originals[turn % last.originals.length];
  if (original === undefined) return isListChanged;
  // A template that is gone shows in the list, and scans report one that cannot be read.
  const config = await ignoreProxmoxError(getGuestConfig(client, original, { signal }));
  if (config === undefined || config.digest === original.digest) return isListChanged;
  cache.guests.expire([original.vmid]);
  // The difference must outlast a wait for the scan, during which other originals have their turn.
  cache.lastScan = undefined;
  return true;
}
