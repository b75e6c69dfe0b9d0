import { findImageHolder, type ImageFacts } from '../../inventory/images.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { isVmidVacant } from '../../proxmox/endpoints/vmids.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';

/**
 * Leaves out the templates that would preserve a selected replica's image, but that someone has deleted since the last
 * scan. The preview would otherwise omit the caution about last copies. A template stays if Proxmox cannot be asked.
 */
export async function omitDeletedHolders(client: ProxmoxClient, facts: ImageFacts): Promise<ImageFacts> {
  const { templates, selected } = facts;
  const holders = templates.flatMap((row) =>
    selected.has(row.vmid) ? findImageHolder(row, facts).vmid : [],
  );
  const deleted = new Set<number>();
  for (const vmid of new Set(holders).difference(selected))
    if (await ignoreProxmoxError(isVmidVacant(client, vmid))) deleted.add(vmid);
  if (deleted.size === 0) return facts;
  return omitDeletedHolders(client, {
    ...facts,
    templates: templates.filter(({ vmid }) => !deleted.has(vmid)),
  });
}
