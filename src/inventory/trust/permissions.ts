/** Reads from Proxmox which limited accounts can change a guest. */
import { getAccountUser } from '../../domain/account.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { GuestAccess } from '../../proxmox/guest-access.ts';
import type { ObservedAccess } from '../observation.ts';
import { readAccess } from '../scan/access.ts';
import type { Permissions } from './rules.ts';
import type { Obstacle } from './verdict.ts';

interface PermissionContext {
  readonly client: ProxmoxClient;
  readonly trustSources?: { readonly linkAccounts: readonly string[] };
  readonly signal?: AbortSignal;
}

interface PermissionReading {
  readonly permissions: Permissions;
  readonly access?: GuestAccess;
  /** Set if the permissions are unknown for every guest. */
  readonly failure?: Obstacle;
  /** Whether they are part of the scan's observation. */
  readonly isOfScan?: boolean;
}

export type PermissionReader = () => Promise<PermissionReading>;

/**
 * Returns a function that reads the permissions when it is first called. That costs up to four requests, unless the scan
 * has just read them.
 */
export function createPermissionReader(
  context: PermissionContext,
  ofScan?: ObservedAccess,
): PermissionReader {
  let reading: Promise<PermissionReading> | undefined;
  const read = async () =>
    ofScan && !ofScan.isStale
      ? { ...describePermissions(ofScan, context), isOfScan: true }
      : describePermissions(await readAccess(context), context);
  return () => (reading ??= read());
}

function describePermissions(
  reading: ObservedAccess | undefined,
  { client, trustSources }: PermissionContext,
): PermissionReading {
  if (!reading) return { permissions: () => 'unavailable', failure: 'unavailable' };
  const { guests: access, permissions: held } = reading;
  if (typeof access === 'string') return { permissions: () => access, failure: access };
  const { account = 'root@pam' } = client;
  // The user of one of our tokens counts as us, but that user's other separated tokens do not.
  const own = new Set(
    [account, ...(trustSources?.linkAccounts ?? [])].flatMap((id) => [id, getAccountUser(id)]),
  );
  const listOthers: typeof access.listLimitedAccounts = (guest, holder) =>
    access.listLimitedAccounts(guest, holder).filter(({ id }) => !own.has(id));
  // Proxmox lists the members of a hidden pool as being in no pool.
  const hidesTenants = access.listHiddenPools(account, held).some((pool) => listOthers({ pool }).length > 0);
  const permissions: Permissions = (guest, holder) => {
    const accounts = listOthers(guest, holder);
    return accounts.length === 0 && guest.pool === undefined && hidesTenants ? 'pool-hidden' : accounts;
  };
  return { permissions, access };
}
