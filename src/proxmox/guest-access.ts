/**
 * Works out who may use a guest. Proxmox cannot be asked about a guest that does not exist yet.
 *
 * @see Proxmox VE Administration Guide, "Permission Management", "Inheritance"
 */
import { getAccountUser } from '../domain/account.ts';
import { digest } from '../lib/digest.ts';
import type { ProxmoxClient } from './client.ts';
import {
  getPermissions,
  listAcl,
  listRoles,
  listUsers,
  type AclEntry,
  type Permissions,
  type User,
} from './endpoints/access.ts';
import { ignoreProxmoxError, isProxmoxError } from './errors.ts';
import { newGuestPath, requiredTo } from './privileges.ts';

interface AccessRules {
  entries: readonly AclEntry[];
  roles: readonly { id: string; privileges: readonly string[] }[];
  users: readonly User[];
  /** The user or token with which Template Hub logs in. */
  ownAccount?: string;
}

/** What the permissions on a guest depend on. A planned guest has no VMID. */
export interface GuestLocation {
  vmid?: number;
  pool?: string;
}

/** A privilege of a user or token, and the ACL entry that grants it. */
export interface HeldPrivilege {
  account: string;
  privilege: string;
  entry: AclEntry;
  /** Whether `account` stands for the future members of a group that has none. */
  isEmptyGroup: boolean;
}

/** A user, a token or an empty group. */
export interface Account {
  readonly id: string;
  /** Whether it is disabled or has expired. */
  readonly isClosed: boolean;
}

export interface GuestAccess {
  /** Changes whenever an entry, a role or a user does. */
  readonly digest: string;
  /**
   * Lists what the accounts that may not clone `other` may do with `guest`, but not with `other`. Template Hub's own
   * account is omitted: if it loses a privilege on an original, the copies that it has made are no leak. So are closed
   * accounts, which can do nothing.
   */
  listExcess(guest: GuestLocation, other: GuestLocation): readonly HeldPrivilege[];
  /**
   * Lists the accounts that may create, convert and delete `guest`, but not `other`, which by default is any guest
   * without a pool. Closed accounts are included, because their guests outlast them.
   */
  listLimitedAccounts(guest: GuestLocation, other?: GuestLocation): readonly Account[];
  /** The VMIDs that have ACL entries. Proxmox accepts entries for a VMID that no guest has. */
  readonly vmidsWithEntries: ReadonlySet<number>;
  /**
   * Lists the pools whose guests `account` can see, but not the pool itself. `<pool>/*` stands for nested pools.
   *
   * @param held - The permissions of `account`.
   */
  listHiddenPools(account: string, held: Permissions): readonly string[];
}

/** The ACL is `forbidden` until a privilege is granted, and `unavailable` after a failed request. */
export type AccessReading = GuestAccess | 'forbidden' | 'unavailable';

/** @param held - The caller's permissions. Without Sys.Audit, Proxmox silently omits entries and users. */
export async function readGuestAccess(
  client: ProxmoxClient,
  held: Permissions | undefined,
  signal?: AbortSignal,
): Promise<AccessReading> {
  if (held === undefined) return 'unavailable';
  if (['/access', '/access/groups'].some((path) => held[path]?.[requiredTo.readCluster] === undefined))
    return 'forbidden';
  try {
    const entries = await listAcl(client, { signal });
    // Only entries on pools and guests make guests differ. One on /vms can, because it does not replace a pool's roles.
    if (!entries.some(({ path }) => /^\/(?:pool|vms)/.test(path)))
      return createGuestAccess({ entries, roles: [], users: [] });
    const [roles, users] = await Promise.all([listRoles(client, { signal }), listUsers(client, { signal })]);
    return createGuestAccess({ entries, roles, users, ownAccount: client.account });
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    return error.code === 'FORBIDDEN' ? 'forbidden' : 'unavailable';
  }
}

