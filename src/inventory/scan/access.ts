/** Adds to a scan who may use which guest. Reading that costs up to four requests. */
import { digest } from '../../lib/digest.ts';
import { getPermissions } from '../../proxmox/endpoints/access.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { readGuestAccess } from '../../proxmox/guest-access.ts';
import { isExposed } from '../exposure.ts';
import type { ClusterObservation, ObservedAccess } from '../observation.ts';
import { facts, isFresh } from './freshness.ts';
import type { ObserveOptions } from './scanner.ts';

/**
 * Reads the permissions of a cluster that has replicas: hourly, and when templates appear, disappear or change pools.
 * While a replica is exposed, every scan reads them, because a run deletes it. After a failure, the last reading stays.
 */
export async function addAccess(
  observation: ClusterObservation,
  options: Pick<ObserveOptions, 'client' | 'cache' | 'known' | 'signal'>,
): Promise<ClusterObservation> {
  const { cache, known } = options;
  const { at, templates } = observation;
  const hasReplicas =
    known.some(({ isReplica }) => isReplica) ||
    templates.some(({ details }) => details?.marker?.kind === 'replica');
  if (!hasReplicas) return observation;
  const guests = digest(templates.map(({ vmid, pool, details }) => [vmid, pool, details?.identity]));
  const last = cache.access;
  if (last?.guests !== guests || !isFresh(facts.permissions, last.at, at) || known.some(isExposed)) {
    const access = await readAccess(options);
    if (access) cache.access = { at, guests, access };
  }
  return { ...observation, access: cache.access?.access };
}

async function readAccess({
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
