import { z } from 'zod';
import type { ProxmoxClient } from '../client.ts';
import { guestPath, type GuestAddress, type GuestKind } from '../guests/address.ts';
import { buildPath, type CallOptions } from '../http/call.ts';
import { integer, listOf, maybe, maybeFlag, maybeNonEmpty, names, number } from '../lenient-schemas.ts';

/** A guest as its node knows it at this moment. */
export interface GuestRow {
  vmid: number;
  name?: string;
  status: string;
  template: boolean;
  tags: string[];
  lock?: string;
  cores?: number;
  /** Bytes. */
  memory?: number;
  /** Bytes of the boot disk. */
  diskSize?: number;
  /** Seconds. */
  uptime?: number;
}

/** A guest's state at this moment. */
export interface GuestStatus extends GuestRow {
  /** The cluster's HA starts, stops and moves it. */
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
  uptime: maybe(number),
});

const row = state
  .extend({ vmid: integer })
  .transform(({ vmid, ...found }): GuestRow => ({ vmid, ...toState(found) }));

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
 * The guests of one node, read from their configuration files; those the caller may not audit are missing.
 * A guest that vanishes during the call breaks it, so that failure is tried again.
 */
export function listGuests(
  client: ProxmoxClient,
  { kind, node }: { kind: GuestKind; node: string },
  options?: CallOptions,
): Promise<GuestRow[]> {
  return client.call({
    method: 'GET',
    path: buildPath('nodes', node, kind),
    schema: listOf(row),
    retryOn: ['GUEST_NOT_FOUND'],
    ...options,
  });
}

/** One guest's state at this moment. */
export async function getGuestStatus(
  client: ProxmoxClient,
  guest: GuestAddress,
  options?: CallOptions,
): Promise<GuestStatus> {
  const path = guestPath(guest, 'status', 'current');
  // The container's answer has no vmid in old versions.
  const found = await client.call({ method: 'GET', path, schema: managedState, ...options });
  return { vmid: guest.vmid, ...found };
}
