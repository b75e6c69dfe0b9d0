/** Adds to a scan who may use which guest. Reading that costs up to four requests. */
import { getPermissions, type Permissions } from '../../proxmox/endpoints/access.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { readGuestAccess } from '../../proxmox/guest-access.ts';
import type { ClusterObservation, ObservedAccess } from '../observation.ts';
import type { ObserveOptions } from './scanner.ts';

/** Reads the permissions of a cluster that has replicas. */
export async function addAccess(
  observation: ClusterObservation,
  options: Pick<ObserveOptions, 'client' | 'cache' | 'known' | 'signal'>,
): Promise<ClusterObservation> {
  const { known } = options;
  const { templates } = observation;
  const hasReplicas =
    known.some(({ isReplica }) => isReplica) ||
    templates.some(({ details }) => details?.marker?.kind === 'replica');
  if (!hasReplicas) return observation;
  return { ...observation, access: await renewAccess(options) };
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
  cache.access = (await readAccess(options, held)) ?? cache.access;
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
