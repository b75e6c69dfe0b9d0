/**
 * Builds the `pveum` commands that grant the documented roles. A restricted account gets them only on the paths that
 * the caller names. They never remove a privilege, although an ACL entry replaces the roles that its path inherits,
 * and a user's entry replaces those of its groups.
 *
 * @see Proxmox VE Administration Guide, "Permission Management", "Inheritance"
 */
import type { TokenId } from '../../../domain/account.ts';
import { quoteShell } from '../../../lib/shell.ts';
import type { AccountAccess, AclEntry } from '../../../proxmox/endpoints/access.ts';
import { existsIn, requiredTo, roles, studentRole } from '../../../proxmox/privileges.ts';
import type { PrivilegeRequirement } from './privilege-requirements.ts';

type Need = Pick<PrivilegeRequirement, 'path' | 'privileges' | 'feature'>;
type Holder = Pick<AclEntry, 'type' | 'id'>;

export interface Grant {
  readonly commands: string[];
  /** The ACL paths on which the commands assign roles. */
  readonly paths: string[];
  /** A sentence to append to the problem's message, with its leading period. Usually empty. */
  readonly cause: string;
}

const definitions: Readonly<Record<string, readonly string[]>> = roles;
const baseRole = 'TemplateHub';
const featureRoles = { builds: ['TemplateHubBuilds'], classes: ['TemplateHubClasses', studentRole] };
/** A link's token belongs to another account, whose only role this is. */
const linkRole = 'TemplateHubLink';
/** Starts the name of a role with one privilege. The only built-in role with Sys.Modify is Administrator. */
const singlePrefix = `${baseRole}-`;
const narrow: string[] = [requiredTo.readPools, ...requiredTo.acceptTransfers, ...requiredTo.cloneOriginals];

/**
 * Builds the commands that create a user, the roles for replication and the given features, and lastly an API token.
 * Running them again changes nothing, but reports that the user and the token exist.
 */
export function buildAccountCommands(
  { user, id }: TokenId,
  version: string,
  features: ReadonlySet<'builds' | 'classes'> = new Set(),
): string[] {
  const names = [baseRole, ...[...features].sort().flatMap((feature) => featureRoles[feature])];
  return [
    ...defineRoles(names, version),
    `pveum user add ${quoteShell(user)}`,
    assign({ type: 'user', id: user }, '/', names),
    `pveum user token add ${quoteShell(user)} ${quoteShell(id)} --privsep 0`,
  ];
}

/** Builds the commands that grant the missing privileges, where the base role is or else where they are needed. */
export function buildGrant(missing: readonly Need[], access: AccountAccess, version: string): Grant {
  const { user, token, acl } = access;
  if (acl === undefined) return { ...grantWithoutAcl(missing, access, version), paths: ['/'] };
  const holders: Holder[] = user === 'root@pam' ? [] : [{ type: 'user', id: user }];
  if (token !== undefined && acl.isSeparated) holders.push({ type: 'token', id: `${user}!${token}` });
  const entries = holders.flatMap((holder) => missing.flatMap((need) => planEntries(holder, need, acl)));
  const groups = Map.groupBy(entries, ({ id, path, propagate }) => `${id} ${path} ${propagate}`);
  const assignments = [...groups.values()].flatMap((group) =>
    group.slice(0, 1).map(({ path, propagate, ...holder }) => {
      const names = group.map(({ role }) => role);
      return assign(holder, path, names) + (propagate ? '' : ' -propagate 0');
    }),
  );
  const added = entries.flatMap(({ role, isKept }) => (isKept ? [] : role));
  return {
    commands: [...defineRoles(added, version), ...assignments],
    paths: entries.map(({ path }) => path),
    cause: entries.some(({ type }) => type === 'token')
      ? '. The token has privilege separation, so it needs roles of its own'
      : '',
  };
}

/** Builds the commands that give ACL entries `studentRole` in place of their role. */
export function buildRoleReplacement(entries: readonly AclEntry[], version: string): string[] {
  const replacements = entries.map(({ path, role, propagate, ...holder }) => {
    const add = assign(holder, path, [studentRole]) + (propagate ? '' : ' -propagate 0');
    return [add, assign(holder, path, [role], 'delete')];
  });
  return [...defineRoles([studentRole], version), ...replacements.flat()];
}

