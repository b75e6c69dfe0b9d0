import type { ClusterConfig } from '../../../config/config.ts';
import { formatTokenId, parseToken } from '../../../lib/account.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { getPermissions, type Permissions } from '../../../proxmox/endpoints/access.ts';
import { tryRequest } from '../client.ts';
import type { DoctorCheck } from '../types.ts';
import type { PrivilegeRequirement } from './privilege-requirements.ts';

export interface PrivilegeCheckInput {
  readonly requirements: readonly PrivilegeRequirement[];
  readonly held: AccountPrivileges;
  readonly account: ProxmoxAccount;
  /** Of the role that the commands give. */
  readonly rolePrivileges: readonly string[];
}

/** Who a cluster's configuration logs in as. */
export function readAccount({ user = 'root@pam', token }: ClusterConfig): ProxmoxAccount {
  const parsed = token && parseToken(token.reveal());
  return parsed ? { user: parsed.user, token: formatTokenId(parsed) } : { user };
}

/** Checks of all requirements, with the commands that give what is missing. */
export function checkPrivileges(question: PrivilegeCheckInput): DoctorCheck[] {
  const { requirements, held } = question;
  const lacking = requirements.filter((one) => findMissingPrivileges(one, held.effective).length > 0);
  const checks = lacking.map((requirement): DoctorCheck => {
    const below = requirement.below ? ' and below' : '';
    const missing = findMissingPrivileges(requirement, held.effective).join(', ');
    return {
      level: requirement.optional ? 'warn' : 'fail',
      subject: 'rights',
      message: `${missing} missing on ${requirement.path}${below}: needed for ${requirement.purpose}`,
      commands: buildGrantCommands(requirement, question),
    };
  });
  if (checks.every((check) => check.level !== 'fail'))
    return [
      { level: 'ok', subject: 'rights', message: 'every right that replication needs is there' },
      ...checks,
    ];
  return [...checks, ...describeUnknownUser(question)];
}

/** With privilege separation a token has what both it and its user hold, and which of the two lacks it is not told. */
function describeUnknownUser({ held, account }: PrivilegeCheckInput): DoctorCheck[] {
  if (account.token === undefined || held.users !== undefined) return [];
  const message = `what the user ${account.user} itself may do cannot be asked for (Sys.Audit on /access), and its token has no more than that: the commands give both what is missing`;
  return [{ level: 'warn', subject: 'rights', message }];
}

/** What we hold on these paths, and of a token's user what it holds, where that may be asked for. */
export async function readAccountPrivileges(
  client: ProxmoxClient,
  { user, token }: ProxmoxAccount,
  paths: readonly string[],
): Promise<AccountPrivileges> {
  const wanted = [...new Set(['/', ...paths.flatMap(listPathLevels)])];
  const asked = [...new Set([...wanted, ...wanted.flatMap((path) => probePaths[path] ?? [])])];
  const effective = await readPrivileges(client, asked);
  if (token === undefined) return { effective };
  const users = await tryRequest(readPrivileges(client, asked, user));
  return 'value' in users ? { effective, users: users.value } : { effective };
}

async function readPrivileges(
  client: ProxmoxClient,
  paths: readonly string[],
  user?: string,
): Promise<PrivilegesByPath> {
  const rights = await Promise.all(
    paths.map(async (path): Promise<[string, Permissions]> => [
      path,
      await getPermissions(client, { path, user }),
    ]),
  );
  return new Map(rights);
}

/** What is held on each path that was asked for. */
export type PrivilegesByPath = ReadonlyMap<string, Permissions>;

export interface AccountPrivileges {
  /** Our own: of a token with privilege separation those that it and its user hold. */
  readonly effective: PrivilegesByPath;
  /** Of the user that a token belongs to; undefined where they cannot be asked for, and without a token. */
  readonly users?: PrivilegesByPath;
}

/** Privileges of a requirement that are not held. */
export function findMissingPrivileges(
  { path, privileges, below }: Pick<PrivilegeRequirement, 'path' | 'privileges' | 'below'>,
  held: PrivilegesByPath,
): string[] {
  const rights = held.get(path)?.[path] ?? {};
  return privileges.filter((privilege) => {
    const propagates = rights[privilege];
    if (propagates === undefined) return true;
    return below && !(propagates && isPropagated({ path, privilege }, held));
  });
}

/** Of a token's right it is not told whether its user's holds below as well: a path there tells. */
function isPropagated(
  { path, privilege }: { path: string; privilege: string },
  held: PrivilegesByPath,
): boolean {
  const place = probePaths[path];
  const rights = place === undefined ? undefined : held.get(place)?.[place];
  return rights === undefined || rights[privilege] !== undefined;
}

/** A path and those above it, from the top. */
export function listPathLevels(path: string): string[] {
  const parts = path.split('/').filter((part) => part !== '');
  return Array.from({ length: parts.length + 1 }, (_, depth) => `/${parts.slice(0, depth).join('/')}`);
}

/**
 * A path below another that hardly has roles of its own: what is held there comes from above. That may be more than is
 * held above: a user's role that does not hold below hides those of its groups on the path itself alone.
 */
const probePaths: Readonly<Record<string, string>> = {
  '/': '/nodes',
  '/vms': '/vms/999999999',
  '/storage': '/storage/none',
  '/pool': '/pool/none',
  '/sdn/zones/localnetwork': '/sdn/zones/localnetwork/none',
};

