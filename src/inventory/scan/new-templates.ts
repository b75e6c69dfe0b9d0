import type { ProxmoxClient } from '../../proxmox/client.ts';
import { listTemplateResources, type GuestResource } from '../../proxmox/endpoints/cluster-resources.ts';
import { getGuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';

/** Two updates of the list. This leaves most of a mutation's 60 s for the scan that follows. */
const maxWaitMs = 20_000;
const pollIntervalMs = 1000;

/**
 * Waits until a scan can find those of the given guests that are templates. A scan relies on the cluster's resource
 * list, which shows a conversion about 10 s later than the guest's configuration does (`pvestatd` in pve-manager).
 * Stops waiting after `maxWaitMs`, so the caller must judge by the result of its scan.
 *
 * @returns Whether any of the guests is a template.
 * @throws {ProxmoxError} If the list cannot be read.
 */
export async function waitForNewTemplates(client: ProxmoxClient, vmids: readonly number[]): Promise<boolean> {
  const { clock } = client;
  const deadline = clock.now() + maxWaitMs;
  const templates: GuestResource[] = [];
  for (const guest of await listGuests(client, vmids)) {
    const isTemplate = guest.template || (await ignoreProxmoxError(getGuestConfig(client, guest)))?.template;
    if (isTemplate) templates.push(guest);
  }
  let pending = listPendingVmids(templates);
  while (pending.length > 0 && clock.now() < deadline) {
    await clock.sleep(pollIntervalMs);
    pending = listPendingVmids(await listGuests(client, pending));
  }
  return templates.length > 0;
}

async function listGuests(client: ProxmoxClient, vmids: readonly number[]): Promise<GuestResource[]> {
  if (vmids.length === 0) return [];
  const { guests } = await listTemplateResources(client, { vmids: new Set(vmids) });
  return guests.filter(({ vmid }) => vmids.includes(vmid));
}

function listPendingVmids(guests: readonly GuestResource[]): number[] {
  return guests.filter(({ template }) => template !== true).map(({ vmid }) => vmid);
}
