/** Adds to a scan who may use which guest. Reading that costs up to four requests. */
import { getPermissions, type Permissions } from '../../proxmox/endpoints/access.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { readGuestAccess } from '../../proxmox/guest-access.ts';
import type { ClusterObservation, ObservedAccess } from '../observation.ts';
import { parsePoolClaim } from '../rebuilds/pool-claim.ts';
import { readVerdict } from '../trust/verdict.ts';
import type { ObserveOptions, TrackedTemplate } from './scanner.ts';

/**
 * Adds the cluster's permissions to an observation, if they are needed: the cluster has replicas, or an original has
 * moved to another pool or was rebuilt without its pool.
 */
export async function addAccess(
  observation: ClusterObservation,
  options: Pick<ObserveOptions, 'client' | 'cache' | 'known' | 'signal'>,
): Promise<ClusterObservation> {
  const { known } = options;
  const { templates } = observation;
  const hasReplicas =
    known.some(({ isReplica }) => isReplica) ||
    templates.some(({ details }) => details?.marker?.kind === 'replica');
  if (!hasReplicas && !known.some(dependsOnPool)) return observation;
  return { ...observation, access: await renewAccess(options) };
}

/** Returns whether status must say who has access to a pool that an original has joined, or that its rebuild has omitted. */
function dependsOnPool({ trustVerdict = null, trustFacts = null, poolClaim }: TrackedTemplate): boolean {
  return Boolean(readVerdict({ trustVerdict, trustFacts })?.isMoved || parsePoolClaim(poolClaim)?.inherited);
}

/**
 * Works like `readAccess`, but returns the last reading after a failure. A plan that knew less than the scan would
 * replace an exposed replica with another, again and again.
 */
export async function renewAccess(
  options: Pick<ObserveOptions, 'client' | 'cache' | 'signal'>,
  held?: Permissions,
): Promise<ObservedAccess | undefined> {
  const { cache } = options;
  cache.access = (await readAccess(options, held)) ?? (cache.access && { ...cache.access, isStale: true });
  return cache.access;
}

/**
 * Asks Proxmox now. Returns undefined if a request fails, unless it is the ACL that the account may not read.
 *
 * @param held - The account's own permissions, if they have just been read.
 */
export async function readAccess(
  { client, signal }: Pick<ObserveOptions, 'client' | 'signal'>,
  held?: Permissions,
): Promise<ObservedAccess | undefined> {
  const permissions = held ?? (await ignoreProxmoxError(getPermissions(client, { signal })));
  const guests = await readGuestAccess(client, permissions, signal);
  if (!permissions || guests === 'unavailable') return undefined;
  const hidesPools =
    guests !== 'forbidden' && guests.listHiddenPools(client.account ?? 'root@pam', permissions).length > 0;
  return { guests, permissions, hidesPools };
}
