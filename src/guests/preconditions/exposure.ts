/**
 * A copy does not inherit the ACL entries of its original (`clone_vm` in qemu-server), so different people may have
 * access to the two. These rules choose a copy's pool, and report how its permissions differ from the original's.
 */
import type { Reason } from '../../domain/reason.ts';
import type { VmidRange } from '../../domain/vmid.ts';
import type { ClusterFacts } from '../../inventory/cluster-facts.ts';
import type { GuestAccess, GuestLocation, HeldPrivilege } from '../../proxmox/guest-access.ts';
import { requiredTo } from '../../proxmox/privileges.ts';
import { lacksGuestPrivilege } from './blockers.ts';
import { blockedBy } from './reasons.ts';

interface Original extends GuestLocation {
  vmid: number;
  name: string;
}

interface OriginalSource extends Omit<Original, 'pool'> {
  observed?: { pool?: string };
  row?: { pool?: string | null; sourceClusterId?: string | null };
}

/**
 * Returns the VMID and pool whose permissions define who is meant to use an original.
 *
 * A link copy acts as an original in its cluster, and belongs in the policy's pool. It may still be in no pool, because
 * adding it to one needs a further privilege (`PUT /pools`). Nobody has then chosen to hide it from the pool's users,
 * so it is treated as a member of the policy's pool.
 */
export function locateOriginal(
  { vmid, name, observed, row }: OriginalSource,
  policy: { pool?: string },
): Original {
  return { vmid, name, pool: (observed ?? row)?.pool ?? (row?.sourceClusterId ? policy.pool : undefined) };
}

export interface PoolChoice {
  pool?: string;
  warnings: Reason[];
}

/**
 * Chooses the pool for the copies of an original: the policy's pool, otherwise the original's pool, otherwise none. A
 * pool is skipped if it would give someone a privilege on the copies that they lack on the original, or if the account
 * may not read the permissions to check that.
 */
export function choosePool(
  facts: Pick<ClusterFacts, 'access' | 'permissions' | 'isRoot'>,
  original: Original,
  { pool: wanted = original.pool, vmidRange }: { pool?: string; vmidRange?: VmidRange },
): PoolChoice | { reason: Reason } {
  const { access } = facts;
  if (wanted === undefined || access === undefined) return { pool: wanted, warnings: [] };
  const copies = `Copies of ${original.name} (${original.vmid})`;
  // A copy is never moved to another pool later. So after a temporary failure to read the permissions, wait instead of
  // falling back to another pool.
  if (access === 'unavailable')
    return blockedBy('POOL_UNSAFE', `${copies} wait until the permissions on pool ${wanted} can be read`);
  const safe = access === 'forbidden' ? [undefined] : listSafePools(access, original, wanted);
  const usable = safe.filter(
    (pool) => !lacksGuestPrivilege(facts, requiredTo.createGuests, { pool, vmidRange }),
  );
  const [pool] = usable;
  if (pool === wanted) return { pool, warnings: [] };
  const cause =
    access === 'forbidden'
      ? `its permissions cannot be checked. Grant ${requiredTo.readCluster} on /access and below to the Proxmox account`
      : `it would expose them to ${formatAccounts(access.listExcess({ pool: wanted }, original))}, who may not clone the original. To use the pool, let them clone it or remove their role on the pool`;
  return usable.length === 0
    ? blockedBy('POOL_UNSAFE', `${copies} can be created only in pool ${wanted}, but ${cause}`)
    : {
        pool,
        warnings: [{ code: 'POOL_UNSAFE', message: `${copies} stay outside pool ${wanted}: ${cause}` }],
      };
}

/**
 * Lists the safe choices among the wanted pool, the original's pool and no pool (undefined). The exposure of a choice
 * is the set of privileges that accounts would have on a copy but lack on the original. A pool is safe if it adds
 * nothing to the exposure of a copy in no pool. The smallest exposure comes first: a pool can reduce it through
 * NoAccess entries.
 */
function listSafePools(access: GuestAccess, original: Original, wanted: string): (string | undefined)[] {
  const findExposure = (pool?: string) =>
    new Set(access.listExcess({ pool }, original).map(({ account, privilege }) => `${account} ${privilege}`));
  return [wanted, original.pool, undefined]
    .filter((pool) => findExposure(pool).isSubsetOf(findExposure()))
    .sort((a, b) => findExposure(a).size - findExposure(b).size);
}

/**
 * Warns about grants that apply to an original but not to its replica, and about accounts that can use the replica but
 * not the original.
 */
export function listAccessWarnings(
  { access }: Pick<ClusterFacts, 'access'>,
  original: Original,
  replica: GuestLocation,
): Reason[] {
  if (typeof access !== 'object') return [];
  const replicas = `Replicas of ${original.name} (${original.vmid})`;
  const lacking = access.listExcess(original, replica);
  const exposed = access.listExcess(replica, original);
  const warnings: Reason[] = [];
  if (lacking.length > 0) {
    const message = `${replicas} lack ${formatGrants(lacking)}. Put the original and its replicas in one pool (the policy's, if it sets one), and grant the role on that pool`;
    warnings.push({ code: 'GRANT_NOT_INHERITED', message });
  }
  if (exposed.length > 0) {
    const message = `${replicas} are open to ${formatAccounts(exposed)}, who may not clone the original, through ${formatGrants(exposed)}. Put the original and its replicas in a pool on which they have NoAccess, or exclude the template and remove its replicas`;
    warnings.push({ code: 'REPLICA_EXPOSED', message });
  }
  return warnings;
}

/** Warns about accounts that can use a previous image, but not the original that replaced it. Nobody needs to clone it. */
export function listPreviousImageWarnings(
  { access }: Pick<ClusterFacts, 'access'>,
  original: Original,
  copy: GuestLocation,
): Reason[] {
  const exposed = typeof access === 'object' ? access.listExcess(copy, original) : [];
  if (exposed.length === 0) return [];
  const message = `Previous image ${copy.vmid} of ${original.name} (${original.vmid}) is open to ${formatAccounts(exposed)}, who may not clone the original, through ${formatGrants(exposed)}. Move it out of their pool, or into one on which they have NoAccess`;
  return [{ code: 'REPLICA_EXPOSED', message }];
}

function formatGrants(held: readonly HeldPrivilege[]): string {
  const entries = [...new Set(held.map(({ entry }) => entry))];
  return entries.map(({ role, path, type, id }) => `${role} of ${type} ${id} on ${path}`).join(', ');
}

const maxAccounts = 5;

function formatAccounts(held: readonly HeldPrivilege[]): string {
  const accounts = [...new Set(held.map(({ account }) => account))];
  const more = accounts.length - maxAccounts;
  return accounts.slice(0, maxAccounts).join(', ') + (more > 0 ? ` and ${more} more` : '');
}
