import { parseTokenId } from '../../lib/account.ts';
import type { Identity } from '../access/permissions.ts';
import type { Cluster } from '../engine/cluster.ts';
import { ApiError, permissionError } from '../errors.ts';
import type { ApiCall, Handlers } from './call.ts';
import { roleHandlers } from './roles.ts';
import { listRealms, tokenHandlers, userHandlers } from './users.ts';

/** `POST /access/ticket`: by password, or by a ticket that is still good. */
function login({ cluster, parameters }: ApiCall): object {
  const name = parameters.require('username');
  const realm = parameters.text('realm');
  // A realm is put behind whatever the name is: it may have an @ of its own.
  const user = realm === undefined ? name : `${name}@${realm}`;
  if (!isAccepted(cluster, user, parameters.require('password')))
    throw new ApiError(401, 'authentication failure');
  const now = cluster.nowSeconds();
  const identity = { user };
  const path = parameters.text('path');
  if (path !== undefined)
    return verifyPrivileges(cluster, identity, { path, wanted: parameters.list('privs') });
  return {
    ...describeCaller(cluster, identity),
    ticket: cluster.tickets.issueTicket(user, now),
    CSRFPreventionToken: cluster.tickets.issueCsrf(user, now),
  };
}

function describeCaller(cluster: Cluster, identity: Identity): object {
  const mayAudit = cluster.permissions.has(identity, '/', 'Sys.Audit');
  return {
    username: identity.user,
    cap: describeCapabilities(cluster, identity),
    ...(cluster.name !== null && mayAudit ? { clustername: cluster.name } : {}),
  };
}

/** With a path and privileges the call only says whether the user holds them; there is no ticket. */
function verifyPrivileges(
  cluster: Cluster,
  identity: Identity,
  { path, wanted }: { readonly path: string; readonly wanted: readonly string[] },
): object {
  const isHeld = wanted.every((privilege) => cluster.permissions.has(identity, path, privilege));
  if (!isHeld || wanted.length === 0) throw new ApiError(401, 'authentication failure');
  return describeCaller(cluster, identity);
}

function isAccepted(cluster: Cluster, id: string, password: string): boolean {
  const user = cluster.access.users.get(id);
  if (!user?.enabled || (user.expire > 0 && user.expire <= cluster.nowSeconds())) return false;
  if (user.password !== undefined && user.password === password) return true;
  const holder = cluster.tickets.checkTicket(password, cluster.nowSeconds());
  return holder === id || holder === 'root@pam';
}

const areas: readonly (readonly [area: string, path: string, pattern: RegExp, since: number])[] = [
  ['vms', '/vms', /^(?:VM\.|Permissions\.Modify$)/, 7],
  ['storage', '/storage', /^(?:Datastore\.|Permissions\.Modify$)/, 7],
  ['access', '/access', /^(?:User\.|Group\.|Permissions\.Modify$)/, 7],
  ['nodes', '/nodes', /^(?:Sys\.|Permissions\.Modify$)/, 7],
  ['dc', '/', /^(?:Sys\.Audit|Sys\.Modify|SDN\.)/, 7],
  ['sdn', '/sdn', /^(?:SDN\.|Permissions\.Modify$)/, 7],
  ['mapping', '/mapping', /^(?:Mapping\.|Permissions\.Modify$)/, 8],
];

/** The map of privilege groups that the web interface asks for at login. */
function describeCapabilities(cluster: Cluster, identity: Identity): object {
  const known = areas.filter(([, , , since]) => cluster.behaviour.major >= since);
  return Object.fromEntries(
    known.map(([area, path, pattern]) => {
      const held = [...cluster.permissions.find(identity, path).keys()].filter((name) => pattern.test(name));
      return [area, Object.fromEntries(held.map((name) => [name, 1]))];
    }),
  );
}

/** `GET /access/permissions`: what the caller (or, for administrators, somebody else) may do where. */
function listOwnPermissions({ cluster, identity, parameters }: ApiCall): object {
  const asked = parameters.text('userid');
  const parsed = parseTokenId(asked ?? '');
  const [user, token] = [parsed?.user ?? asked, parsed?.id];
  const isOther = user !== undefined && (user !== identity.user || token !== identity.token);
  const isOwnToken = user === identity.user && identity.token === undefined;
  if (isOther && !isOwnToken && !cluster.permissions.has(identity, '/access', 'Sys.Audit'))
    throw permissionError('/access, Sys.Audit');
  const who: Identity = isOther ? { user, ...(token === undefined ? {} : { token }) } : identity;
  const wanted = parameters.text('path');
  if (wanted !== undefined) return { [wanted]: describePrivileges(cluster, who, wanted) };
  const paths = new Set([
    '/',
    '/access',
    '/access/groups',
    '/nodes',
    '/pool',
    '/sdn',
    '/storage',
    '/vms',
    ...cluster.access.acl.flatMap((entry) => listPrefixes(entry.path)),
    // What is in a pool, but not the pool itself.
    ...[...cluster.pools.values()].flatMap((pool) => [
      ...[...pool.guests].map((vmid) => `/vms/${vmid}`),
      ...[...pool.storages].map((storage) => `/storage/${storage}`),
    ]),
  ]);
  const held = [...paths].map((path) => [path, describePrivileges(cluster, who, path)] as const);
  return Object.fromEntries(held.filter(([, privileges]) => Object.keys(privileges).length > 0));
}

/** A path with all that is above it but the root: entries stand in a tree, whose branches are paths too. */
function listPrefixes(path: string): string[] {
  const parts = path.split('/').slice(1);
  return parts.map((_, index) => `/${parts.slice(0, index + 1).join('/')}`);
}

function describePrivileges(
  cluster: ApiCall['cluster'],
  who: Identity,
  path: string,
): Record<string, number> {
  return Object.fromEntries(
    [...cluster.permissions.find(who, path)].map(([name, propagate]) => [name, propagate ? 1 : 0]),
  );
}

/** Login, users, tokens, roles and ACLs. */
export const accessHandlers: Handlers = {
  'GET /access': () => ['users', 'groups', 'domains', 'acl', 'roles', 'ticket'].map((subdir) => ({ subdir })),
  'GET /access/domains': listDomains,
  'GET /access/ticket': () => null,
  'POST /access/ticket': login,
  'GET /access/permissions': listOwnPermissions,
  ...userHandlers,
  ...tokenHandlers,
  ...roleHandlers,
};

function listDomains({ cluster }: ApiCall): object[] {
  const others = listRealms(cluster.access).filter((realm) => realm !== 'pam' && realm !== 'pve');
  return [
    { realm: 'pam', type: 'pam', comment: 'Linux PAM standard authentication' },
    { realm: 'pve', type: 'pve', comment: 'Proxmox VE authentication server' },
    ...others.map((realm) => ({ realm, type: 'openid' })),
  ];
}