/** Everything that a new role on a path would replace, sorted. */
function listGrantedPrivileges(held: PrivilegesByPath, path: string): string[] {
  const places = [path, probePaths[path] ?? path];
  return [...new Set(places.flatMap((place) => Object.keys(held.get(place)?.[place] ?? {})))].sort();
}

/** Who we are for Proxmox. */
export interface ProxmoxAccount {
  /** `name@realm`. */
  readonly user: string;
  /** `name@realm!id`, where a token is used. */
  readonly token?: string;
}

/** A user, and what it holds. */
interface UserPrivileges {
  readonly user: string;
  readonly held: PrivilegesByPath;
}

const roleName = 'TemplateHub';
/** Names of privileges, among whatever else is printed. */
const privilegePattern = '[A-Z][A-Za-z]+([.][A-Z][A-Za-z]+)+';

/**
 * Commands that give an account what it lacks, and take nothing from anybody. Three things could: a role that is made
 * anew, so one that is there is only added to; a role on a path, which replaces all that was inherited there, so it holds
 * that as well; and a role of a user, which goes before those of its groups, so the same holds. It may take them twice
 * where nobody can see everything at first.
 */
function buildGrantCommands(requirement: PrivilegeRequirement, question: PrivilegeCheckInput): string[] {
  const { held, account } = question;
  const { user, token } = account;
  if (token === undefined) return grantUser(requirement, { user, held: held.effective }, question);
  if (held.users === undefined) return grantUserAndToken({ user, token }, question);
  const userLacks = findMissingPrivileges(requirement, held.users).length > 0;
  const users = { user, held: held.users };
  return [
    ...(userLacks ? grantUser(requirement, users, question) : []),
    ...grantToken(requirement, { token, users, userLacks }, question),
  ];
}

/** A role that holds what the user has there, too. */
function grantUser(
  requirement: PrivilegeRequirement,
  { user, held }: UserPrivileges,
  { rolePrivileges }: PrivilegeCheckInput,
): string[] {
  // Whoever has nothing anywhere is given the usual role once, for everything.
  const hasNothing = [...held.keys()].every((path) => listGrantedPrivileges(held, path).length === 0);
  const suffices = requirement.privileges.every((privilege) => rolePrivileges.includes(privilege));
  const path = hasNothing && suffices ? '/' : requirement.path;
  const wanted = new Set([
    ...rolePrivileges,
    ...requirement.privileges,
    ...listGrantedPrivileges(held, path),
  ]);
  return grantRole(`-user '${user}'`, { path, wanted, rolePrivileges });
}

/**
 * What a token has of its own is told to nobody: only what both it and its user hold. Where it has a role already, and at
 * the top, one more takes nothing. It has one on the first level, from the top, on which it lacks what its user has; a
 * user that lacks it there, and only there, is given it first.
 */
function grantToken(
  requirement: PrivilegeRequirement,
  { token, users, userLacks }: { token: string; users: UserPrivileges; userLacks: boolean },
  question: PrivilegeCheckInput,
): string[] {
  const { held, rolePrivileges } = question;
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
  if (path !== '/' && !isOwn) return userLacks ? [] : grantUser({ ...requirement, path }, users, question);
  const wanted = new Set([...rolePrivileges, ...requirement.privileges]);
  return grantRole(`-token '${token}'`, { path, wanted, rolePrivileges });
}

/** Whether one set of rights has a privilege on a path that another lacks there, or lacks below. */
function hasExtraPrivilege(
  rights: PrivilegesByPath,
  than: PrivilegesByPath,
  { path, privilege }: { path: string; privilege: string },
): boolean {
  const [more, less] = [rights, than].map((held) => held.get(path)?.[path]?.[privilege]);
  return less === undefined ? more !== undefined : more === true && !less;
}

/**
 * For a token whose user's rights are not shown: a role at the top for both. What the user holds there besides the node's
 * own shell asks for, as root, when the command is run. After that both can be looked at.
 */
function grantUserAndToken(
  { user, token }: Required<ProxmoxAccount>,
  { rolePrivileges }: PrivilegeCheckInput,
): string[] {
  const shown = ['/', probePaths['/']].map(
    (path) =>
      `$(pveum user permissions '${user}' --path ${path} | grep -oE '${privilegePattern}' | tr '\\n' ' ')`,
  );
  return [
    ...grantRole(`-user '${user}'`, {
      path: '/',
      wanted: new Set([...rolePrivileges, ...shown]),
      rolePrivileges,
    }),
    ...grantRole(`-token '${token}'`, { path: '/', wanted: new Set(rolePrivileges), rolePrivileges }),
  ];
}

/** The usual role where it suffices; it stays as small as it is, for others may live by it. */
function grantRole(
  holder: string,
  {
    path,
    wanted,
    rolePrivileges,
  }: { path: string; wanted: ReadonlySet<string>; rolePrivileges: readonly string[] },
): string[] {
  const isUsual = wanted.size === rolePrivileges.length;
  const name = isUsual ? roleName : `${roleName}${path === '/' ? '' : path.replaceAll('/', '-')}-more`;
  const list = `-privs "${[...wanted].join(' ')}"`;
  return [
    `pveum role add ${name} ${list} || pveum role modify ${name} -append 1 ${list}`,
    `pveum acl modify ${path} ${holder} -role ${name}`,
  ];
}
