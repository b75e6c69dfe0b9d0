/** What a transfer needs of the source cluster's account beyond an ordinary copy, and how to grant it. */
import type { Reason } from '../../../domain/reason.ts';
import { lacksGuestPrivilege } from '../../../guests/index.ts';
import type { ClusterFacts } from '../../../inventory/cluster-facts.ts';
import type { ObservedTemplate } from '../../../inventory/observation.ts';
import { cloudInitSecrets, requiredTo } from '../../../proxmox/privileges.ts';
import { hasBehavior, newestTestedVersion } from '../../../proxmox/versions.ts';
import { buildGrant } from '../../doctor/index.ts';
import type { LinkPlan, LinkPlanInput } from './types.ts';

const privilege = requiredTo.editCloudInit;

/**
 * Returns a blocker if Proxmox would refuse to send the template's clone because of its cloud-init credentials.
 *
 * @param location - Where the clone is created. The privilege is needed on the clone, not on the template.
 */
export function findCloudInitBlocker(
  { vmid, node, details }: Pick<ObservedTemplate, 'vmid' | 'node' | 'details'>,
  facts: ClusterFacts,
  location: Parameters<typeof lacksGuestPrivilege>[2],
): Reason | undefined {
  const keys = cloudInitSecrets.filter((key) => details?.settings[key] !== undefined);
  const version = facts.versions.get(node);
  if (keys.length === 0 || version === undefined || !hasBehavior(version, 'cloudInitTransferCheck'))
    return undefined;
  if (!lacksGuestPrivilege(facts, privilege, location)) return undefined;
  const path = location.pool === undefined ? '/vms' : `/pool/${location.pool}`;
  return {
    code: 'PRIVILEGE_MISSING',
    message: `To send template ${vmid} with its ${keys.join(' and ')}, the source cluster's account needs ${privilege} on ${path}. See: template-hub link check`,
    cause: { type: 'privileges', missing: [{ privilege, path }] },
  };
}

export interface LinkSourceStatus {
  error?: string;
  /** The `pveum` commands that grant the missing privilege in the source cluster. */
  commands: readonly string[];
}

/** Reports the privilege if its absence blocks a transfer of the plan. */
export function checkLinkSource({ link, source }: LinkPlanInput, { lines }: LinkPlan): LinkSourceStatus {
  const missing = lines.flatMap(({ reason }) =>
    reason?.code === 'PRIVILEGE_MISSING' && reason.cause?.type === 'privileges' ? reason.cause.missing : [],
  );
  const paths = [...new Set(missing.flatMap((need) => (need.privilege === privilege ? need.path : [])))];
  if (paths.length === 0 || source.access === undefined) return { commands: [] };
  const needs = paths.map((path) => ({ path, privileges: [privilege] }));
  const { commands, cause } = buildGrant(
    needs,
    source.access,
    source.observation.version ?? newestTestedVersion,
  );
  const error = `The account of cluster ${link.from} needs ${privilege} on ${paths.join(' and ')} to send templates with ${cloudInitSecrets.join(' or ')}${cause}`;
  return { error, commands };
}
