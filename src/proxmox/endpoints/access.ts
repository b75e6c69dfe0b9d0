import { z } from 'zod';
import type { TokenId } from '../../domain/account.ts';
import type { ProxmoxClient } from '../client.ts';
import { ignoreProxmoxError } from '../errors.ts';
import { buildPath, get, type CallOptions } from '../http/call.ts';
import { flag, integer, maybe, names, nothing, sortedListOf, sortKeys, text } from '../lenient-schemas.ts';
import {
  agentFilePrivileges,
  chooseStudentRole,
  newGuestPath,
  requiredTo,
  studentRole,
} from '../privileges.ts';

/** Granted privileges by ACL path. Each boolean says whether the privilege propagates to child paths. */
export type Permissions = Readonly<Record<string, Readonly<Record<string, boolean>>>>;

const usersResponse = z.array(z.object({ userid: text }));

const permissionsResponse = z
  .record(z.string(), z.record(z.string(), flag).transform(sortKeys))
  .nullable()
  .transform((paths) => sortKeys(paths ?? {}));

/** Fetches the permissions of the caller. Pass `path` to query a specific guest or storage. */
export function getPermissions(
  client: ProxmoxClient,
  { path, ...options }: CallOptions & { path?: string } = {},
): Promise<Permissions> {
  return client.call(get('/access/permissions', permissionsResponse, { parameters: { path }, ...options }));
}

/** Returns the privileges that the caller has on at least one of the ACL paths. */
export async function readPrivileges(
  client: ProxmoxClient,
  paths: readonly string[],
  signal?: AbortSignal,
): Promise<Set<string>> {
  const granted = await Promise.all(
    paths.map(async (path) => Object.keys((await getPermissions(client, { path, signal }))[path] ?? {})),
  );
  return new Set(granted.flat());
}

/** What the caller must be allowed to do with a guest. */
export interface GuestNeeds {
  /** The guest's VMID, if its ACL entries apply. Omitted for a new guest, or if those entries will be deleted. */
  vmid?: number;
  pool?: string;
  privileges: readonly string[];
  /** Roles that the caller must be able to assign. */
  roles: readonly string[];
}

/**
 * Lists the needed privileges that the caller lacks. Proxmox lets an account assign a role if the account has
 * Permissions.Modify or every privilege of that role. The result lists the role's privileges, because they are
 * less powerful than Permissions.Modify. It lists `studentRole` itself if creating that role makes the guest agent's
 * file privileges unnecessary.
 */
export async function findMissingGuestPrivileges(
  client: ProxmoxClient,
  { vmid, pool, privileges, roles }: GuestNeeds,
  signal?: AbortSignal,
): Promise<string[]> {
  if (client.isRoot || privileges.length + roles.length === 0) return [];
  const guest = vmid === undefined ? newGuestPath : `/vms/${vmid}`;
  const held = await readPrivileges(client, pool === undefined ? [guest] : [guest, `/pool/${pool}`], signal);
  const canAssign = roles.length === 0 || held.has(requiredTo.assignAnyRole);
  const defined = canAssign ? [] : await listRoles(client, { signal });
  const wanted = roles.map((role) => (role === studentRole ? chooseStudentRole(defined) : role));
  const assigned = defined
    .filter(({ id }) => wanted.includes(id))
    .flatMap((role) => (role.id === 'NoAccess' ? [requiredTo.assignAnyRole] : role.privileges));
  const missing = [...privileges, ...assigned].filter((privilege) => !held.has(privilege));
  const isAvoidable = (name: string) =>
    agentFilePrivileges.includes(name) && chooseStudentRole(defined) !== studentRole;
  return [...new Set(missing.map((name) => (isAvoidable(name) ? studentRole : name)))].sort();
}

/** Returns the IDs of all users, or undefined if the caller is not allowed to see all users. */
export async function listAllUsers(client: ProxmoxClient): Promise<Set<string> | undefined> {
  const held = await readPrivileges(client, ['/access/groups']);
  if (!requiredTo.listAllUsers.some((privilege) => held.has(privilege))) return undefined;
  const users = await client.call(get('/access/users', usersResponse));
  return new Set(users.map(({ userid }) => userid));
}

