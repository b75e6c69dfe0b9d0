import { getAccountUser } from '../../../domain/account.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { listAcl, listRoles } from '../../../proxmox/endpoints/access.ts';
import { allowsAgentFiles, formerStudentRole, studentRole } from '../../../proxmox/privileges.ts';
import { reportOn, type CheckResult } from '../results.ts';
import { buildRoleReplacement } from './grants.ts';

/**
 * Warns if the account, or anyone on a class's guest, has `formerStudentRole` and it allows access to guests' files.
 *
 * @param vmids - The guests that were created for classes.
 */
export async function checkStudentRole(
  client: ProxmoxClient,
  vmids: readonly number[],
  version: string,
): Promise<CheckResult[]> {
  if (!allowsAgentFiles(await listRoles(client), formerStudentRole)) return [];
  const paths = new Set(vmids.map((vmid) => `/vms/${vmid}`));
  const account = getAccountUser(client.account ?? '');
  const entries = (await listAcl(client)).filter(
    ({ role, path, id }) => role === formerStudentRole && (paths.has(path) || getAccountUser(id) === account),
  );
  if (entries.length === 0) return [];
  const message = `the account or the users of class VMs have the role ${formerStudentRole}, which can read and write files through the guest agent; replace it with ${studentRole}`;
  return [reportOn('privileges').warn('GUEST_FILE_ACCESS', message, buildRoleReplacement(entries, version))];
}
