import { z } from 'zod';
import type { ProxmoxClient } from '../client.ts';
import { get, type CallOptions } from '../http/call.ts';
import { listOf, maybe, text } from '../lenient-schemas.ts';

const groupsResponse = listOf(z.object({ group: text }));
const refsResponse = listOf(z.object({ type: text, name: text, scope: maybe(text) }));

/** Lists the names of the datacenter's security groups. Requires no privilege. */
export async function listSecurityGroups(client: ProxmoxClient, options?: CallOptions): Promise<string[]> {
  const groups = await client.call(get('/cluster/firewall/groups', groupsResponse, options));
  return groups.map(({ group }) => group);
}

/**
 * Lists the IP sets and aliases that rules can name, with the scope `dc` or `sdn`. Requires Sys.Audit on `/`. The IP sets
 * of an SDN network are omitted without SDN.Audit (`refs` in pve-firewall's `API2/Firewall/Cluster.pm`).
 */
export function listFirewallRefs(
  client: ProxmoxClient,
  options?: CallOptions,
): Promise<z.output<typeof refsResponse>> {
  return client.call(get('/cluster/firewall/refs', refsResponse, options));
}
