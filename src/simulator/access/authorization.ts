import { getRealm } from '../../domain/account.ts';
import type { RawParameters } from '../api/call.ts';
import { checkFormat } from '../api/formats.ts';
import type { Check, Endpoint } from '../api/schema.ts';
import type { Cluster } from '../engine/cluster.ts';
import { type ApiError, serverError, permissionError } from '../errors.ts';
import { isRootUser } from '../guests/privileges.ts';
import type { Identity } from './permissions.ts';

export interface PermissionRequest {
  readonly cluster: Cluster;
  readonly identity: Identity;
  /** All request parameters, including path parameters, before validation. */
  readonly sent: RawParameters;
}

/** Runs the permission checks declared in the endpoint schema and throws if access is denied. */
export function checkPermissions(endpoint: Endpoint, request: PermissionRequest): void {
  const { permissions, path } = endpoint;
  if (request.identity.token !== undefined && !endpoint.allowToken) {
    throw permissionError(`URI '${path}' not available with API token, need proper ticket.\n`);
  }
  if (!permissions) {
    if (request.identity.user !== 'root@pam') throw permissionError(`user != root@pam`);
    return;
  }
  if (isRootUser(request.identity)) return;
  // A check beside `user` only documents what the handler filters by.
  if (permissions.user !== undefined) return;
  const denial = permissions.check ? evaluate(permissions.check, request) : undefined;
  if (denial) throw denial;
}

/** Evaluates a permission check. Returns the error if access is denied, otherwise undefined. */
function evaluate(check: Check, request: PermissionRequest): ApiError | undefined {
  const [kind, ...rest] = check;
  switch (kind) {
    case 'and':
      return firstDenial(rest, request);
    case 'or':
      return rest.some((part) => Array.isArray(part) && !evaluate(part, request))
        ? undefined
        : permissionError();
    case 'perm':
      return checkPerm(rest, request);
    case 'perm-modify':
      return checkModify(rest, request);
    case 'userid-param':
      return checkUserParameter(rest, request);
    case 'userid-group':
      return checkGroups(rest, request);
    default:
      return permissionError();
  }
}

function firstDenial(parts: Check, request: PermissionRequest): ApiError | undefined {
  for (const part of parts) {
    const denial = Array.isArray(part) ? evaluate(part, request) : undefined;
    if (denial) return denial;
  }
  return undefined;
}

/** Evaluates a check such as `["perm", "/vms/{vmid}", ["VM.Audit"], "any", 1, "require_param", "pool"]`. */
function checkPerm(
  [template, privileges, ...options]: Check,
  request: PermissionRequest,
): ApiError | undefined {
  const needed = options.indexOf('require_param');
  if (needed >= 0 && !request.sent.has(String(options[needed + 1]))) return permissionError();
  const path = fillPath(String(template), request);
  const required = listStrings(privileges);
  if (options.includes('any')) {
    return hasAny(request, path, required) ? undefined : permissionError(`${path}, ${required.join('|')}`);
  }
  const missing = required.find((privilege) => !hasAny(request, path, [privilege]));
  return missing === undefined ? undefined : permissionError(`${path}, ${missing}`);
}

function checkModify([template]: Check, request: PermissionRequest): ApiError | undefined {
  const filled = fillPath(String(template), request);
  const path = normalisePath(filled) ?? filled;
  const required = listModifyPrivileges(path);
  return hasAny(request, path, required) ? undefined : permissionError(`${path}, ${required.join('|')}`);
}

/**
 * Lists the privileges that allow reading and modifying a path's ACL entries. Any one of them is sufficient.
 */
export function listModifyPrivileges(path: string): string[] {
  const byKind: readonly (readonly [RegExp, string])[] = [
    [/^\/storage\//, 'Datastore.Allocate'],
    [/^\/vms\//, 'VM.Allocate'],
    [/^\/pool\//, 'Pool.Allocate'],
  ];
  const special = byKind.find(([pattern]) => pattern.test(path))?.[1];
  return ['Permissions.Modify', ...(special === undefined ? [] : [special])];
}

function checkUserParameter([requirement]: Check, request: PermissionRequest): ApiError | undefined {
  const user = String(request.sent.get('userid') ?? '');
  // A token does not count as its owner for the "self" check.
  const { identity } = request;
  if (requirement === 'self')
    return user === identity.user && identity.token === undefined ? undefined : permissionError();
  const path = `/access/realm/${getRealm(user)}`;
  return hasAny(request, path, [String(requirement)])
    ? undefined
    : permissionError(`${path}, ${String(requirement)}`);
}

/** Checks that the caller may manage a user. The user must exist unless the request creates it. */
function checkGroups([privileges, ...options]: Check, request: PermissionRequest): ApiError | undefined {
  const { cluster, sent } = request;
  const user = String(sent.get('userid') ?? '');
  if (!options.includes('create') && !cluster.access.users.has(user))
    return serverError(checkFormat('pve-userid', user) ?? `no such user ('${user}')`);
  const required = listStrings(privileges);
  if (hasAny(request, '/access/groups', required)) return undefined;
  const names = options.includes('groups_param');
  return permissionError(names && !sent.has('groups') ? `/access/groups, ${required.join('|')}` : undefined);
}

function hasAny(
  { cluster, identity }: PermissionRequest,
  path: string,
  privileges: readonly string[],
): boolean {
  return privileges.some((privilege) => cluster.permissions.has(identity, path, privilege));
}

function fillPath(template: string, { sent }: PermissionRequest): string {
  return template.replace(/\{([^}]+)\}/g, (_, name: string) => String(sent.get(name) ?? ''));
}

function listStrings(value: Check[number] | undefined): string[] {
  return Array.isArray(value) ? value.map(String) : [];
}

/** Removes redundant slashes from an ACL path. Returns undefined if the path is invalid. */
export function normalisePath(path: string): string | undefined {
  const parts = path.split('/').filter((part) => part !== '');
  return parts.every((part) => /^[A-Za-z0-9._-]+$/.test(part)) ? `/${parts.join('/')}` : undefined;
}
