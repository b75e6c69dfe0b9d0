/** What the user wants to do with a cluster, and the Proxmox commands that prepare the cluster for it. */
import type { ClusterConfig } from '../../../config/config.ts';
import { parseToken } from '../../../domain/account.ts';
import {
  buildAccountCommands,
  findMissingFeaturePrivileges,
  readGrant,
  reportOn,
  type CheckResult,
} from '../../../features/doctor/index.ts';
import { validatePolicy } from '../../../features/placements/index.ts';
import { stagingContent, stagingStorage } from '../../../guests/index.ts';
import { quoteShell, wrapShell } from '../../../lib/shell.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { findMissingGuestPrivileges, getPermissions } from '../../../proxmox/endpoints/access.ts';
import { listStorageDefinitions } from '../../../proxmox/endpoints/storages.ts';
import { classPrivileges, studentRole } from '../../../proxmox/privileges.ts';
import { hasBehavior } from '../../../proxmox/versions.ts';
import { promptList, type Goal, type SetupContext } from './prompts.ts';

/** The API token that the printed commands create. */
export const account = { user: 'template-hub@pve', id: 'hub' };

/** @param version - The Proxmox VE version, if known. */
export async function chooseGoals(context: SetupContext, version?: string): Promise<ReadonlySet<Goal>> {
  const { use, image, template } = context.options;
  const labels = new Map<Goal, string>([
    ['templates', 'Copy my existing templates to every node'],
    ['images', 'Build templates from cloud images (Debian, Ubuntu, ...)'],
    ['classes', 'Deploy classes, with a VM for each student'],
  ]);
  if (version !== undefined && !hasBehavior(version, 'imageImport')) labels.delete('images');
  const initialValues: Goal[] = ['templates'];
  const message = 'What do you want to do?';
  const chosen =
    use ??
    (context.isInteractive
      ? await promptList(context, { message, labels, required: true, initialValues })
      : initialValues);
  const goals = new Set<Goal>(chosen);
  if (image) goals.add('images');
  if (template) goals.add('templates');
  return goals;
}

/** Returns the lines that prepare a stock cluster. The token comes last, so that its secret stays on the screen. */
export function formatSetupCommands(goals: ReadonlySet<Goal>, version: string): string[] {
  const features = new Set<'builds' | 'classes'>(goals.has('classes') ? ['classes'] : []);
  if (goals.has('images')) features.add('builds');
  const staging = goals.has('images') ? buildStagingCommands(account.user) : [];
  return buildAccountCommands(account, version, features)
    .toSpliced(-1, 0, ...staging)
    .flatMap((command) => wrapShell(command, 76));
}

/**
 * Each node creates the directory when it activates the storage. The role replaces the inherited ones on that
 * path, and has every storage privilege that they have.
 */
function buildStagingCommands(user: string): string[] {
  return [
    `pvesm add dir ${stagingStorage} --path /var/lib/${stagingStorage}-staging --content ${stagingContent}`,
    `pveum acl modify /storage/${stagingStorage} -user ${quoteShell(user)} -role PVEDatastoreAdmin`,
  ];
}

/** Checks what builds and classes need beyond replication, so that an existing account is fixed with one paste. */
export async function checkGoals(
  client: ProxmoxClient,
  { token, user = 'root@pam', replication }: ClusterConfig,
  goals: ReadonlySet<Goal>,
): Promise<CheckResult[]> {
  const checks: CheckResult[] = [];
  const { pool } = validatePolicy(replication ?? {});
  const path = pool === undefined ? '/vms' : `/pool/${pool}`;
  const report = async (goal: Goal, feature: string, needs: Parameters<typeof readGrant>[1]) => {
    if (needs.length === 0) return;
    const { commands, cause } = await readGrant(client, needs);
    const message = `privileges for ${feature} are missing${cause}`;
    checks.push(reportOn(goal).fail('PRIVILEGE_MISSING', message, commands));
  };
  if (goals.has('images') && !client.isRoot) {
    const use = { replication: false, links: false, builds: true, classes: false };
    await report('images', 'builds', findMissingFeaturePrivileges(use, await getPermissions(client), pool));
  }
  if (goals.has('classes')) {
    const needs = { pool, privileges: classPrivileges, roles: [studentRole] };
    const privileges = await findMissingGuestPrivileges(client, needs);
    await report(
      'classes',
      'classes',
      privileges.length > 0 ? [{ path, privileges, feature: 'classes' }] : [],
    );
  }
  if (!goals.has('images')) return checks;
  const storages = await listStorageDefinitions(client);
  if (storages.some(({ content, disabled }) => content.includes('import') && !disabled)) return checks;
  const commands = buildStagingCommands(parseToken(token?.reveal() ?? '')?.user ?? user);
  const message = 'no visible storage accepts downloaded images';
  return [...checks, reportOn('images').fail('IMPORT_STORAGE_MISSING', message, commands)];
}
