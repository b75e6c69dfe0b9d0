import { z } from 'zod';
import type { ProxmoxClient } from '../client.ts';
import { guestPath, type GuestAddress, type GuestKind } from '../guests/address.ts';
import { buildPath, get, type CallOptions } from '../http/call.ts';
import { integer, listOf, maybe, maybeFlag, maybeNonEmpty, names, number } from '../lenient-schemas.ts';

/** The current status of a guest, as reported by the node that hosts the guest. */
export interface GuestRow {
  vmid: number;
  name?: string;
  status: string;
  template: boolean;
  tags: string[];
  lock?: string;
  cores?: number;
  /** The guest's configured memory, in bytes. */
  memory?: number;
  /** Boot disk size, in bytes. */
  diskSize?: number;
}

export interface GuestStatus extends GuestRow {
  haManaged: boolean;
}

const state = z.object({
  name: maybeNonEmpty,
  status: maybeNonEmpty,
  template: maybeFlag,
  tags: names,
  lock: maybeNonEmpty,
  cpus: maybe(number),
  maxmem: maybe(number),
  maxdisk: maybe(number),
});

const row = state
  .extend({ vmid: integer })
  .transform(({ vmid, ...found }): GuestRow => ({ vmid, ...toState(found) }));

const guestsResponse = listOf(row).transform((rows) => rows.toSorted((a, b) => a.vmid - b.vmid));

const managedState = state
  .extend({ ha: maybe(z.object({ managed: maybeFlag })) })
  .transform(({ ha, ...found }) => ({ ...toState(found), haManaged: ha?.managed ?? false }));

function toState({
  cpus,
  maxmem,
  maxdisk,
  status = 'unknown',
  ...rest
}: z.output<typeof state>): Omit<GuestRow, 'vmid'> {
  return { ...rest, status, cores: cpus, memory: maxmem, diskSize: maxdisk };
}

/**
 * Lists the guests on a node that the caller may audit, read live from their configuration files. Proxmox
 * fails the request if a guest is deleted during the listing, so that error is retried.
 */
export function listGuests(
  client: ProxmoxClient,
  { kind, node }: { kind: GuestKind; node: string },
  options?: CallOptions,
): Promise<GuestRow[]> {
  return client.call(
    get(buildPath('nodes', node, kind), guestsResponse, { retryOn: ['GUEST_NOT_FOUND'], ...options }),
  );
}

/** Fetches a guest's live status. */
export async function getGuestStatus(
  client: ProxmoxClient,
  guest: GuestAddress,
  options?: CallOptions,
): Promise<GuestStatus> {
  const path = guestPath(guest, 'status', 'current');
  // Older Proxmox versions omit the VMID for containers.
  const found = await client.call(get(path, managedState, options));
  return { vmid: guest.vmid, ...found };
}
