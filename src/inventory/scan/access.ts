/** Adds to a scan who may use which guest. Reading that costs up to four requests. */
import { getPermissions } from '../../proxmox/endpoints/access.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { readGuestAccess } from '../../proxmox/guest-access.ts';
import type { ClusterObservation, ObservedAccess } from '../observation.ts';
import type { ObserveOptions } from './scanner.ts';

/** Reads the permissions of a cluster that has replicas. After a failure, the last reading stays. */
export async function addAccess(
  observation: ClusterObservation,
  options: Pick<ObserveOptions, 'client' | 'cache' | 'known' | 'signal'>,
): Promise<ClusterObservation> {
  const { cache, known } = options;
  const { templates } = observation;
  const hasReplicas =
    known.some(({ isReplica }) => isReplica) ||
    templates.some(({ details }) => details?.marker?.kind === 'replica');
  if (!hasReplicas) return observation;
  cache.access = (await readAccess(options)) ?? cache.access;
  return { ...observation, access: cache.access };
}

/** Asks Proxmox now. Returns undefined if a request fails, unless it is the ACL that the account may not read. */
export async function readAccess({
  client,
  signal,
}: Pick<ObserveOptions, 'client' | 'signal'>): Promise<ObservedAccess | undefined> {
  const permissions = await ignoreProxmoxError(getPermissions(client, { signal }));
  const guests = await readGuestAccess(client, permissions, signal);
  if (!permissions || guests === 'unavailable') return undefined;
  const hidesPools =
    guests !== 'forbidden' && guests.listHiddenPools(client.account ?? 'root@pam', permissions).length > 0;
  return { guests, permissions, hidesPools };
}
