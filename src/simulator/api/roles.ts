import { parseTokenId } from '../../domain/account.ts';
import { listModifyPrivileges, normalisePath } from '../access/authorization.ts';
import { listPrivileges } from '../access/registry.ts';
import { serverError, parameterError } from '../errors.ts';
import type { WorldAcl } from '../world/schema.ts';
import type { ApiCall, Handlers } from './call.ts';

export const roleHandlers: Handlers = {
  'GET /access/roles': listRoles,
  'GET /access/roles/{roleid}': getRole,
  'POST /access/roles': createRole,
  'PUT /access/roles/{roleid}': updateRole,
  'DELETE /access/roles/{roleid}': deleteRole,
  'GET /access/acl': listAcl,
  'PUT /access/acl': updateAcl,
};

function listRoles({ cluster }: ApiCall): object[] {
  return cluster.access.listRoles().map(({ id, privileges }) => ({
    roleid: id,
    privs: privileges.toSorted().join(','),
    special: cluster.access.isBuiltIn(id) ? 1 : 0,
  }));
}

function getRole({ cluster, parameters }: ApiCall): object {
  const id = parameters.require('roleid');
  const privileges = cluster.access.findRole(id);
  if (!privileges) throw serverError(`role '${id}' does not exist`);
  return Object.fromEntries(privileges.map((name) => [name, 1]));
}

function createRole(call: ApiCall): null {
  const { cluster, parameters } = call;
  const id = parameters.require('roleid');
  const privileges = readPrivileges(call);
  if (/^PVE/i.test(id))
    throw parameterError({
      roleid: `cannot use role ID starting with the (case-insensitive) 'PVE' namespace`,
    });
  if (cluster.access.findRole(id)) throw serverError(`create role failed: role '${id}' already exists`);
  cluster.access.setRole({ id, privileges });
  return null;
}

function updateRole(call: ApiCall): null {
  const { cluster, parameters } = call;
  const id = parameters.require('roleid');
  const requested = readPrivileges(call);
  const before = requireOwnRole(call, 'update');
  const retained = parameters.flag('append') ? before : [];
  cluster.access.setRole({ id, privileges: [...new Set([...retained, ...requested])] });
  return null;
}

function deleteRole(call: ApiCall): null {
  requireOwnRole(call, 'delete');
  call.cluster.access.removeRole(call.parameters.require('roleid'));
  return null;
}

function requireOwnRole({ cluster, parameters }: ApiCall, action: 'update' | 'delete'): readonly string[] {
  const id = parameters.require('roleid');
  const privileges = cluster.access.findRole(id);
  if (!privileges) throw serverError(`${action} role failed: role '${id}' does not exist`);
  if (cluster.access.isBuiltIn(id))
    throw serverError(
      `auto-generated role '${id}' cannot be ${action === 'update' ? 'modified' : 'deleted'}`,
    );
  return privileges;
}

function readPrivileges({ cluster, parameters }: ApiCall): string[] {
  const supported = new Set(listPrivileges(cluster.behaviour));
  const requested = parameters.list('privs');
  const invalid = requested.find((name) => !supported.has(name));
  if (invalid !== undefined)
    throw parameterError({ privs: `invalid format - invalid privilege '${invalid}'\n` });
  return requested;
}

function listAcl({ cluster, identity }: ApiCall): object[] {
  const canViewAll = cluster.permissions.has(identity, '/access', 'Sys.Audit');
  return cluster.access.acl
    .filter(
      (entry) =>
        canViewAll ||
        listModifyPrivileges(entry.path).some((name) => cluster.permissions.has(identity, entry.path, name)),
    )
    .map((entry) => ({
      path: entry.path,
      type: entry.type,
      ugid: entry.id,
      roleid: entry.role,
      propagate: entry.propagate ? 1 : 0,
    }));
}

function updateAcl(call: ApiCall): null {
  const { cluster, parameters } = call;
  const entries = readEntries(call);
  for (const entry of entries) requireAssignable(call, entry);
  for (const entry of entries) {
    if (parameters.flag('delete')) cluster.access.removeAcl(entry);
    else cluster.access.setAcl(entry);
  }
  return null;
}

/**
 * Checks that the caller may assign a role, which requires Permissions.Modify or all of the role's
 * privileges.
 */
function requireAssignable(
  { cluster, identity, parameters }: ApiCall,
  { path, role, propagate }: WorldAcl,
): void {
  const held = cluster.permissions.find(identity, path);
  if (held.has('Permissions.Modify')) return;
  const verb = parameters.flag('delete') ? 'remove' : 'add';
  const isHeld = (name: string) => (propagate && verb === 'add' ? held.get(name) : held.has(name));
  if (role !== 'NoAccess' && cluster.access.findRole(role)?.every(isHeld)) return;
  throw parameterError({
    role: `Cannot ${verb} role '${role}' - requires 'Permissions.Modify' or superset of privileges.`,
  });
}

function readEntries({ cluster, parameters }: ApiCall): WorldAcl[] {
  const propagate = parameters.flag('propagate') ?? true;
  const kinds = [
    ['users', 'user'],
    ['groups', 'group'],
    ['tokens', 'token'],
  ] as const;
  const owners = kinds.flatMap(([name, type]) => parameters.list(name).map((id) => ({ type, id })));
  if (owners.length === 0) {
    const text = `either 'users', 'groups' or 'tokens' is required.`;
    throw parameterError({ users: text, groups: text, tokens: text });
  }
  const path = readPath(parameters.require('path'), parameters.flag('delete') ?? false);
  return parameters.list('roles').flatMap((role) => {
    if (!cluster.access.findRole(role)) throw serverError(`ACL update failed: role '${role}' does not exist`);
    return owners.map((owner) => {
      requireOwner(cluster, owner);
      return { path, role, propagate, ...owner };
    });
  });
}

function requireOwner(
  { access }: ApiCall['cluster'],
  { type, id }: { type: WorldAcl['type']; id: string },
): void {
  const token = parseTokenId(id) ?? { user: id, id: '' };
  if (type === 'token' && !access.findToken(token.user, token.id)) {
    throw serverError(`ACL update failed: no such token '${token.id}' for user '${token.user}'`);
  }
  const isKnown = type === 'token' || (type === 'user' ? access.users.has(id) : access.groups.has(id));
  if (!isKnown) throw serverError(`ACL update failed: ${type} '${id}' does not exist`);
}

const name = '[A-Za-z0-9._-]+';
const aclPathPattern = new RegExp(
  `^/(?:$|access(?:/(?:groups|realm)(?:/${name})?)?$|(?:nodes|storage)(?:/${name})?$|pool(?:/${name}){0,3}$` +
    `|sdn(?:/(?:controllers|dns|ipams)(?:/${name})?|/zones(?:/${name}){0,2}|/zones/${name}/${name}/[1-9][0-9]{0,3})?$` +
    `|vms(?:/[1-9][0-9]{2,})?$|mapping(?:/${name}){0,2}$)`,
);

/** Normalises and validates an ACL path. Unknown paths are allowed only when removing an entry. */
function readPath(path: string, isRemoval: boolean): string {
  const clean = normalisePath(path);
  if (clean === undefined || !(isRemoval || aclPathPattern.test(clean)))
    throw parameterError({ path: `invalid ACL path '${path}'` });
  return clean;
}
