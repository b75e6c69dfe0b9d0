/** The schemas of a guest's firewall endpoints, which the bundled API schema omits. */
import { define, flag, needs, node, proxied, requiredText, text, unsigned, vmid } from './definitions.ts';

const policy = { ...text, enum: ['ACCEPT', 'REJECT', 'DROP'] };

/** The fields that are stored for each kind of item. */
export const firewallFields = {
  options: {
    enable: flag,
    dhcp: flag,
    ndp: flag,
    radv: flag,
    macfilter: flag,
    ipfilter: flag,
    policy_in: policy,
    policy_out: policy,
    log_level_in: text,
    log_level_out: text,
  },
  rule: {
    type: { ...text, enum: ['in', 'out', 'forward', 'group'] },
    action: text,
    enable: unsigned,
    macro: text,
    iface: text,
    source: text,
    dest: text,
    proto: text,
    sport: text,
    dport: text,
    'icmp-type': text,
    log: text,
    comment: text,
  },
  alias: { name: requiredText, cidr: requiredText, comment: text },
  entry: { cidr: requiredText, nomatch: flag, comment: text },
};

/** Only the requests for the options go to the node in the path. Every node has all firewall files. */
export function listFirewallEndpoints(type: 'qemu' | 'lxc'): object[] {
  const { options, rule, alias, entry } = firewallFields;
  const endpoint = (method: string, path: string, parameters: object = {}) =>
    define(
      `${method} /nodes/{node}/${type}/{vmid}/firewall/${path}`,
      needs('/vms/{vmid}', method === 'GET' ? 'VM.Audit' : 'VM.Config.Network'),
      { node, vmid: vmid('path'), ...parameters },
      path === 'options' ? proxied : {},
    );
  const name = { in: 'path', type: 'string' };
  const pos = { in: 'path', type: 'integer', minimum: 0 };
  return [
    endpoint('GET', 'options'),
    endpoint('PUT', 'options', { ...options, delete: text }),
    endpoint('GET', 'rules'),
    endpoint('POST', 'rules', { ...rule, type: { ...rule.type, optional: false }, action: requiredText }),
    endpoint('PUT', 'rules/{pos}', { ...rule, pos, delete: text }),
    endpoint('DELETE', 'rules/{pos}', { pos }),
    endpoint('GET', 'aliases'),
    endpoint('POST', 'aliases', alias),
    endpoint('DELETE', 'aliases/{name}', { name }),
    endpoint('GET', 'ipset'),
    endpoint('POST', 'ipset', { name: requiredText, comment: text }),
    endpoint('GET', 'ipset/{name}', { name }),
    endpoint('POST', 'ipset/{name}', { ...entry, name }),
    endpoint('DELETE', 'ipset/{name}', { name, force: flag }),
    endpoint('DELETE', 'ipset/{name}/{cidr}', { name, cidr: name }),
  ];
}
