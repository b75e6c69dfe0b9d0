import { isDeepStrictEqual } from 'node:util';
import type { ClusterConfig } from '../../../config/config.ts';
import { formatTokenId, getAccountUser, parseToken } from '../../../lib/account.ts';
import { quoteShell } from '../../../lib/shell.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { getPermissions, type Permissions } from '../../../proxmox/endpoints/access.ts';
import { getVersion } from '../../../proxmox/endpoints/nodes.ts';
import { ignoreProxmoxError } from '../../../proxmox/errors.ts';
import { newGuestPath, requiredTo } from '../../../proxmox/privileges.ts';
import { reportOn, type CheckResult } from '../results.ts';
import { listRolePrivileges, type PrivilegeRequirement } from './privilege-requirements.ts';

const { pass, warn, fail } = reportOn('privileges');

export interface PrivilegeCheckInput {
  readonly requirements: readonly PrivilegeRequirement[];
  readonly held: AccountPrivileges;
  readonly account: ProxmoxAccount;
  /** Privileges of the role that the suggested commands grant. */
  readonly rolePrivileges: readonly string[];
}

/** Returns the Proxmox user and API token that are configured for a cluster. */
export function readAccount({ user = 'root@pam', token }: ClusterConfig): ProxmoxAccount {
  const parsed = token && parseToken(token.reveal());
  return parsed ? { user: parsed.user, token: formatTokenId(parsed) } : { user };
}

/** Checks each requirement and suggests commands that grant the missing privileges. */
export function checkPrivileges(input: PrivilegeCheckInput): CheckResult[] {
  const checks = input.requirements.flatMap((requirement) => {
    const missing = findMissingPrivileges(requirement, input.held.effective).join(', ');
    if (missing === '') return [];
    const { path, below, purpose, optional, unused } = requirement;
    const where = below ? `${path} and below` : path;
    if (unused) return pass(`${missing} on ${where} would be needed only for ${purpose}`);
    const message = `${missing} missing on ${where}: needed for ${purpose}`;
    return (optional ? warn : fail)('PRIVILEGE_MISSING', message, buildGrantCommands(requirement, input));
  });
  if (checks.every(({ severity }) => severity !== 'ERROR'))
    return [pass('all privileges required for replication are granted'), ...checks];
  return [...checks, ...describeUnknownUser(input)];
}

/**
 * Warns if the privileges of the token's user cannot be read. A privilege-separated token can use only the
 * privileges that both it and its user have, and Proxmox does not report which of the two lacks a privilege.
 */
function describeUnknownUser({ held, account }: PrivilegeCheckInput): CheckResult[] {
  if (account.token === undefined || held.users !== undefined) return [];
  const message = `cannot read the privileges of user ${account.user} (requires ${requiredTo.readCluster} on /access). A token is limited to its user's privileges, so the suggested commands grant the missing privileges to both the token and the user`;
  return [warn('CHECK_FAILED', message)];
}

/**
 * Reads the account's effective privileges on the given paths. For an API token, also tries to read the
 * privileges of the user who owns the token.
 */
export async function readAccountPrivileges(
  client: ProxmoxClient,
  { user, token }: ProxmoxAccount,
  paths: readonly string[],
): Promise<AccountPrivileges> {
  const wanted = [...new Set(['/', ...paths.flatMap(listPathLevels)])];
  const queryPaths = [...new Set([...wanted, ...wanted.flatMap((path) => probePaths[path] ?? [])])];
  const effective = await readPrivileges(client, queryPaths);
  if (token === undefined) return { effective };
  const users = await ignoreProxmoxError(readPrivileges(client, queryPaths, user));
  return users ? { effective, users } : { effective };
}

/** Returns the `pveum` commands that grant the required privileges to the client's account. */
export async function readGrantCommands(
  client: ProxmoxClient,
  requirement: PrivilegeRequirement,
): Promise<string[]> {
  const id = client.account ?? 'root@pam';
  const user = getAccountUser(id);
  const account = { user, token: id === user ? undefined : id };
  const held = await readAccountPrivileges(client, account, [requirement.path]);
  const rolePrivileges = listRolePrivileges((await getVersion(client)).version);
  return buildGrantCommands(requirement, { requirements: [requirement], held, account, rolePrivileges });
}

