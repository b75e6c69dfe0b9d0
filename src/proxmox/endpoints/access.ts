import { z } from 'zod';
import type { ProxmoxClient } from '../client.ts';
import { buildPath, get, type CallOptions } from '../http/call.ts';
import { flag, maybe, names, nothing, sortedListOf, sortKeys, text } from '../lenient-schemas.ts';

/** Granted privileges by ACL path. Each boolean says whether the privilege propagates to child paths. */
export type Permissions = Readonly<Record<string, Readonly<Record<string, boolean>>>>;

const usersResponse = z.array(z.object({ userid: text }));

const permissionsResponse = z
  .record(z.string(), z.record(z.string(), flag).transform(sortKeys))
  .nullable()
  .transform((paths) => sortKeys(paths ?? {}));

/**
 * Fetches the permissions of the caller, or of another `user` (requires Sys.Audit on /access). Pass `path` to
 * query a specific guest or storage.
 */
export function getPermissions(
  client: ProxmoxClient,
  { path, user, ...options }: CallOptions & { path?: string; user?: string } = {},
): Promise<Permissions> {
  return client.call(
    get('/access/permissions', permissionsResponse, { parameters: { path, userid: user }, ...options }),
  );
}

/** Returns the IDs of all users, or undefined if the caller is not allowed to see all users. */
export async function listAllUsers(client: ProxmoxClient): Promise<Set<string> | undefined> {
  const path = '/access/groups';
  const granted = (await getPermissions(client, { path }))[path] ?? {};
  if (!('Sys.Audit' in granted || 'User.Modify' in granted)) return undefined;
  const users = await client.call(get('/access/users', usersResponse));
  return new Set(users.map(({ userid }) => userid));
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
export function listRoles(
  client: ProxmoxClient,
  options?: CallOptions,
): Promise<{ id: string; privileges: string[] }[]> {
  return client.call(get('/access/roles', rolesResponse, options));
}

export interface Pool {
  id: string;
  comment?: string;
}

const pool = z
  .object({ poolid: text, comment: maybe(text) })
  .transform(({ poolid, comment }): Pool => ({ id: poolid, comment }));

const poolsResponse = sortedListOf(pool, ({ id }) => id);

/** Lists the pools visible to the caller. */
export function listPools(client: ProxmoxClient, options?: CallOptions): Promise<Pool[]> {
  return client.call(get('/pools', poolsResponse, options));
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
