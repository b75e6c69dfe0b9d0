import { z } from 'zod';
import type { ProxmoxClient } from '../client.ts';
import { guestPath, type GuestAddress } from '../guests/address.ts';
import { get, type CallOptions } from '../http/call.ts';
import { text } from '../lenient-schemas.ts';

const fields = z.record(z.string(), z.unknown());
const list = z.array(fields);

/** The options, a rule, an alias or an entry of an IP set, as Proxmox returns it. */
export type FirewallFields = z.output<typeof fields>;

export interface GuestFirewall {
  options: FirewallFields;
  rules: FirewallFields[];
  aliases: FirewallFields[];
  ipsets: { name: string; entries: FirewallFields[] }[];
}

/**
 * Fetches a guest's firewall with four requests, and one more for each IP set. Requires VM.Audit. Proxmox reports an
 * empty firewall for a guest that does not exist (`load_vmfw_conf` in pve-firewall).
 */
export async function getGuestFirewall(
  client: ProxmoxClient,
  guest: GuestAddress,
  callOptions?: CallOptions,
): Promise<GuestFirewall> {
  const read = <Result>(schema: z.ZodType<Result>, ...path: string[]) =>
    client.call(get(guestPath(guest, 'firewall', ...path), schema, callOptions));
  const firewall: GuestFirewall = {
    options: await read(fields, 'options'),
    rules: await read(list, 'rules'),
    aliases: await read(list, 'aliases'),
    ipsets: [],
  };
  for (const { name } of await read(z.array(z.object({ name: text })), 'ipset'))
    firewall.ipsets.push({ name, entries: await read(list, 'ipset', name) });
  return firewall;
}
