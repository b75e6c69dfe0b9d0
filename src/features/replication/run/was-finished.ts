import type { ClusterObservation } from '../../../inventory/observe/observation.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { hasOwnBase } from '../../../proxmox/guests/disks.ts';
import type { PresentGuest } from '../step/look.ts';
import { readDoneTasks } from '../step/done-tasks.ts';

interface FinishedLook {
  client: ProxmoxClient;
  observation: ClusterObservation;
  signal?: AbortSignal;
}

/**
 * Whether a replica that is no template was one once, so that it is a person's machine now and no half-made copy. Its
 * base volumes tell: Proxmox makes a VM a template before it makes the first. (A container may have them from a
 * conversion that broke off; nobody can tell, so it stays, too.) Where disks have no bases, or were moved since, its
 * tasks tell: what is half made was never converted, nor started. And nobody protects what is half made, or takes a
 * snapshot of it.
 * @throws ProxmoxError when its node does not answer.
 */
export async function wasFinished(
  { address, config, marker }: PresentGuest,
  { client, observation, signal }: FinishedLook,
): Promise<boolean> {
  if (config.parent !== undefined || hasOwnBase(config.disks, address.vmid)) return true;
  if (config.protection && !inheritsProtection(marker?.source, observation)) return true;
  const { starts, conversions } = await readDoneTasks(client, address, { signal });
  return starts.length > 0 || conversions.length > 0;
}

/** A clone has the protection of what it was cloned from: of its source, or of another replica of that. */
function inheritsProtection(source: number | undefined, { templates }: ClusterObservation): boolean {
  return templates.some(
    ({ vmid, details }) =>
      details?.protection === true && (vmid === source || details.marker?.source === source),
  );
}
