import { parseTokenId } from '../../domain/account.ts';
import type { Identity } from '../access/permissions.ts';
import type { Cluster } from '../engine/cluster.ts';
import { ApiError, permissionError } from '../errors.ts';
import type { ApiCall, Handlers } from './call.ts';
import { roleHandlers } from './roles.ts';
import { listRealms, tokenHandlers, userHandlers } from './users.ts';

/** Handles `POST /access/ticket`. A valid ticket is accepted in place of the password. */
function login({ cluster, parameters }: ApiCall): object {
  const name = parameters.require('username');
  const realm = parameters.text('realm');
  // The realm is always appended, because a user name may itself contain an @.
  const user = realm === undefined ? name : `${name}@${realm}`;
  if (!isAccepted(cluster, user, parameters.require('password')))
    throw new ApiError(401, 'authentication failure');
  const now = cluster.nowSeconds();
  const identity = { user };
  const path = parameters.text('path');
  if (path !== undefined)
    return verifyPrivileges(cluster, identity, { path, requested: parameters.list('privs') });
  return {
    ...describeCaller(cluster, identity),
    ticket: cluster.tickets.issueTicket(user, now),
    CSRFPreventionToken: cluster.tickets.issueCsrf(user, now),
  };
}

function describeCaller(cluster: Cluster, identity: Identity): object {
  const canAudit = cluster.permissions.has(identity, '/', 'Sys.Audit');
  return {
    username: identity.user,
    cap: describeCapabilities(cluster, identity),
    ...(cluster.name !== null && canAudit ? { clustername: cluster.name } : {}),
  };
}

/** Verifies that the user has the requested privileges on `path`, without issuing a ticket. */
function verifyPrivileges(
  cluster: Cluster,
  identity: Identity,
  { path, requested }: { readonly path: string; readonly requested: readonly string[] },
): object {
  const isHeld = requested.every((privilege) => cluster.permissions.has(identity, path, privilege));
  if (!isHeld || requested.length === 0) throw new ApiError(401, 'authentication failure');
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

/** Builds the capability map that the Proxmox web interface reads at login. */
function describeCapabilities(cluster: Cluster, identity: Identity): object {
  const supported = areas.filter(([, , , since]) => cluster.behaviour.major >= since);
  return Object.fromEntries(
    supported.map(([area, path, pattern]) => {
      const held = [...cluster.permissions.find(identity, path).keys()].filter((name) => pattern.test(name));
      return [area, Object.fromEntries(held.map((name) => [name, 1]))];
    }),
  );
}

/** Handles `GET /access/permissions`. Administrators may request the permissions of other users. */
function listOwnPermissions({ cluster, identity, parameters }: ApiCall): object {
  const userId = parameters.text('userid');
  const parsed = parseTokenId(userId ?? '');
  const [user, token] = [parsed?.user ?? userId, parsed?.id];
  const isOther = user !== undefined && (user !== identity.user || token !== identity.token);
  const isOwnToken = user === identity.user && identity.token === undefined;
  if (isOther && !isOwnToken && !cluster.permissions.has(identity, '/access', 'Sys.Audit'))
    throw permissionError('/access, Sys.Audit');
  const subject: Identity = isOther ? { user, ...(token === undefined ? {} : { token }) } : identity;
  const requested = parameters.text('path');
  if (requested !== undefined) return { [requested]: describePrivileges(cluster, subject, requested) };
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
    // Proxmox lists pool members, but not the pool itself.
    ...[...cluster.pools.values()].flatMap((pool) => [
      ...[...pool.guests].map((vmid) => `/vms/${vmid}`),
      ...[...pool.storages].map((storage) => `/storage/${storage}`),
    ]),
  ]);
  const held = [...paths].map((path) => [path, describePrivileges(cluster, subject, path)] as const);
  return Object.fromEntries(held.filter(([, privileges]) => Object.keys(privileges).length > 0));
}

/** Lists a path and its ancestors except the root. Proxmox reports every level of the ACL tree. */
function listPrefixes(path: string): string[] {
  const parts = path.split('/').slice(1);
  return parts.map((_, index) => `/${parts.slice(0, index + 1).join('/')}`);
}

function describePrivileges(cluster: Cluster, subject: Identity, path: string): Record<string, number> {
  return Object.fromEntries(
    [...cluster.permissions.find(subject, path)].map(([name, propagate]) => [name, propagate ? 1 : 0]),
  );
}

export const accessHandlers: Handlers = {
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
