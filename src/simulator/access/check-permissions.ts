import { realmOf } from '../../lib/account.ts';
import { checkFormat } from '../api/formats.ts';
import type { Check, Endpoint } from '../api/schema.ts';
import type { RawParameters } from '../api/parameters.ts';
import type { Cluster } from '../engine/cluster.ts';
import { type ApiError, refuse, refuseRights } from '../errors.ts';
import { isRootUser } from '../guests/rights.ts';
import { normalisePath } from './paths.ts';
import type { Identity } from './permissions.ts';

/** Who asks for what, for a permission check. */
export interface Question {
  readonly cluster: Cluster;
  readonly identity: Identity;
  /** Everything sent, path parameters among it, not yet checked. */
  readonly sent: RawParameters;
}

/** Makes the checks that the endpoint's schema writes down. */
export function checkPermissions(endpoint: Endpoint, question: Question): void {
  const { permissions, path } = endpoint;
  if (question.identity.token !== undefined && !endpoint.allowToken) {
    throw refuseRights(`URI '${path}' not available with API token, need proper ticket.\n`);
  }
  if (!permissions) {
    if (question.identity.user !== 'root@pam') throw refuseRights(`user != root@pam`);
    return;
  }
  if (isRootUser(question.identity)) return;
  if (permissions.user !== undefined && !permissions.check) return;
  const refusal = permissions.check ? evaluate(permissions.check, question) : undefined;
  if (refusal) throw refusal;
}

/** Undefined when the check passes, else its refusal. */
function evaluate(check: Check, question: Question): ApiError | undefined {
  const [kind, ...rest] = check;
  switch (kind) {
    case 'and':
      return firstRefusal(rest, question);
    case 'or':
      return rest.some((part) => Array.isArray(part) && !evaluate(part, question))
        ? undefined
        : refuseRights();
    case 'perm':
      return checkPerm(rest, question);
    case 'perm-modify':
      return checkModify(rest, question);
    case 'userid-param':
      return checkUserParameter(rest, question);
    case 'userid-group':
      return checkGroups(rest, question);
    default:
      return refuseRights();
  }
}

function firstRefusal(parts: Check, question: Question): ApiError | undefined {
  for (const part of parts) {
    const refusal = Array.isArray(part) ? evaluate(part, question) : undefined;
    if (refusal) return refusal;
  }
  return undefined;
}

/** `["perm", "/vms/{vmid}", ["VM.Audit"], "any", 1, "require_param", "pool"]`. */
function checkPerm([template, privileges, ...options]: Check, question: Question): ApiError | undefined {
  const needed = options.indexOf('require_param');
  if (needed >= 0 && !question.sent.has(String(options[needed + 1]))) return refuseRights();
  const path = fillPath(String(template), question);
  const wanted = listStrings(privileges);
  if (options.includes('any')) {
    return hasAny(question, path, wanted) ? undefined : refuseRights(`${path}, ${wanted.join('|')}`);
  }
  const lacking = wanted.find((privilege) => !hasAny(question, path, [privilege]));
  return lacking === undefined ? undefined : refuseRights(`${path}, ${lacking}`);
}

function checkModify([template]: Check, question: Question): ApiError | undefined {
  const filled = fillPath(String(template), question);
  const path = normalisePath(filled) ?? filled;
  const byKind: readonly (readonly [RegExp, string])[] = [
    [/^\/storage\//, 'Datastore.Allocate'],
    [/^\/vms\//, 'VM.Allocate'],
    [/^\/pool\//, 'Pool.Allocate'],
  ];
  const special = byKind.find(([pattern]) => pattern.test(path))?.[1];
  const wanted = ['Permissions.Modify', ...(special === undefined ? [] : [special])];
  return hasAny(question, path, wanted) ? undefined : refuseRights(`${path}, ${wanted.join('|')}`);
}

function checkUserParameter([what]: Check, question: Question): ApiError | undefined {
  const user = String(question.sent.get('userid') ?? '');
  // A token is not the user that it belongs to.
  const { identity } = question;
  if (what === 'self')
    return user === identity.user && identity.token === undefined ? undefined : refuseRights();
  const path = `/access/realm/${realmOf(user)}`;
  return hasAny(question, path, [String(what)]) ? undefined : refuseRights(`${path}, ${String(what)}`);
}

/** Rights on users: one that is to be changed must be there; who has no rights on all groups must name some. */
function checkGroups([privileges, ...options]: Check, question: Question): ApiError | undefined {
  const { cluster, sent } = question;
  const user = String(sent.get('userid') ?? '');
  if (!options.includes('create') && !cluster.access.users.has(user))
    return refuse(checkFormat('pve-userid', user) ?? `no such user ('${user}')`);
  const wanted = listStrings(privileges);
  if (hasAny(question, '/access/groups', wanted)) return undefined;
  const names = options.includes('groups_param');
  return refuseRights(names && !sent.has('groups') ? `/access/groups, ${wanted.join('|')}` : undefined);
}

function hasAny({ cluster, identity }: Question, path: string, privileges: readonly string[]): boolean {
  return privileges.some((privilege) => cluster.permissions.has(identity, path, privilege));
}

function fillPath(template: string, { sent }: Question): string {
  return template.replace(/\{([^}]+)\}/g, (_, name: string) => String(sent.get(name) ?? ''));
}

function listStrings(value: Check[number] | undefined): string[] {
  return Array.isArray(value) ? value.map(String) : [];
}
