import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { getPermissions, readAccountAccess, type Permissions } from '../../../proxmox/endpoints/access.ts';
import { getVersion } from '../../../proxmox/endpoints/nodes.ts';
import { newGuestPath } from '../../../proxmox/privileges.ts';
import { reportOn, type CheckResult } from '../results.ts';
import { buildGrant, type Grant } from './grants.ts';
import type { PrivilegeRequirement } from './privilege-requirements.ts';

const { pass, note, warn, fail } = reportOn('privileges');

/** Checks each requirement and suggests commands that grant the missing privileges. */
export async function checkPrivileges(
  client: ProxmoxClient,
  requirements: readonly PrivilegeRequirement[],
  version: string,
): Promise<CheckResult[]> {
  const paths = new Set(requirements.flatMap(({ path, below }) => (below ? [path, toProbe(path)] : path)));
  const responses = await Promise.all([...paths].map((path) => getPermissions(client, { path })));
  const held = Object.fromEntries(responses.flatMap((response) => Object.entries(response)));
  const missing = requirements
    .map((requirement) => ({ ...requirement, privileges: findMissingPrivileges(requirement, held) }))
    .filter(({ privileges }) => privileges.length > 0);
  const required = missing.filter(({ optional }) => !optional);
  const access = missing.every(({ unused }) => unused) ? undefined : await readAccountAccess(client);
  const checks = missing.map((need) => {
    const { path, below, purpose, optional } = need;
    const list = need.privileges.join(', ');
    const where = below ? `${path} and below` : path;
    if (need.unused || !access) return pass(`${list} on ${where} would be needed only for ${purpose}`);
    const { commands, cause } = buildGrant(optional ? [need] : required, access, version);
    const message = `${list} missing on ${where}: needed for ${purpose}${optional || need === required[0] ? cause : ''}`;
    if (need.hasFallback) return note('PRIVILEGE_MISSING', message, commands);
    return (optional ? warn : fail)('PRIVILEGE_MISSING', message, commands);
  });
  if (required.length === 0) return [pass('all privileges required for replication are granted'), ...checks];
  // An account without any privileges has one problem, not one per path.
  return Object.keys(access?.held ?? {}).length === 0 ? checks.slice(0, 1) : checks;
}

/** Returns the `pveum` commands that grant the missing privileges to the client's account. */
export async function readGrant(
  client: ProxmoxClient,
  missing: Parameters<typeof buildGrant>[0],
): Promise<Grant> {
  return buildGrant(missing, await readAccountAccess(client), (await getVersion(client)).version);
}

/** Returns the required privileges that have not been granted. */
export function findMissingPrivileges(
  { path, privileges, below }: Pick<PrivilegeRequirement, 'path' | 'privileges' | 'below'>,
  held: Permissions,
): string[] {
  const paths = below ? [path, toProbe(path)] : [path];
  return privileges.filter((privilege) => paths.some((at) => held[at]?.[privilege] === undefined));
}

/** Returns a child path that shows what is inherited. A token's propagate flag ignores the roles of its user. */
function toProbe(path: string): string {
  return path === '/vms' ? newGuestPath : `${path}/none`;
}
