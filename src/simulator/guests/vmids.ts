/** Decides which VMID a new guest may have. The rules follow pve-guest-common's `GuestID.pm`. */
import type { Cluster } from '../engine/cluster.ts';
import { createGuest, type Guest } from '../engine/guests.ts';
import { parseProperties } from '../engine/property-string.ts';
import { serverError } from '../errors.ts';

type Location = Pick<Guest, 'vmid' | 'type' | 'node'>;

/** The datacenter option `next-id`. */
export interface NextId {
  readonly lower: number;
  /** The first VMID after the range. */
  readonly upper: number;
  readonly enforce: boolean;
  readonly unique: boolean;
}

export function parseNextId(text: string): NextId {
  const properties = parseProperties(text, '');
  return {
    lower: Number(properties.get('lower') ?? 100),
    upper: Number(properties.get('upper') ?? 1_000_000),
    enforce: properties.get('enforce') === '1',
    unique: properties.get('unique') === '1',
  };
}

/** Returns `next-id` as a node applies it. */
export function readNextId(cluster: Cluster, node: string): NextId {
  const nextId = parseNextId(cluster.options.get('next-id') ?? '');
  return cluster.behaviourOn(node).enforcesVmids ? nextId : { ...nextId, enforce: false, unique: false };
}

/** Returns Proxmox's words if a guest has the VMID. */
export function explainTaken(cluster: Cluster, vmid: number): string | undefined {
  const guest = cluster.guests.get(vmid);
  return guest && `${guest.type === 'qemu' ? 'VM' : 'CT'} ${vmid} already exists on node '${guest.node}'`;
}

/** Returns Proxmox's words if `next-id` forbids a VMID that no guest has. */
export function explainForbidden(
  cluster: Cluster,
  { vmid, node }: Omit<Location, 'type'>,
): string | undefined {
  const { lower, upper, enforce, unique } = readNextId(cluster, node);
  if (!enforce) return undefined;
  if (vmid < lower) return `guest ID ${vmid} is below the lower boundary ${lower} of the next-id range`;
  if (vmid >= upper) return `guest ID ${vmid} is not below the upper boundary ${upper} of the next-id range`;
  return unique && cluster.usedVmids.has(vmid) ? `guest ID ${vmid} was used before` : undefined;
}

/** Records a VMID when its guest is created or deleted, whatever `next-id` says. */
export function recordVmid(cluster: Cluster, { vmid, node }: Omit<Location, 'type'>): void {
  if (cluster.behaviourOn(node).enforcesVmids) cluster.usedVmids.add(vmid);
}

/**
 * Creates the empty, locked configuration with which every new guest starts.
 *
 * @param options.refuse - Creates the error for a VMID that is taken or forbidden.
 */
export function reserveVmid(
  cluster: Cluster,
  location: Location,
  {
    lock = 'create',
    refuse = serverError,
  }: { readonly lock?: string; readonly refuse?: (reason: string) => Error } = {},
): Guest {
  const reason = explainTaken(cluster, location.vmid) ?? explainForbidden(cluster, location);
  if (reason !== undefined) throw refuse(reason);
  recordVmid(cluster, location);
  const guest = createGuest(location, []);
  cluster.guests.add(guest);
  cluster.guests.setLock(guest, lock);
  return guest;
}