async function readPrivileges(
  client: ProxmoxClient,
  paths: readonly string[],
  user?: string,
): Promise<PrivilegesByPath> {
  const granted = await Promise.all(
    paths.map(async (path): Promise<[string, Permissions]> => [
      path,
      await getPermissions(client, { path, user }),
    ]),
  );
  return new Map(granted);
}

export type PrivilegesByPath = ReadonlyMap<string, Permissions>;

export interface AccountPrivileges {
  /** The privileges that the account can use. A token is limited to its user's privileges. */
  readonly effective: PrivilegesByPath;
  /** The privileges of the user who owns the API token, if available. */
  readonly users?: PrivilegesByPath;
}

/** Returns the required privileges that have not been granted. */
export function findMissingPrivileges(
  { path, privileges, below }: Pick<PrivilegeRequirement, 'path' | 'privileges' | 'below'>,
  held: PrivilegesByPath,
): string[] {
  const granted = held.get(path)?.[path] ?? {};
  return privileges.filter((privilege) => {
    const propagates = granted[privilege];
    if (propagates === undefined) return true;
    return below && !(propagates && isPropagated(path, privilege, held));
  });
}

/**
 * Returns whether a privilege propagates below a path. Tests a child path, because a token's propagate flag
 * does not show whether the privilege also propagates for the token's user.
 */
function isPropagated(path: string, privilege: string, held: PrivilegesByPath): boolean {
  const aclPath = probePaths[path];
  const granted = aclPath === undefined ? undefined : held.get(aclPath)?.[aclPath];
  return granted === undefined || granted[privilege] !== undefined;
}

/** Lists a path and its ancestors, starting at the root. */
export function listPathLevels(path: string): string[] {
  const parts = path.split('/').filter((part) => part !== '');
  return Array.from({ length: parts.length + 1 }, (_, depth) => `/${parts.slice(0, depth).join('/')}`);
}

/**
 * Maps each ACL path to a child path that is queried to detect inherited privileges. A child can have more
 * privileges than its parent, because a user's non-propagating role overrides group roles only on the parent.
 */
const probePaths: Readonly<Record<string, string>> = {
  '/': '/nodes',
  '/vms': newGuestPath,
  '/storage': '/storage/none',
  '/pool': '/pool/none',
  '/sdn/zones/localnetwork': '/sdn/zones/localnetwork/none',
};

/** Lists the privileges that a new ACL entry on the path would override, sorted by name. */
function listGrantedPrivileges(held: PrivilegesByPath, path: string): string[] {
  const paths = [path, probePaths[path] ?? path];
  return [...new Set(paths.flatMap((aclPath) => Object.keys(held.get(aclPath)?.[aclPath] ?? {})))].sort();
}

export interface ProxmoxAccount {
  /** The user ID, in the form `name@realm`. */
  readonly user: string;
  /** The token ID, in the form `name@realm!id`, if a token is used. */
  readonly token?: string;
}

interface UserPrivileges {
  readonly user: string;
  readonly held: PrivilegesByPath;
}

const roleName = 'TemplateHub';
/** Matches privilege names in `pveum` output. */
const privilegePattern = '[A-Z][A-Za-z]+([.][A-Z][A-Za-z]+)+';

/**
 * Builds commands that grant missing privileges without revoking any. Existing roles are appended to, never
 * redefined. The granted role also includes the current privileges, because an ACL entry overrides inherited
 * roles and a user's role overrides group roles. A second diagnosis may be needed if some privileges are not
 * visible at first.
 */
function buildGrantCommands(requirement: PrivilegeRequirement, input: PrivilegeCheckInput): string[] {
  const { held, account } = input;
  const { user, token } = account;
  if (token === undefined) return grantUser(requirement, { user, held: held.effective }, input);
  if (held.users === undefined) return grantUserAndToken(requirement, { user, token }, input);
  const userLacks = findMissingPrivileges(requirement, held.users).length > 0;
  const users = { user, held: held.users };
  // A token that mirrors its user probably has `privsep 0`. If it does not, the next diagnosis shows that.
  const mirrorsUser =
    listGrantedPrivileges(held.users, '/').length > 0 && isDeepStrictEqual(held.users, held.effective);
  if (mirrorsUser) return grantUser(requirement, users, input);
  return [
    ...(userLacks ? grantUser(requirement, users, input) : []),
    ...grantToken(requirement, { token, users, userLacks }, input),
  ];
}

