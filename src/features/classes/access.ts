/** Decides who gets which ACL entry on the guests of a class. */
import { getAccountUser } from '../../lib/account.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { listAllUsers, listGroups, type AclEntry } from '../../proxmox/endpoints/access.ts';
import { studentRole } from '../../proxmox/privileges.ts';
import { ClassError } from './errors.ts';

/** Returns the entry that lets a user (`name@realm`) or a group use a guest. */
export function toAclEntry(vmid: number, id: string): AclEntry {
  const type = id.includes('@') ? 'user' : 'group';
  return { path: `/vms/${vmid}`, type, id, role: studentRole, propagate: true };
}

/**
 * Returns whether a user or token belongs to Template Hub's own user. That user needs no entry, and an entry on a guest
 * would replace the role with which Template Hub manages the guest.
 */
export function isOwnUser({ account }: ProxmoxClient, id: string): boolean {
  return getAccountUser(id) === getAccountUser(account ?? '');
}

/** Returns why a group cannot be given access to a guest, if it cannot. */
export async function findGroupProblem(client: ProxmoxClient, id: string, signal?: AbortSignal) {
  const group = (await listGroups(client, { signal })).find(({ groupid }) => groupid === id);
  if (group === undefined)
    return `Proxmox has no group "${id}", or the account lacks Sys.Audit on /access/groups. Specify an existing group, or a user as name@realm.`;
  // No ACL entry restricts root.
  const own = group.users.find((user) => user !== 'root@pam' && isOwnUser(client, user));
  return (
    own &&
    `Group "${id}" cannot get access because it contains ${own}, with which Template Hub could then no longer manage the VMs. Use another group.`
  );
}

/** @throws {ClassError} `INVALID_INPUT` if the user or group cannot be given access. */
export async function assertTeacherAccess(client: ProxmoxClient, id?: string | null): Promise<void> {
  if (!id) return;
  const isUnknownUser = id.includes('@') && (await listAllUsers(client))?.has(id) === false;
  const userProblem = isUnknownUser && `Proxmox has no user "${id}". Create the user first.`;
  const problem = id.includes('@') ? userProblem : await findGroupProblem(client, id);
  if (problem) throw new ClassError('INVALID_INPUT', problem, { field: ['teacherAccess'] });
}
