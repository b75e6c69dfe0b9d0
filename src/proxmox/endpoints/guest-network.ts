import { z } from 'zod';
import type { ProxmoxClient } from '../client.ts';
import { guestPath, type GuestAddress } from '../guests/address.ts';
import { get, type CallOptions } from '../http/call.ts';
import { maybe, text } from '../lenient-schemas.ts';

export interface GuestInterface {
  name: string;
  /** Addresses without a prefix length. The guest controls these values, so they may be any string. */
  addresses: string[];
}

const vmInterface = z
  .object({ name: text, 'ip-addresses': maybe(z.array(z.object({ 'ip-address': text }))) })
  .transform(({ name, 'ip-addresses': list = [] }) => ({
    name,
    addresses: list.map((item) => item['ip-address']),
  }));

const containerInterface = z
  .object({ name: text, inet: maybe(text), inet6: maybe(text) })
  .transform(({ name, inet, inet6 }) => ({
    name,
    addresses: [inet, inet6].flatMap((cidr) => cidr?.split('/')[0] ?? []),
  }));

const vmResponse = z.object({ result: z.array(vmInterface) }).transform(({ result }) => result);
const containerResponse = z
  .array(containerInterface)
  .nullable()
  .transform((list) => list ?? []);

/**
 * Lists the network interfaces of a running guest. A VM needs the QEMU guest agent, and the caller needs
 * VM.GuestAgent.Audit (VM.Monitor before Proxmox VE 9). Proxmox VE 7 has no such endpoint for containers.
 */
export function listGuestInterfaces(
  client: ProxmoxClient,
  guest: GuestAddress,
  options?: CallOptions,
): Promise<GuestInterface[]> {
  return guest.kind === 'qemu'
    ? client.call(get(guestPath(guest, 'agent', 'network-get-interfaces'), vmResponse, options))
    : client.call(get(guestPath(guest, 'interfaces'), containerResponse, options));
}