/** Lists the ACL entries that give a user or token the privileges, and those that keep its other roles in effect. */
function planEntries(
  holder: Holder,
  { path, privileges, feature }: Need,
  acl: NonNullable<AccountAccess['acl']>,
): (AclEntry & { isKept?: boolean })[] {
  const isOwn = ({ type, id }: Holder) => type === holder.type && id === holder.id;
  const findEffective = (target: string): AclEntry[] => {
    const applicable = acl.entries
      .filter((entry) => isOwn(entry) || (holder.type === 'user' && acl.groups.includes(entry.id)))
      .filter(({ path: at, propagate }) => at === target || (propagate && target.startsWith(toChild(at))))
      .toSorted((a, b) => b.path.length - a.path.length);
    const deepest = applicable.filter((entry) => entry.path === applicable[0]?.path);
    return deepest.some(isOwn) ? deepest.filter(isOwn) : deepest;
  };
  const allows = (role: string, privilege: string) =>
    acl.roles.some(({ id, privileges: held }) => id === role && held.includes(privilege));
  const effective = [findEffective(path), findEffective(`${toChild(path)}*`)];
  const lacking = privileges.filter((name) =>
    effective.some((entries) => !entries.some(({ role }) => allows(role, name))),
  );
  const grant = (at: string, names: readonly string[]) => {
    if (names.length === 0) return [];
    const kept = [...findEffective(at), ...findEffective(`${toChild(at)}*`)]
      .filter((entry) => !(isOwn(entry) && entry.path === at))
      .map((entry) => ({ ...entry, isKept: true }));
    const wanted = names.map((role) => ({ role, propagate: true }));
    // An entry that does not propagate comes first, so that a later one for the same role wins.
    const sorted = [...kept, ...wanted].toSorted((a, b) => Number(a.propagate) - Number(b.propagate));
    return sorted.map((entry) => ({ ...entry, ...holder, path: at }));
  };
  const [current = []] = effective;
  const has = (name: string) =>
    current.some(({ role }) => [baseRole, linkRole].includes(role) || allows(role, name));
  const isUnrestricted = has(requiredTo.createGuests) && has(requiredTo.allocateDisks);
  // Where a restricted account only has to read or accept transfers, a documented role would let it delete guests.
  const isNarrow = !isUnrestricted && lacking.every((name) => narrow.includes(name));
  const documented = isNarrow ? [] : chooseRoles({ path, privileges: lacking, feature });
  const others = lacking
    .filter((name) => !documented.includes(name))
    .filter((name) => !documented.some((role) => definitions[role]?.includes(name) || allows(role, name)))
    .map((name) => (name === requiredTo.manageVolumes ? 'PVEDatastoreAdmin' : singlePrefix + name));
  return [...grant(isUnrestricted ? (current[0]?.path ?? path) : path, documented), ...grant(path, others)];
}

function toChild(path: string): string {
  return path === '/' ? path : `${path}/`;
}

function chooseRoles({ privileges, feature }: Need): string[] {
  if (feature === 'links') return privileges.length > 0 ? [linkRole] : [];
  const others = privileges.filter((name) => !roles.TemplateHub.includes(name));
  return [
    ...(others.length < privileges.length ? [baseRole] : []),
    ...(feature && others.length > 0 ? featureRoles[feature] : []),
  ];
}

/** Grants the roles to an account that has none. Any other account only gets to read the ACL, for the next check. */
function grantWithoutAcl(
  missing: readonly Need[],
  { user, token, held, mustStaySeparated }: AccountAccess,
  version: string,
): Omit<Grant, 'paths'> {
  const isEmpty = Object.keys(held).length === 0;
  const audit = singlePrefix + requiredTo.readCluster;
  const base = missing.some(({ feature }) => feature === 'links') ? [] : [baseRole];
  const names = isEmpty ? [...base, ...missing.flatMap(chooseRoles)] : [audit];
  const account = quoteShell(user);
  const unless = (filter: string) => `pveum user permissions ${account} ${filter} ||`;
  const forUser = assign({ type: 'user', id: user }, '/', names);
  const commands = defineRoles(names, version);
  if (token !== undefined) commands.push(assign({ type: 'token', id: `${user}!${token}` }, '/', names));
  if (isEmpty) {
    commands.push(`${unless("| grep -qE '[A-Za-z][.][A-Z]'")} ${forUser}`);
    if (token === undefined) return { commands, cause: '' };
    // The token of an administrator stays separated.
    const share = `pveum user token modify ${account} ${quoteShell(token)} --privsep 0`;
    if (!mustStaySeparated) commands.push(`${unless(`| grep -qF ${requiredTo.assignAnyRole}`)} ${share}`);
    const cause = '. The token has no privileges: it has privilege separation, or its user has no role';
    return { commands, cause };
  }
  // A group's entry on `/` hides no role. If it has no effect on a path that cannot have entries, the user has an
  // entry on `/` already, and another one hides nothing either.
  if (user !== 'root@pam')
    commands.push(
      `pveum group add ${audit} 2>/dev/null`,
      assign({ type: 'group', id: audit }, '/', names),
      `pveum user modify ${account} -append 1 -groups ${audit}`,
      `${unless(`--path /none | grep -qF ${requiredTo.readCluster}`)} ${forUser}`,
    );
  return { commands, cause: '. First let the account read its roles with Sys.Audit, then check again' };
}

function assign({ type, id }: Holder, path: string, names: readonly string[], action = 'modify'): string {
  const list = [...new Set(names)].map(quoteShell).join(',');
  return `pveum acl ${action} ${quoteShell(path)} -${type} ${quoteShell(id)} -role ${list}`;
}

/** An existing role is extended, never redefined, because an administrator may have added to it. */
function defineRoles(names: readonly string[], version: string): string[] {
  const exists = (name: string) => existsIn(version, name);
  return [...new Set(names)].flatMap((name) => {
    const privileges = name.startsWith(singlePrefix) ? [name.slice(singlePrefix.length)] : definitions[name];
    if (privileges === undefined) return [];
    const list = `-privs "${privileges.filter(exists).join(' ')}"`;
    return `pveum role add ${name} ${list} 2>/dev/null || pveum role modify ${name} -append 1 ${list}`;
  });
}
