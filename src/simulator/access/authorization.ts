import { getRealm } from '../../lib/account.ts';
import type { RawParameters } from '../api/call.ts';
import { checkFormat } from '../api/formats.ts';
import type { Check, Endpoint } from '../api/schema.ts';
import type { Cluster } from '../engine/cluster.ts';
import { type ApiError, serverError, permissionError } from '../errors.ts';
import { isRootUser } from '../guests/privileges.ts';
import type { Identity } from './permissions.ts';

/** Who asks for what, for a permission check. */
export interface PermissionRequest {
  readonly cluster: Cluster;
  readonly identity: Identity;
  /** Everything sent, path parameters among it, not yet checked. */
  readonly sent: RawParameters;
}

/** Makes the checks that the endpoint's schema writes down. */
export function checkPermissions(endpoint: Endpoint, question: PermissionRequest): void {
  const { permissions, path } = endpoint;
  if (question.identity.token !== undefined && !endpoint.allowToken) {
    throw permissionError(`URI '${path}' not available with API token, need proper ticket.\n`);
  }
  if (!permissions) {
    if (question.identity.user !== 'root@pam') throw permissionError(`user != root@pam`);
    return;
  }
  if (isRootUser(question.identity)) return;
  if (permissions.user !== undefined && !permissions.check) return;
  const refusal = permissions.check ? evaluate(permissions.check, question) : undefined;
  if (refusal) throw refusal;
}

/** Undefined when the check passes, else its refusal. */
function evaluate(check: Check, question: PermissionRequest): ApiError | undefined {
  const [kind, ...rest] = check;
  switch (kind) {
    case 'and':
      return firstDenial(rest, question);
    case 'or':
      return rest.some((part) => Array.isArray(part) && !evaluate(part, question))
        ? undefined
        : permissionError();
    case 'perm':
      return checkPerm(rest, question);
    case 'perm-modify':
      return checkModify(rest, question);
    case 'userid-param':
      return checkUserParameter(rest, question);
    case 'userid-group':
      return checkGroups(rest, question);
    default:
      return permissionError();
  }
}

function firstDenial(parts: Check, question: PermissionRequest): ApiError | undefined {
  for (const part of parts) {
    const refusal = Array.isArray(part) ? evaluate(part, question) : undefined;
    if (refusal) return refusal;
  }
  return undefined;
}

/** `["perm", "/vms/{vmid}", ["VM.Audit"], "any", 1, "require_param", "pool"]`. */
function checkPerm(
  [template, privileges, ...options]: Check,
  question: PermissionRequest,
): ApiError | undefined {
  const needed = options.indexOf('require_param');
  if (needed >= 0 && !question.sent.has(String(options[needed + 1]))) return permissionError();
  const path = fillPath(String(template), question);
  const wanted = listStrings(privileges);
  if (options.includes('any')) {
    return hasAny(question, path, wanted) ? undefined : permissionError(`${path}, ${wanted.join('|')}`);
  }
  const lacking = wanted.find((privilege) => !hasAny(question, path, [privilege]));
  return lacking === undefined ? undefined : permissionError(`${path}, ${lacking}`);
}

function checkModify([template]: Check, question: PermissionRequest): ApiError | undefined {
  const filled = fillPath(String(template), question);
  const path = normalisePath(filled) ?? filled;
  const byKind: readonly (readonly [RegExp, string])[] = [
    [/^\/storage\//, 'Datastore.Allocate'],
    [/^\/vms\//, 'VM.Allocate'],
    [/^\/pool\//, 'Pool.Allocate'],
  ];
  const special = byKind.find(([pattern]) => pattern.test(path))?.[1];
  const wanted = ['Permissions.Modify', ...(special === undefined ? [] : [special])];
  return hasAny(question, path, wanted) ? undefined : permissionError(`${path}, ${wanted.join('|')}`);
}

function checkUserParameter([what]: Check, question: PermissionRequest): ApiError | undefined {
  const user = String(question.sent.get('userid') ?? '');
  // A token is not the user that it belongs to.
  const { identity } = question;
  if (what === 'self')
    return user === identity.user && identity.token === undefined ? undefined : permissionError();
  const path = `/access/realm/${getRealm(user)}`;
  return hasAny(question, path, [String(what)]) ? undefined : permissionError(`${path}, ${String(what)}`);
}

/** Rights on users: one that is to be changed must be there; who has no rights on all groups must name some. */
function checkGroups([privileges, ...options]: Check, question: PermissionRequest): ApiError | undefined {
  const { cluster, sent } = question;
  const user = String(sent.get('userid') ?? '');
  if (!options.includes('create') && !cluster.access.users.has(user))
    return serverError(checkFormat('pve-userid', user) ?? `no such user ('${user}')`);
  const wanted = listStrings(privileges);
  if (hasAny(question, '/access/groups', wanted)) return undefined;
  const names = options.includes('groups_param');
  return permissionError(names && !sent.has('groups') ? `/access/groups, ${wanted.join('|')}` : undefined);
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

/** A path of permissions with single slashes, one of them at its start; undefined when it cannot be one. */
export function normalisePath(path: string): string | undefined {
  const parts = path.split('/').filter((part) => part !== '');
  return parts.every((part) => /^[A-Za-z0-9._-]+$/.test(part)) ? `/${parts.join('/')}` : undefined;
}
