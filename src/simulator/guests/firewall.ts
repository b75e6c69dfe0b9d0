import type { Firewall, FirewallFields } from '../world/firewall.ts';

/**
 * Returns a firewall as it is after Proxmox has written its file: sorted, except for the rules, and without repeated
 * entries in an IP set (`save_vmfw_conf` in pve-firewall). A clone copies the file instead.
 */
export function rewriteFirewall(firewall: Firewall): Firewall {
  const ipsets = firewall.ipsets.map((ipset) => ({ ...ipset, entries: sortUnique(ipset.entries, 'cidr') }));
  return {
    ...firewall,
    aliases: sortUnique(firewall.aliases, 'name'),
    ipsets: ipsets.toSorted((left, right) => (left.name < right.name ? -1 : 1)),
  };
}

function sortUnique(list: readonly FirewallFields[], key: string): FirewallFields[] {
  const byKey = new Map(list.toReversed().map((item) => [String(item[key]).toLowerCase(), item]));
  return [...byKey].toSorted(([left], [right]) => (left < right ? -1 : 1)).map(([, item]) => item);
}
