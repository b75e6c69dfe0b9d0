/** Finds out whether the guests that a list omits are gone. */
import type { Reason } from '../../domain/reason.ts';
import { vmidSchema } from '../../domain/vmid.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { isVmidVacant } from '../../proxmox/endpoints/vmids.ts';
import { requiredTo } from '../../proxmox/privileges.ts';
import { toScanFailure } from '../observation.ts';
import type { TemplateCache } from './cache.ts';

/** Maximum number of VMIDs that one scan asks about. The rest are left for the next scan. */
const maxProbesPerScan = 50;
/**
 * The number of in-use but unlisted VMIDs after which a scan stops probing. Finding this many shows that
 * Proxmox is hiding guests from the account.
 */
const maxUsedVmids = 3;

interface VmidProbeOptions {
  vmids: readonly number[];
  cache: TemplateCache;
  signal?: AbortSignal;
}

export interface AbsentGuests {
  /** The VMIDs that no guest has. */
  free: number[];
  /** The first request that failed, or got an unrecognized response. */
  failure?: Reason;
}

/**
 * Confirms that no guest has the unlisted VMIDs. Lists are filtered by permission, so only that check proves that a guest
 * is gone. VMIDs previously found in use are probed last.
 */
export async function confirmAbsentGuests(
  client: ProxmoxClient,
  { vmids, cache, signal }: VmidProbeOptions,
): Promise<AbsentGuests> {
  // Legacy rows may have a VMID outside the range that Proxmox allows.
  const free = vmids.filter((vmid) => cache.free.has(vmid) || !vmidSchema.safeParse(vmid).success);
  const candidates = vmids
    .filter((vmid) => !free.includes(vmid))
    .sort((a, b) => Number(cache.taken.has(a)) - Number(cache.taken.has(b)))
    .slice(0, maxProbesPerScan);
  let taken = 0;
  let failure: Reason | undefined;
  for (const vmid of candidates) {
    if (taken >= maxUsedVmids) break;
    const isFree = await isVmidVacant(client, vmid, signal).catch((error: unknown) => {
      failure ??= toScanFailure(error, signal);
      return false;
    });
    if (isFree) free.push(vmid);
    else taken += 1;
    (isFree ? cache.free : cache.taken).add(vmid);
    (isFree ? cache.taken : cache.free).delete(vmid);
  }
  return { free, failure };
}

/** Explains why unlisted guests, if there are any, are not known to be gone. */
export function describeIncompleteList(unconfirmed: readonly number[], failure?: Reason): Reason | undefined {
  if (unconfirmed.length === 0) return undefined;
  const cause = failure
    ? `and Proxmox did not confirm that they are gone: ${failure.message}`
    : `but their VMIDs are still in use. Grant the account ${requiredTo.readGuests} on /vms`;
  const message = `Tracked templates ${unconfirmed.join(', ')} are missing from the Proxmox guest list, ${cause}`;
  return { code: 'GUEST_LIST_INCOMPLETE', message };
}
