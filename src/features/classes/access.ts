/** Decides who gets which ACL entry on the guests of a class. */
import { getAccountUser } from '../../domain/account.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import {
  listAcl,
  listAllUsers,
  listGroups,
  listRoles,
  type AclEntry,
} from '../../proxmox/endpoints/access.ts';
import { chooseStudentRole, requiredTo } from '../../proxmox/privileges.ts';
import { ClassError } from './errors.ts';

/** Returns the entry that lets a user (`name@realm`) or a group use a guest. */
export function toAclEntry(vmid: number, id: string, role: string): AclEntry {
  const type = id.includes('@') ? 'user' : 'group';
  return { path: `/vms/${vmid}`, type, id, role, propagate: true };
}

/**
 * Returns whether a user or token belongs to Template Hub's own user. That user needs no entry, and an entry on a guest
 * would replace the role with which Template Hub manages the guest.
 */
export function isOwnUser({ account }: ProxmoxClient, id: string): boolean {
  return getAccountUser(id) === getAccountUser(account ?? '');
}

/** Lists the users who inherit the right to use and delete every guest, or to change its permissions. */
export function listAdministrators(
  acl: readonly AclEntry[],
  roles: readonly { id: string; privileges: readonly string[] }[],
  groups: readonly { groupid: string; users: readonly string[] }[],
): string[] {
  const listHolders = (privilege: string) =>
    acl
      .filter(({ path, propagate, type }) => propagate && type !== 'token' && ['/', '/vms'].includes(path))
      .filter(({ role }) => roles.find(({ id }) => id === role)?.privileges.includes(privilege))
      .flatMap(({ type, id }) =>
        type === 'user' ? id : (groups.find(({ groupid }) => groupid === id)?.users ?? []),
      );
  // A student who may only create guests needs an entry to use the class's guest.
  const users = listHolders(requiredTo.openConsoles);
  const managers = listHolders(requiredTo.createGuests).filter((user) => users.includes(user));
  return [...managers, ...listHolders(requiredTo.assignAnyRole)];
}

/**
 * Reads the role for new entries, and who must not get an entry on a guest, because it would replace the role with
 * which they manage the guest. Without Sys.Audit on /access, Proxmox can hide the administrators.
 */
export async function readAccessRules(client: ProxmoxClient, signal?: AbortSignal) {
  const groups = await listGroups(client, { signal });
  const acl = await listAcl(client, { signal });
  const roles = await listRoles(client, { signal });
  const administrators = listAdministrators(acl, roles, groups);
  const isExempt = (user: string) => isOwnUser(client, user) || administrators.includes(user);
  /** Returns why a group cannot be given access to a guest, if it cannot. */
  const findGroupProblem = (id: string) => {
    const group = groups.find(({ groupid }) => groupid === id);
    if (group === undefined)
      return `Proxmox has no group "${id}", or the account lacks Sys.Audit on /access/groups. Specify an existing group, or a user as name@realm.`;
    // No ACL entry restricts root.
    const member = group.users.find((user) => user !== 'root@pam' && isExempt(user));
    return (
      member &&
      `Group "${id}" cannot get access because its member ${member} could then no longer manage the VMs. Use another group, or a user as name@realm.`
    );
  };
  return { role: chooseStudentRole(roles), isExempt, findGroupProblem };
}

/** @throws {ClassError} `INVALID_INPUT` if the user or group cannot be given access. */
export async function assertTeacherAccess(client: ProxmoxClient, id?: string | null): Promise<void> {
  if (!id) return;
  const isUnknownUser = id.includes('@') && (await listAllUsers(client))?.has(id) === false;
  const userProblem = isUnknownUser && `Proxmox has no user "${id}". Create the user first.`;
  const problem = id.includes('@') ? userProblem : (await readAccessRules(client)).findGroupProblem(id);
  if (problem) throw new ClassError('INVALID_INPUT', problem, { field: ['teacherAccess'] });
}
