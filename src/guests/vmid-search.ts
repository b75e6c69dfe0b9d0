/** Finds a VMID that Proxmox will accept for a new guest, with few requests. */
import type { VmidRule } from '../domain/vmid-rule.ts';
import type { VmidRange } from '../domain/vmid.ts';
import type { ProxmoxClient } from '../proxmox/client.ts';
import { listClusterResources } from '../proxmox/endpoints/cluster-resources.ts';
import { getVmidRule, isVmidUsable } from '../proxmox/endpoints/vmids.ts';
import type { Database } from '../store/database.ts';
import { listProbeOrder, listVmidsAfter, readFormerVmids } from './vmids.ts';

export interface VmidSearch {
  /** Returns the ranges to search under a rule, the preferred one first. */
  listRanges(rule: VmidRule | undefined): readonly VmidRange[];
  /** Returns the VMID above which the search of a range starts. By default, it starts at the range's first VMID. */
  readStart?(range: VmidRange): Promise<number | undefined>;
  /** VMIDs that must not be used, although they may be vacant. */
  reserved: ReadonlySet<number>;
  signal?: AbortSignal;
}

/** The VMID and its range, or else the rule under which none was found. */
export type VmidSearchResult = { vmid: number; range: VmidRange } | { rule: VmidRule | undefined };

/** Limits the memory for searching a range, which can have a billion VMIDs. */
const maxCandidates = 100_000;

/**
 * Searches for a usable VMID. Proxmox does not reserve it until it receives the request that creates the guest.
 *
 * The first candidate is usually usable, which costs one request. Otherwise, the datacenter's rule and the guest list
 * are read once, so that the VMIDs that they rule out cost no request.
 *
 * @throws {ProxmoxError} If a request fails.
 */
export async function findUsableVmid(
  database: Database,
  client: ProxmoxClient,
  search: VmidSearch,
): Promise<VmidSearchResult> {
  const { signal } = search;
  const skipped = new Set(search.reserved);
  const listCandidates = async (range: VmidRange, limit: number) =>
    listVmidsAfter(range, await search.readStart?.(range))
      .filter((vmid) => !skipped.has(vmid))
      .take(limit)
      .toArray();

  const [preferred] = search.listRanges(undefined);
  const [first] = preferred ? await listCandidates(preferred, 1) : [];
  if (preferred && first !== undefined) {
    if (await isVmidUsable(client, first, signal)) return { vmid: first, range: preferred };
    skipped.add(first);
  }

  const rule = await getVmidRule(client, { signal });
  const { guests } = await listClusterResources(client, { type: 'vm', signal });
  for (const { vmid } of guests) skipped.add(vmid);
  for (const vmid of await readFormerVmids(database, client.clusterId, rule)) skipped.add(vmid);
  for (const range of search.listRanges(rule)) {
    for (const vmid of listProbeOrder(await listCandidates(range, maxCandidates))) {
      if (await isVmidUsable(client, vmid, signal)) return { vmid, range };
      skipped.add(vmid);
    }
  }
  return { rule };
}