export function createGuestAccess({ entries, roles, users, ownAccount }: AccessRules): GuestAccess {
  const byPath = Map.groupBy(entries, ({ path }) => path);
  const emptyGroups = listEmptyGroups(entries, users);
  const holders = [...users, ...emptyGroups];
  const emptyGroupIds = new Set(emptyGroups.map(({ id }) => id));
  const closed = new Set(users.flatMap((user) => user.closed ?? []));
  const byRole = new Map(
    roles.map(({ id, privileges }) => [id, privileges.filter((name) => name.startsWith('VM.'))]),
  );
  const toPaths = ({ vmid, pool }: GuestLocation) => [
    byPath.has(`/vms/${vmid}`) ? `/vms/${vmid}` : newGuestPath,
    ...(pool === undefined ? [] : [`/pool/${pool}`]),
  ];
  // The roles on a guest and on its pool add up, but NoAccess on either cancels all of them.
  const listGranted = (account: string, groups: readonly string[], guest: GuestLocation) => {
    const effective = toPaths(guest).flatMap((path) => findEffective(byPath, { id: account, groups }, path));
    if (effective.some(({ role }) => role === 'NoAccess')) return [];
    const isEmptyGroup = emptyGroupIds.has(account);
    return effective.flatMap((entry) =>
      (byRole.get(entry.role) ?? []).map((privilege) => ({ account, privilege, entry, isEmptyGroup })),
    );
  };
  // A token is limited by its user. The ACL does not apply to root.
  const listHeld = ({ id, groups, separatedTokens }: User, guest: GuestLocation): HeldPrivilege[] => {
    const ofTokens = separatedTokens.flatMap((token) => listGranted(token, [], guest));
    if (id === 'root@pam') return ofTokens;
    const own = listGranted(id, groups, guest);
    return [...own, ...ofTokens.filter(({ privilege }) => holds(own, id, privilege))];
  };
  const ownAccounts = ownAccount === undefined ? [] : [ownAccount, getAccountUser(ownAccount)];
  // A plan repeats each comparison for every node, and a realm can have thousands of users.
  const cache = new Map<string, HeldPrivilege[]>();
  const toKey = (...guests: GuestLocation[]) => JSON.stringify(guests.map(toPaths));
  const limitedCache = new Map<string, Account[]>();
  const listAllocating = (user: User, guest: GuestLocation) =>
    new Set(
      listHeld(user, guest).flatMap(({ account, privilege }) =>
        privilege === requiredTo.createGuests ? account : [],
      ),
    );
  return {
    // Proxmox lists them in varying order.
    digest: digest([entries, roles, users].map((list) => list.map(digest).sort())),
    vmidsWithEntries: new Set(toVmids([...byPath.keys()])),
    listLimitedAccounts: (guest, other = {}) =>
      limitedCache.getOrInsertComputed(toKey(guest, other), () =>
        holders
          .flatMap((user) => [...listAllocating(user, guest).difference(listAllocating(user, other))])
          .map((id) => ({ id, isClosed: closed.has(id) })),
      ),
    listHiddenPools(account, held) {
      const user = users.find(({ id }) => id === getAccountUser(account));
      if (user === undefined) return [];
      const id = user.separatedTokens.includes(account) ? account : user.id;
      return listUnauditedPools([...byPath.keys()], held).filter((pool) =>
        holds(listHeld(user, { pool }), id, requiredTo.readGuests),
      );
    },
    listExcess: (guest, other) =>
      cache.getOrInsertComputed(toKey(guest, other), () =>
        holders
          .flatMap((user) => subtract(listHeld(user, guest), listHeld(user, other)))
          .filter(({ account }) => !ownAccounts.includes(account) && !closed.has(account)),
      ),
  };
}

/**
 * Lists the VMIDs that have ACL entries for others than the caller. A new guest would inherit them. If the ACL is
 * unreadable, the caller's own permissions still name the paths that have entries.
 */
export async function listGrantedVmids(client: ProxmoxClient, signal?: AbortSignal): Promise<number[]> {
  const { account = 'root@pam' } = client;
  const entries = await ignoreProxmoxError(listAcl(client, { signal }));
  if (!entries) return toVmids(Object.keys(await getPermissions(client, { signal })));
  const ofOthers = entries.filter(({ id }) => id !== account && id !== getAccountUser(account));
  return toVmids(ofOthers.map(({ path }) => path));
}

function toVmids(paths: readonly string[]): number[] {
  return paths.flatMap((path) => /^\/vms\/(\d+)$/.exec(path)?.[1] ?? []).map(Number);
}

/** Describes each group that has entries but no members as a user who is only in that group. */
function listEmptyGroups(entries: readonly AclEntry[], users: readonly User[]): User[] {
  const groups = new Set(entries.flatMap(({ type, id }) => (type === 'group' ? id : [])));
  const empty = groups.difference(new Set(users.flatMap((user) => user.groups)));
  return [...empty].map((group) => ({
    id: `the empty group ${group}`,
    groups: [group],
    separatedTokens: [],
  }));
}

/** Proxmox reports the caller's permissions on /pool and on each path of the ACL (`get_effective_permissions`). */
function listUnauditedPools(paths: readonly string[], held: Permissions): string[] {
  return ['/pool', ...paths.filter((path) => path.startsWith('/pool/'))].flatMap((path) => {
    const propagates = held[path]?.[requiredTo.readPools];
    const own = propagates === undefined && path !== '/pool' ? [path] : [];
    return [...own, ...(propagates ? [] : [`${path}/*`])].map((hidden) => hidden.slice('/pool/'.length));
  });
}

function holds(held: readonly HeldPrivilege[], account: string, privilege: string): boolean {
  return held.some((item) => item.account === account && item.privilege === privilege);
}

function subtract(held: readonly HeldPrivilege[], other: readonly HeldPrivilege[]): HeldPrivilege[] {
  return held.filter(
    ({ account, privilege }) =>
      !holds(other, account, requiredTo.cloneGuests) && !holds(other, account, privilege),
  );
}

/** Entries on a deeper path replace inherited ones, and an account's own entries replace those of its groups. */
function findEffective(
  byPath: ReadonlyMap<string, readonly AclEntry[]>,
  account: { id: string; groups: readonly string[] },
  path: string,
): AclEntry[] {
  const parts = path.split('/');
  for (let depth = parts.length; depth > 0; depth -= 1) {
    const level = parts.slice(0, depth).join('/') || '/';
    const entries = byPath.get(level)?.filter(({ propagate }) => propagate || level === path) ?? [];
    const own = entries.filter(({ type, id }) => type !== 'group' && id === account.id);
    if (own.length > 0) return own;
    const ofGroups = entries.filter(({ type, id }) => type === 'group' && account.groups.includes(id));
    if (ofGroups.length > 0) return ofGroups;
  }
  return [];
}
