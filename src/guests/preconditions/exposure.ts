/**
 * A copy does not inherit the ACL entries of its original (`clone_vm` in qemu-server), so different people may have
 * access to the two. These rules choose a copy's pool, and report how its permissions differ from the original's.
 */
import type { Reason } from '../../domain/reason.ts';
import type { VmidRange } from '../../domain/vmid.ts';
import type { ClusterFacts } from '../../inventory/cluster-facts.ts';
import {
  formatAccounts,
  listExposure,
  listOwnGrants,
  type LocatedOriginal,
} from '../../inventory/exposure.ts';
import type { AccessReading, GuestLocation, HeldPrivilege } from '../../proxmox/guest-access.ts';
import { requiredTo } from '../../proxmox/privileges.ts';
import { lacksGuestPrivilege } from './blockers.ts';
import { blockedBy } from './reasons.ts';

export interface PoolChoice {
  pool?: string;
  warnings: Reason[];
}

/**
 * Chooses the pool for the copies of an original: the policy's pool, otherwise the original's pool, otherwise none. A
 * pool is skipped if it would give someone a privilege on the copies that they lack on the original, or if that cannot
 * be checked.
 */
export function choosePool(
  facts: Pick<ClusterFacts, 'access' | 'permissions' | 'isRoot'>,
  original: LocatedOriginal,
  { pool: wanted = original.pool, vmidRange }: { pool?: string; vmidRange?: VmidRange },
): PoolChoice | { reason: Reason } {
  const { access } = facts;
  if (wanted === undefined || access === undefined) return { pool: wanted, warnings: [] };
  const copies = `Copies of ${original.name} (${original.vmid})`;
  const usable = listSafePools(access, original, wanted).filter(
    (pool) => !lacksGuestPrivilege(facts, requiredTo.createGuests, { pool, vmidRange }),
  );
  const [pool] = usable;
  if (pool === wanted) return { pool, warnings: [] };
  const cause =
    typeof access === 'string'
      ? unreadableCauses[access]
      : `it would expose them to ${formatAccounts(access.listExcess({ pool: wanted }, original))}, who may not clone the original. To use the pool, let them clone it or remove their role on the pool`;
  return usable.length === 0
    ? blockedBy('POOL_UNSAFE', `${copies} can be created only in pool ${wanted}, but ${cause}`)
    : {
        pool,
        warnings: [{ code: 'POOL_UNSAFE', message: `${copies} stay outside pool ${wanted}: ${cause}` }],
      };
}

const unreadableCauses = {
  forbidden: `its permissions cannot be checked. Grant ${requiredTo.readCluster} on /access and below to the Proxmox account`,
  unavailable: 'the request for its permissions has failed',
};

/** Refuses a replica that would be exposed even in the pool that `choosePool` has chosen. */
export function findExposureBlocker(
  { access }: Pick<ClusterFacts, 'access'>,
  original: LocatedOriginal,
  { pool }: PoolChoice,
): Reason | undefined {
  const exposed = typeof access === 'object' ? access.listExcess({ pool }, original) : [];
  if (exposed.length === 0) return undefined;
  const message = `Replicas of ${original.name} (${original.vmid}) would be open to ${formatAccounts(exposed)}, who may not clone the original, through ${formatGrants(exposed)}. Put the original in a pool on which they have NoAccess, or exclude the template`;
  return { code: 'POOL_UNSAFE', message };
}

/**
 * Lists the safe choices among the wanted pool, the original's pool and no pool (undefined). The exposure of a choice
 * is the set of privileges that accounts would have on a copy but lack on the original. A pool is safe if it adds
 * nothing to the exposure of a copy in no pool. The smallest exposure comes first: a pool can reduce it through
 * NoAccess entries.
 *
 * Unreadable permissions block no copy. After a failed request, a copy joins its original, and the next scan checks it.
 * If no scan will be able to, it joins that pool only if it cannot be made outside.
 */
function listSafePools(
  access: AccessReading,
  original: LocatedOriginal,
  wanted: string,
): (string | undefined)[] {
  if (access === 'unavailable') return [original.pool, undefined];
  if (access === 'forbidden') return [undefined, original.pool];
  const findExposure = (pool?: string) =>
    new Set(access.listExcess({ pool }, original).map(({ account, privilege }) => `${account} ${privilege}`));
  return [wanted, original.pool, undefined]
    .filter((pool) => findExposure(pool).isSubsetOf(findExposure()))
    .sort((a, b) => findExposure(a).size - findExposure(b).size);
}

/**
 * Warns about grants that apply to an original but not to its replica, and about accounts that can use the replica but
 * not the original. A grant on the replica's own VMID gets the code `REPLICA_GRANT`, which is only a note.
 */
export function listAccessWarnings(
  { access }: Pick<ClusterFacts, 'access'>,
  original: LocatedOriginal,
  replica: GuestLocation,
): Reason[] {
  if (typeof access !== 'object') return [];
  const replicas = `Replicas of ${original.name} (${original.vmid})`;
  const lacking = access.listExcess(original, replica);
  const exposed = listExposure(access, replica, original);
  const granted = listOwnGrants(access, replica);
  const warnings: Reason[] = [];
  if (lacking.length > 0) {
    const message = `${replicas} lack ${formatGrants(lacking)}. Put the original and its replicas in one pool (the policy's, if it sets one), and grant the role on that pool`;
    warnings.push({ code: 'GRANT_NOT_INHERITED', message });
  }
  if (exposed.length > 0) {
    const message = `${replicas} are open to ${formatAccounts(exposed)}, who may not clone the original, through ${formatGrants(exposed)}. Template Hub removes such a replica unless it is in use, edited, open only to an empty group, or may be the last copy. Put the original and its replicas in a pool on which they have NoAccess`;
    warnings.push({ code: 'REPLICA_EXPOSED', message });
  }
  if (granted.length > 0) {
    const message = `${formatAccounts(granted)} can use replica ${replica.vmid} of ${original.name} (${original.vmid}) through an entry on its VMID. That ends with the next copy, which gets a new VMID. To keep the access, grant it on a pool that holds the original`;
    warnings.push({ code: 'REPLICA_GRANT', message });
  }
  return warnings;
}

/** Warns about accounts that can use a previous image, but not the original that replaced it. Nobody needs to clone it. */
export function listPreviousImageWarnings(
  { access }: Pick<ClusterFacts, 'access'>,
  original: LocatedOriginal,
  copy: GuestLocation,
): Reason[] {
  const exposed = typeof access === 'object' ? listExposure(access, copy, original) : [];
  if (exposed.length === 0) return [];
  const message = `Previous image ${copy.vmid} of ${original.name} (${original.vmid}) is open to ${formatAccounts(exposed)}, who may not clone the original, through ${formatGrants(exposed)}. Move it out of their pool, or into one on which they have NoAccess`;
  return [{ code: 'REPLICA_EXPOSED', message }];
}

function formatGrants(held: readonly HeldPrivilege[]): string {
  const entries = [...new Set(held.map(({ entry }) => entry))];
  return entries.map(({ role, path, type, id }) => `${role} of ${type} ${id} on ${path}`).join(', ');
}
