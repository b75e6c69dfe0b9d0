import { parseMarker, parseTransitMarker, type Marker } from '../inventory/lineage/marker.ts';
import { hasProvenMarker } from '../inventory/proof/verification.ts';
import type { ProxmoxClient } from '../proxmox/client.ts';
import { listClusterResources } from '../proxmox/endpoints/cluster-resources.ts';
import { getGuestConfig, type GuestConfig } from '../proxmox/endpoints/guest-config.ts';
import { isVmidVacant } from '../proxmox/endpoints/vmids.ts';
import { getRetryAfterMs, ignoreProxmoxError, isProxmoxError } from '../proxmox/errors.ts';
import type { GuestAddress } from '../proxmox/guests/address.ts';
import { requiredTo } from '../proxmox/privileges.ts';
import type { Store } from '../store/store.ts';

export interface PresentGuest {
  state: 'present';
  address: GuestAddress;
  config: GuestConfig;
  /** The lineage marker written for this guest. A marker copied from the clone source is ignored. */
  marker?: Marker;
}

/** The state of a VMID: unused, used by a guest that the account cannot read, or used by a readable guest. */
export type GuestInspection = { state: 'absent' } | { state: 'hidden' } | PresentGuest;

/** A VMID, or the address at which its guest is expected. A wrong address only costs further requests. */
export type GuestLookup = number | GuestAddress;

const maxAttempts = 4;

/**
 * Inspects a VMID across the whole cluster. Returns `absent` only if Proxmox confirms that no guest has the VMID.
 * The guest list grows with the cluster, so it is read only if the guest is not at an expected address.
 *
 * @throws {ProxmoxError} If the state cannot be determined, for example `NODE_UNREACHABLE`.
 */
export async function inspectVmid(
  client: ProxmoxClient,
  lookup: GuestLookup,
  signal?: AbortSignal,
): Promise<GuestInspection> {
  if (typeof lookup === 'number') return searchCluster(client, lookup, signal);
  const { vmid } = lookup;
  try {
    const guest = await readGuest(client, lookup, signal);
    if (guest !== undefined) return guest;
  } catch (error) {
    if (!isProxmoxError(error) || getRetryAfterMs(error) > 0) throw error;
    // The expected node may have failed after the guest left it. Rethrow only if the guest is still listed on that
    // node.
    if ((await findGuest(client, vmid, signal))?.node === lookup.node) throw error;
  }
  return (await isVmidVacant(client, vmid, signal))
    ? { state: 'absent' }
    : searchCluster(client, vmid, signal);
}

async function searchCluster(
  client: ProxmoxClient,
  vmid: number,
  signal?: AbortSignal,
): Promise<GuestInspection> {
  for (let attemptsLeft = maxAttempts; attemptsLeft > 0; attemptsLeft -= 1) {
    const address = await findGuest(client, vmid, signal);
    if (address === undefined && (await isVmidVacant(client, vmid, signal))) return { state: 'absent' };
    const guest = address && (await readGuest(client, address, signal));
    if (guest !== undefined) return guest;
    // The guest may be migrating, or was just created or deleted.
    if (attemptsLeft > 1) await client.clock.sleep(500, signal);
  }
  return { state: 'hidden' };
}

/**
 * Inspects a VMID like `inspectVmid`, but omits unverified lineage markers. Use this function unless the
 * guest is checked against a recorded step.
 */
export async function inspectProvenVmid(
  { store, client, signal }: { store: Store; client: ProxmoxClient; signal?: AbortSignal },
  lookup: GuestLookup,
): Promise<GuestInspection> {
  const inspection = await inspectVmid(client, lookup, signal);
  if (inspection.state !== 'present' || inspection.marker === undefined) return inspection;
  return (await hasProvenMarker({ store, client }, inspection))
    ? inspection
    : { ...inspection, marker: undefined };
}

/** Returns the guest's current address, or undefined if the cluster's resource list does not include it. */
export async function findGuest(
  client: ProxmoxClient,
  vmid: number,
  signal?: AbortSignal,
): Promise<GuestAddress | undefined> {
  const { guests } = await listClusterResources(client, { type: 'vm', signal });
  const found = guests.find((guest) => guest.vmid === vmid);
  return found && { kind: found.kind, node: found.node, vmid };
}

async function readGuest(
  client: ProxmoxClient,
  address: GuestAddress,
  signal?: AbortSignal,
): Promise<PresentGuest | undefined> {
  const config = await findGuestConfig(client, address, signal);
  if (config === undefined) return undefined;
  const { vmid } = address;
  const marker =
    parseMarker(config.description, vmid) ??
    parseTransitMarker(config.description, { vmid, clusterId: client.clusterId });
  return { state: 'present', address, config, marker };
}

export function describeHidden(vmid: number): { code: 'FORBIDDEN'; message: string } {
  const message = `Guest ${vmid} exists but cannot be read: the Proxmox account does not have ${requiredTo.readGuests} on /vms/${vmid}.`;
  return { code: 'FORBIDDEN', message };
}

/** Returns the guest's configuration, or undefined if the guest does not exist at this address. */
export function findGuestConfig(
  client: ProxmoxClient,
  guest: GuestAddress,
  signal?: AbortSignal,
): Promise<GuestConfig | undefined> {
  return ignoreProxmoxError(getGuestConfig(client, guest, { signal }), 'GUEST_NOT_FOUND');
}
