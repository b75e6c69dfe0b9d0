/**
 * Decides whether an original without a pool is the rebuild of a pool's template. Deleting a guest removes it from its
 * pool, and few scripts add the next one. The original counts as a member of that pool if all of these hold:
 *
 * 1. It was never seen in a pool, and the cluster's first scan did not find it under this name.
 * 2. It is trusted.
 * 3. Exactly one pool has the name, counting deleted originals, and one of its templates exists or may be rebuilt.
 * 4. It is newer than each of that pool's.
 * 5. It passes the test for taking a name (`mayTakeName`), which needs the permissions.
 *
 * That is decided once for each name, so later changes to other templates move no name. Everything here is pure.
 */
import type { GuestAccess } from '../../proxmox/guest-access.ts';
import { compareDiscovery } from '../lineage/discovery-order.ts';
import { getHomePool, type TemplateProfile } from '../lineage/profile.ts';
import { isNewer } from '../lineage/successors.ts';
import type { PoolClaim } from './pool-claim.ts';

/** A trusted original of the cluster, which may have been deleted. */
export interface Predecessor extends TemplateProfile {
  /** Whether it was deleted before the waiting period, and has no replicas left. */
  readonly isLongGone: boolean;
}

/** Applies conditions 3 and 4. An original that is rightly in no pool counts like one in a further pool. */
export function findOmittedPool(
  newcomer: TemplateProfile,
  others: readonly Predecessor[],
): string | undefined {
  const all = others
    .filter(({ name, kind }) => name === newcomer.name && kind === newcomer.kind)
    .filter((other) => !other.isLongGone || getHomePool(other) !== undefined);
  const namesakes = listContinuedPool(all) ?? all;
  const pools = new Set(namesakes.map(getHomePool));
  if (pools.size !== 1 || namesakes.every(({ isLongGone }) => isLongGone)) return undefined;
  return namesakes.every((other) => isNewer(newcomer, other)) ? [...pools][0] : undefined;
}

/** Lists the members of a pool whose latest build has inherited it. The next build continues that one, whatever other pools have. */
function listContinuedPool(namesakes: readonly Predecessor[]): Predecessor[] | undefined {
  return Map.groupBy(namesakes, getHomePool)
    .values()
    .find((members) => {
      const latest = members.toSorted(compareDiscovery).at(-1);
      return (
        latest?.pool === undefined &&
        latest?.inheritedPool !== undefined &&
        members.some((item) => !item.isLongGone)
      );
    });
}

/** Finds an account whose access to an original would change if the original joined a pool. */
export function findAffected(access: GuestAccess, vmid: number, pool: string): PoolClaim['affected'] {
  const [gained] = access.listExcess({ vmid }, { vmid, pool });
  if (gained) return { account: gained.account, effect: 'gains' };
  const [lost] = access.listExcess({ vmid, pool }, { vmid });
  return lost && { account: lost.account, effect: 'loses' };
}