/** Builds the commands that grant a role to a user while preserving the user's current privileges. */
function grantUser(
  requirement: PrivilegeRequirement,
  { user, held }: UserPrivileges,
  { rolePrivileges }: PrivilegeCheckInput,
): string[] {
  // A user without any privileges gets the standard role once, on the root path.
  const hasNothing = [...held.keys()].every((path) => listGrantedPrivileges(held, path).length === 0);
  const suffices = requirement.privileges.every((privilege) => rolePrivileges.includes(privilege));
  const path = hasNothing && suffices ? '/' : requirement.path;
  const wanted = new Set([
    ...rolePrivileges,
    ...requirement.privileges,
    ...listGrantedPrivileges(held, path),
  ]);
  return grantRole(`-user ${quoteShell(user)}`, path, wanted, rolePrivileges);
}

/**
 * Builds the commands that grant a role to a token, on the highest path where a privilege is missing.
 *
 * A new ACL entry overrides inherited roles, and Proxmox reports only the privileges that the token and its
 * user share. Adding a role is therefore safe only on the root path, or on a path where the token already has
 * a role. That is the case if the user has the missing privileges on the path. Otherwise the user must be
 * granted them first.
 */
function grantToken(
  requirement: PrivilegeRequirement,
  { token, users, userLacks }: { token: string; users: UserPrivileges; userLacks: boolean },
  input: PrivilegeCheckInput,
): string[] {
  const { held, rolePrivileges } = input;
  const missingAt = (path: string) =>
    findMissingPrivileges(
      { ...requirement, path, below: requirement.below || path !== requirement.path },
      held.effective,
    );
  const path = listPathLevels(requirement.path).find((level) => missingAt(level).length > 0);
  if (path === undefined) return [];
  const isOwn = missingAt(path).every((privilege) =>
    hasExtraPrivilege(users.held, held.effective, { path, privilege }),
  );
  if (path !== '/' && !isOwn) return userLacks ? [] : grantUser({ ...requirement, path }, users, input);
  const wanted = new Set([...rolePrivileges, ...requirement.privileges]);
  return grantRole(`-token ${quoteShell(token)}`, path, wanted, rolePrivileges);
}

/** Returns whether `granted` includes or propagates a privilege that `baseline` does not. */
function hasExtraPrivilege(
  granted: PrivilegesByPath,
  baseline: PrivilegesByPath,
  { path, privilege }: { path: string; privilege: string },
): boolean {
  const [more, less] = [granted, baseline].map((held) => held.get(path)?.[path]?.[privilege]);
  return less === undefined ? more !== undefined : more === true && !less;
}

/**
 * Builds the commands that grant a role on `/` to both a token and its user. Used when the user's privileges
 * cannot be read; the commands look up those privileges at run time to preserve them.
 */
function grantUserAndToken(
  { privileges }: PrivilegeRequirement,
  { user, token }: Required<ProxmoxAccount>,
  { rolePrivileges }: PrivilegeCheckInput,
): string[] {
  const lookups = ['/', probePaths['/']].map(
    (path) =>
      `$(pveum user permissions ${quoteShell(user)} --path ${path} | grep -oE '${privilegePattern}' | tr '\\n' ' ')`,
  );
  return [
    ...grantRole(
      `-user ${quoteShell(user)}`,
      '/',
      new Set([...rolePrivileges, ...privileges, ...lookups]),
      rolePrivileges,
    ),
    ...grantRole(
      `-token ${quoteShell(token)}`,
      '/',
      new Set([...rolePrivileges, ...privileges]),
      rolePrivileges,
    ),
  ];
}

/**
 * Builds the commands that create and assign a role. Extra privileges go into a separate role, because other
 * accounts may share the standard role.
 */
function grantRole(
  holder: string,
  path: string,
  wanted: ReadonlySet<string>,
  rolePrivileges: readonly string[],
): string[] {
  const isStandard = wanted.size === rolePrivileges.length;
  const name = isStandard ? roleName : `${roleName}${path === '/' ? '' : path.replaceAll('/', '-')}-more`;
  const list = `-privs "${[...wanted].join(' ')}"`;
  return [
    `pveum role add ${quoteShell(name)} ${list} || pveum role modify ${quoteShell(name)} -append 1 ${list}`,
    `pveum acl modify ${quoteShell(path)} ${holder} -role ${quoteShell(name)}`,
  ];
}
