/** Finds the cloud-init passwords that must be compared, but that the Proxmox account may not read. It is pure. */
import type { ClusterObservation } from '../../../inventory/observation.ts';
import { isCopyRow } from '../../../inventory/scan/inheritance.ts';
import type { TemplateRow } from '../../../inventory/template-rows.ts';
import type { Permissions } from '../../../proxmox/endpoints/access.ts';
import { requiredTo } from '../../../proxmox/privileges.ts';
import { hasBehavior } from '../../../proxmox/versions.ts';
import type { PrivilegeRequirement } from './privilege-requirements.ts';

/** Lists the templates whose password could not be read, on the nodes that reserve it for `VM.Config.Cloudinit`. */
export function listUnreadPasswords({
  nodes,
  templates,
}: Pick<ClusterObservation, 'nodes' | 'templates'>): number[] {
  const masking = nodes.filter(({ version }) => version && hasBehavior(version, 'maskedPasswordDump'));
  return templates
    .filter(({ details }) => details?.inheritance && !('cipassword' in details.inheritance.values))
    .filter(({ node }) => masking.some(({ name }) => name === node))
    .map(({ vmid }) => vmid);
}

/**
 * Lists the VMIDs of a cluster's copies that follow a source, and of its sources that have such copies.
 *
 * @param rows - The present templates of the cluster, and its link copies in other clusters.
 */
export function listComparedVmids(clusterId: string, rows: readonly TemplateRow[]): Set<number> {
  const own = rows.filter((row) => row.clusterId === clusterId);
  const sources = new Set(own.filter((row) => !row.isClassTemplate || row.replicate).map(({ vmid }) => vmid));
  const compared = rows.filter(isCopyRow).flatMap(({ vmid, sourceVmid, sourceClusterId }) => {
    if (sourceVmid === null) return [];
    if (sourceClusterId !== null) return sourceClusterId === clusterId ? sourceVmid : vmid;
    return sources.has(sourceVmid) ? [sourceVmid, vmid] : [];
  });
  return new Set(compared);
}

/**
 * Lists the paths on which the account needs the privilege to read the passwords of some guests. Proxmox lists a
 * guest's own path only if it has an ACL entry or a pool.
 */
export function findMissingPasswordPrivileges(
  vmids: readonly number[],
  held: Permissions,
): PrivilegeRequirement[] {
  const privilege = requiredTo.editCloudInit;
  const paths = new Set(vmids.map((vmid) => (`/vms/${vmid}` in held ? `/vms/${vmid}` : '/vms')));
  return [...paths]
    .filter((path) => held[path]?.[privilege] === undefined)
    .map((path) => ({
      path,
      below: path === '/vms',
      privileges: [privilege],
      purpose: 'noticing a new cloud-init password',
      optional: true,
    }));
}
