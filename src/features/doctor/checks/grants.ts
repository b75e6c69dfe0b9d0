/** Builds the `pveum` commands that grant the documented roles. */
import type { TokenId } from '../../../lib/account.ts';
import { quoteShell } from '../../../lib/shell.ts';
import { requiredTo, roles, studentRole } from '../../../proxmox/privileges.ts';

const featureRoles = { builds: ['TemplateHubBuilds'], classes: ['TemplateHubClasses', studentRole] };

/**
 * Builds the commands that create a user, the roles for replication and the given features, and lastly an API token.
 * Running them again changes nothing.
 */
export function buildAccountCommands(
  { user, id }: TokenId,
  version: string,
  features: ReadonlySet<'builds' | 'classes'> = new Set(),
): string[] {
  const names = ['TemplateHub', ...[...features].sort().flatMap((feature) => featureRoles[feature])];
  return [
    ...Object.entries(roles).flatMap(([name, privileges]) =>
      names.includes(name) ? defineRole(name, privileges, version) : [],
    ),
    `pveum user add ${quoteShell(user)}`,
    `pveum acl modify / -user ${quoteShell(user)} -role ${names.join(',')}`,
    `pveum user token add ${quoteShell(user)} ${quoteShell(id)} --privsep 0`,
  ];
}

/** An existing role is extended, never redefined, because an administrator may have added to it. */
function defineRole(name: string, privileges: readonly string[], version: string): string {
  const known = privileges.filter(
    (name) => name !== requiredTo.useBridges || Number.parseInt(version, 10) >= 8,
  );
  const list = `-privs "${known.join(' ')}"`;
  return `pveum role add ${name} ${list} || pveum role modify ${name} -append 1 ${list}`;
}