/** `expire` is in epoch seconds, and 0 means never. */
const expiring = z.object({ expire: maybe(integer) });

const fullUsersResponse = sortedListOf(
  expiring.extend({
    userid: text,
    enable: maybe(flag),
    groups: names,
    tokens: maybe(z.array(expiring.extend({ tokenid: text, privsep: maybe(flag) }))),
  }),
  ({ userid }) => userid,
);

export interface User {
  readonly id: string;
  readonly groups: readonly string[];
  /** The IDs of its tokens that have privilege separation. */
  readonly separatedTokens: readonly string[];
  /** Of the user and those tokens, the IDs that cannot log in, because they are disabled or have expired. */
  readonly closed?: readonly string[];
}

/**
 * Lists the users that the caller may see.
 *
 * @see `check_user_enabled` and `verify_token` in pve-access-control, `src/PVE/AccessControl.pm`
 */
export async function listUsers(client: ProxmoxClient, options?: CallOptions): Promise<User[]> {
  const users = await client.call(
    get('/access/users', fullUsersResponse, { parameters: { full: true }, ...options }),
  );
  const hasExpired = ({ expire = 0 }: z.output<typeof expiring>) =>
    expire > 0 && expire * 1000 < client.clock.now();
  return users.map(({ userid: id, enable = true, groups, tokens = [], expire }) => {
    const separated = tokens.filter(({ privsep = true }) => privsep);
    const listIds = (list: typeof tokens) => list.map(({ tokenid }) => `${id}!${tokenid}`).sort();
    const separatedTokens = listIds(separated);
    const closed =
      enable && !hasExpired({ expire }) ? listIds(separated.filter(hasExpired)) : [id, ...separatedTokens];
    return { id, groups, separatedTokens, closed };
  });
}

const expiryResponse = expiring.extend({ tokens: maybe(z.record(z.string(), expiring)) });

/** Returns when a token or its user expires, or undefined if neither does. Requires Sys.Audit on /access/groups. */
export async function getTokenExpiry(
  client: ProxmoxClient,
  { user, id }: TokenId,
  options?: CallOptions,
): Promise<Date | undefined> {
  const { expire, tokens } = await client.call(
    get(buildPath('access', 'users', user), expiryResponse, options),
  );
  const seconds = Math.min(expire || Infinity, tokens?.[id]?.expire || Infinity);
  const end = new Date(seconds * 1000);
  return Number.isNaN(end.getTime()) ? undefined : end;
}

const groupsResponse = z.array(z.object({ groupid: text, users: names }));

/** Lists the groups that the caller may see, with their members. */
export function listGroups(client: ProxmoxClient, options?: CallOptions) {
  return client.call(get('/access/groups', groupsResponse, options));
}

/** An ACL entry, which assigns a role on a path to a user, group or API token. */
export const aclEntrySchema = z.object({
  path: z.string(),
  type: z.enum(['user', 'group', 'token']),
  id: z.string(),
  role: z.string(),
  propagate: z.boolean(),
});

export type AclEntry = z.output<typeof aclEntrySchema>;

const aclResponse = sortedListOf(
  z
    .object({ path: text, type: aclEntrySchema.shape.type, ugid: text, roleid: text, propagate: maybe(flag) })
    .transform(({ ugid, roleid, propagate = true, ...rest }): AclEntry => ({
      ...rest,
      id: ugid,
      role: roleid,
      propagate,
    })),
  ({ path, id, role }) => `${path} ${id} ${role}`,
);

/** Lists the ACL entries that the caller may modify, or all entries with Sys.Audit on /access. */
export function listAcl(client: ProxmoxClient, options?: CallOptions): Promise<AclEntry[]> {
  return client.call(get('/access/acl', aclResponse, options));
}

