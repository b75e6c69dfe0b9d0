/**
 * Lets a request name a template that is only seconds old. The cluster's resource list shows a conversion about 10 s
 * late (`pvestatd` in pve-manager), and can then step back, because each API worker caches the statistics for 2 s
 * (`rrd_dump` in pve-cluster). Only a guest's VMID and node are current there.
 */
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { listTemplateResources } from '../../proxmox/endpoints/cluster-resources.ts';
import { getClusterStatus } from '../../proxmox/endpoints/cluster.ts';
import { getGuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import { listNodeTasks } from '../../proxmox/endpoints/tasks.ts';
import { isVmidVacant } from '../../proxmox/endpoints/vmids.ts';
import { ignoreProxmoxError, isProxmoxError } from '../../proxmox/errors.ts';
import type { GuestAddress } from '../../proxmox/guests/address.ts';
import { TransportError, withTimeout } from '../../proxmox/http/transport.ts';

interface RequestedGuests {
  /** The VMIDs whose configuration has the template flag, and whose conversion has ended. */
  readonly templates: number[];
  /** Why the request must be repeated later. Set if one of the guests is being converted. */
  readonly refusal?: string;
}

/**
 * Asks the nodes which of the given guests are templates. Omits those whose configuration cannot be read.
 *
 * @throws {ProxmoxError} If the list of guests or of tasks cannot be read.
 */
export async function inspectRequestedGuests(
  client: ProxmoxClient,
  vmids: readonly number[],
): Promise<RequestedGuests> {
  const templates: number[] = [];
  if (vmids.length === 0) return { templates };
  const { guests } = await listTemplateResources(client, { vmids: new Set(vmids) });
  for (const guest of guests.filter(({ vmid }) => vmids.includes(vmid))) {
    const config = await ignoreProxmoxError(getGuestConfig(client, guest));
    if (config === undefined) continue;
    if (await isBeingConverted(client, guest)) {
      const refusal = `Guest ${guest.vmid} is still being converted to a template. Try again when that task has ended.`;
      return { templates, refusal };
    }
    if (config.template) templates.push(guest.vmid);
  }
  return { templates };
}

/** How long a cluster that hangs may delay a request that is probably meant for another one. */
const absenceTimeoutMs = 5000;

/**
 * Returns whether Proxmox shows that none of the VMIDs is a template, or is becoming one. Returns false in any doubt:
 * without quorum, if a guest is hidden or unreadable, or if the cluster does not respond in time.
 */
export async function lacksTemplates(client: ProxmoxClient, vmids: readonly number[]): Promise<boolean> {
  const limit = { clock: client.clock, ms: absenceTimeoutMs };
  try {
    return await withTimeout(limit, (signal) => confirmAbsence(client, new Set(vmids), signal));
  } catch (error) {
    if (isProxmoxError(error) || error instanceof TransportError) return false;
    throw error;
  }
}

async function confirmAbsence(
  client: ProxmoxClient,
  vmids: ReadonlySet<number>,
  signal: AbortSignal,
): Promise<boolean> {
  const { quorate } = await getClusterStatus(client, { signal });
  if (!quorate) return false;
  const { guests } = await listTemplateResources(client, { vmids, signal });
  for (const vmid of vmids) {
    const guest = guests.find((listed) => listed.vmid === vmid);
    // The list omits the guests that the account may not see, so an unlisted VMID must also be free.
    const isAbsent = guest
      ? await isRegularGuest(client, guest, signal)
      : await isVmidVacant(client, vmid, signal);
    if (!isAbsent) return false;
  }
  return true;
}

async function isRegularGuest(
  client: ProxmoxClient,
  guest: GuestAddress,
  signal: AbortSignal,
): Promise<boolean> {
  if (await isBeingConverted(client, guest, signal)) return false;
  const { template } = await getGuestConfig(client, guest, { signal });
  return !template;
}

/** The flag is no evidence, because Proxmox sets it before it converts the disks (`template` in qemu-server). */
async function isBeingConverted(
  client: ProxmoxClient,
  { kind, node, vmid }: GuestAddress,
  signal?: AbortSignal,
): Promise<boolean> {
  const typefilter = kind === 'qemu' ? 'qmtemplate' : 'vztemplate';
  const tasks = await listNodeTasks(client, node, { source: 'active', typefilter, vmid, signal });
  return tasks.some(({ type, running }) => running && type === typefilter);
}