/** Adds an ACL entry. Adding an existing entry has no effect. */
export function addAclEntry(
  client: ProxmoxClient,
  { path, type, id, role, propagate }: AclEntry,
  options?: CallOptions,
): Promise<void> {
  const parameters = { path, [`${type}s`]: id, roles: role, propagate };
  return client.call({ method: 'PUT', path: '/access/acl', parameters, schema: nothing, ...options });
}

/** Removes an ACL entry. Removing an entry that does not exist has no effect. */
export function removeAclEntry(client: ProxmoxClient, { path, type, id, role }: AclEntry): Promise<void> {
  const parameters = { path, [`${type}s`]: id, roles: role, propagate: false, delete: true };
  return client.call({ method: 'PUT', path: '/access/acl', parameters, schema: nothing });
}

const rolesResponse = sortedListOf(
  z
    .object({ roleid: text, privs: names })
    .transform(({ roleid, privs }) => ({ id: roleid, privileges: privs })),
  ({ id }) => id,
);

/** Lists all roles with their privileges. */
export function listRoles(client: ProxmoxClient, options?: CallOptions) {
  return client.call(get('/access/roles', rolesResponse, options));
}

const userResponse = z.object({
  groups: maybe(z.array(text)),
  tokens: maybe(z.record(z.string(), z.object({ privsep: maybe(flag) }))),
});

const separationResponse = z
  .object({ 'token-policy': maybe(z.object({ 'require-privilege-separation': maybe(flag) })) })
  .transform((options) => options['token-policy']?.['require-privilege-separation'] === true);

/** Returns whether the datacenter's `token-policy` forbids tokens without privilege separation. Requires no privileges. */
async function requiresSeparation(client: ProxmoxClient): Promise<boolean> {
  return (await ignoreProxmoxError(client.call(get('/cluster/options', separationResponse)))) ?? false;
}

/** Reads the caller's privileges and, if it has Sys.Audit on /access, the ACL from which they result. */
export async function readAccountAccess(client: ProxmoxClient) {
  const [user = '', token] = (client.account ?? 'root@pam').split(/!(?=[^@]*$)/);
  const held = await getPermissions(client);
  const details =
    held['/access']?.[requiredTo.readCluster] === undefined
      ? undefined
      : await ignoreProxmoxError(client.call(get(buildPath('access', 'users', user), userResponse)));
  const acl = details && {
    entries: await listAcl(client),
    roles: await listRoles(client),
    groups: details.groups ?? [],
    isSeparated: details.tokens?.[token ?? '']?.privsep ?? true,
  };
  const mustStaySeparated = token !== undefined && acl === undefined && (await requiresSeparation(client));
  return { user, token, held, acl, ...(mustStaySeparated && { mustStaySeparated }) };
}

export type AccountAccess = Awaited<ReturnType<typeof readAccountAccess>>;

const poolsResponse = sortedListOf(
  z.object({ poolid: text }).transform(({ poolid }) => poolid),
  (id) => id,
);

/** Lists the IDs of the pools visible to the caller. */
export function listPools(client: ProxmoxClient, options?: CallOptions): Promise<string[]> {
  return client.call(get('/pools', poolsResponse, options));
}

/** Returns whether a pool is known not to exist. Without Pool.Audit, the list omits existing pools. */
export async function isPoolMissing(
  client: ProxmoxClient,
  pool: string,
  signal?: AbortSignal,
): Promise<boolean> {
  const held = await readPrivileges(client, [`/pool/${pool}`], signal);
  return held.has(requiredTo.readPools) && !(await listPools(client, { signal })).includes(pool);
}

/** Adds a guest to a pool. Requires Pool.Allocate on the pool, and fails if the guest is already in a pool. */
export function addPoolMember(
  client: ProxmoxClient,
  { poolId, vmid, ...options }: CallOptions & { poolId: string; vmid: number },
): Promise<void> {
  // Nested pools need the newer form of the request, which does not exist before Proxmox VE 8.1.
  const request = poolId.includes('/')
    ? { path: '/pools', parameters: { poolid: poolId, vms: vmid } }
    : { path: buildPath('pools', poolId), parameters: { vms: vmid } };
  return client.call({ method: 'PUT', ...request, schema: nothing, ...options });
}
