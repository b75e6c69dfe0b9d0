/** The firewalls. This follows pve-firewall's `API2/Firewall/`, but does not validate addresses, ports or macros. */
import { hash } from 'node:crypto';
import type { Guest } from '../engine/guests.ts';
import { parameterError, serverError } from '../errors.ts';
import { rewriteFirewall } from '../guests/firewall.ts';
import { emptyFirewall, type Firewall, type FirewallFields } from '../world/firewall.ts';
import type { ApiCall, Handler, Handlers } from './call.ts';
import { firewallFields } from './firewall-endpoints.ts';

export const datacenterFirewallHandlers: Handlers = {
  'GET /cluster/firewall/groups': ({ cluster }) =>
    addDigest((cluster.firewall?.groups ?? []).map((group) => ({ group }))),
  'GET /cluster/firewall/refs': ({ cluster: { firewall } }) => [
    ...(firewall?.ipsets ?? []).map((name) => ({ type: 'ipset', name, ref: `+${name}`, scope: 'dc' })),
    ...(firewall?.aliases ?? []).map((name) => ({ type: 'alias', name, ref: name, scope: 'dc' })),
  ],
};

export function firewallHandlers(type: Guest['type']): Handlers {
  const path = `/nodes/{node}/${type}/{vmid}/firewall`;
  return {
    [`GET ${path}/options`]: read(({ options }) => addDigest([options])[0]),
    [`PUT ${path}/options`]: edit(({ options }, call) => ({ options: change(options, call, 'options') })),
    [`GET ${path}/rules`]: read(({ rules }) => addDigest(rules).map((rule, pos) => ({ ...rule, pos }))),
    [`POST ${path}/rules`]: edit(({ rules }, call) => ({
      rules: [change({ enable: 0 }, call, 'rule'), ...rules],
    })),
    [`PUT ${path}/rules/{pos}`]: edit(({ rules }, call) => {
      const position = requirePosition(rules, call);
      return { rules: rules.map((rule, index) => (index === position ? change(rule, call, 'rule') : rule)) };
    }),
    [`DELETE ${path}/rules/{pos}`]: edit(({ rules }, call) => ({
      rules: rules.toSpliced(requirePosition(rules, call), 1),
    })),
    [`GET ${path}/aliases`]: read(({ aliases }) => addDigest(aliases)),
    [`POST ${path}/aliases`]: edit(addAlias),
    [`DELETE ${path}/aliases/{name}`]: edit(({ aliases }, call) => ({
      aliases: aliases.filter((alias) => !isNamed(alias, call)),
    })),
    [`GET ${path}/ipset`]: read(({ ipsets }) =>
      addDigest(ipsets.map(({ name, comment }) => ({ name, ...(comment && { comment }) }))),
    ),
    [`POST ${path}/ipset`]: edit(addIpSet),
    [`GET ${path}/ipset/{name}`]: read((firewall, call) => addDigest(requireIpSet(firewall, call).entries)),
    [`DELETE ${path}/ipset/{name}`]: edit(removeIpSet),
    [`POST ${path}/ipset/{name}`]: editEntries((entries, call) => {
      if (entries.some(({ cidr }) => cidr === call.parameters.require('cidr')))
        throw parameterError({ cidr: `address '${call.parameters.require('cidr')}' already exists` });
      return [...entries, change({}, call, 'entry')];
    }),
    [`DELETE ${path}/ipset/{name}/{cidr}`]: editEntries((entries, { parameters }) =>
      entries.filter(({ cidr }) => cidr !== parameters.require('cidr')),
    ),
  };
}

/** Proxmox reads the file of any VMID, whichever node or type the path names, and whether or not the guest exists. */
function read(describe: (firewall: Firewall, call: ApiCall) => unknown): Handler {
  return (call) => describe(findGuest(call)?.firewall ?? emptyFirewall, call);
}

/** A lock on the guest does not prevent an edit. Unlike Proxmox, this keeps no file for a guest that does not exist. */
function edit(apply: (firewall: Firewall, call: ApiCall) => Partial<Firewall>): Handler {
  return (call) => {
    call.cluster.requireQuorum(call.node);
    const guest = findGuest(call);
    const firewall = guest?.firewall ?? emptyFirewall;
    const edited = rewriteFirewall({ ...firewall, ...apply(firewall, call) });
    if (guest) guest.firewall = edited;
    return null;
  };
}

function editEntries(apply: (entries: FirewallFields[], call: ApiCall) => FirewallFields[]): Handler {
  return edit((firewall, call) => {
    const ipset = requireIpSet(firewall, call);
    const edited = { ...ipset, entries: apply(ipset.entries, call) };
    return { ipsets: firewall.ipsets.map((other) => (other === ipset ? edited : other)) };
  });
}

function findGuest({ cluster, parameters }: ApiCall): Guest | undefined {
  return cluster.guests.get(parameters.requireInteger('vmid'));
}

/** Applies a request's fields, and its `delete` list. */
function change(
  current: FirewallFields,
  { parameters }: ApiCall,
  kind: keyof typeof firewallFields,
): FirewallFields {
  const kept = Object.entries(current).filter(([key]) => !parameters.list('delete').includes(key));
  const sent = Object.entries(firewallFields[kind])
    .filter(([key]) => parameters.has(key))
    .map(([key, { type }]): [string, string | number] => [
      key,
      type === 'string' ? parameters.require(key) : parameters.requireInteger(key),
    ]);
  return Object.fromEntries([...kept, ...sent]);
}

function requirePosition(rules: readonly FirewallFields[], { parameters }: ApiCall): number {
  const position = parameters.requireInteger('pos');
  if (position >= rules.length) throw serverError(`no rule at position ${position}`);
  return position;
}

function isNamed({ name }: { readonly name?: unknown }, { parameters }: ApiCall): boolean {
  return String(name).toLowerCase() === parameters.require('name').toLowerCase();
}

function addAlias({ aliases }: Firewall, call: ApiCall): Partial<Firewall> {
  if (aliases.some((alias) => isNamed(alias, call)))
    throw parameterError({ name: `alias '${call.parameters.require('name')}' already exists` });
  const ipversion = call.parameters.require('cidr').includes(':') ? 6 : 4;
  return { aliases: [...aliases, change({ ipversion }, call, 'alias')] };
}

function addIpSet({ ipsets }: Firewall, call: ApiCall): Partial<Firewall> {
  const name = call.parameters.require('name');
  if (ipsets.some((ipset) => isNamed(ipset, call)))
    throw parameterError({ name: `IPSet '${name}' already exists` });
  const comment = call.parameters.text('comment');
  return { ipsets: [...ipsets, { name: name.toLowerCase(), comment, entries: [] }] };
}

function removeIpSet(firewall: Firewall, call: ApiCall): Partial<Firewall> {
  const ipset = requireIpSet(firewall, call);
  if (ipset.entries.length > 0 && !call.parameters.flag('force'))
    throw serverError(`IPSet '${ipset.name}' is not empty`);
  return { ipsets: firewall.ipsets.filter((other) => other !== ipset) };
}

function requireIpSet({ ipsets }: Firewall, { parameters }: ApiCall): Firewall['ipsets'][number] {
  const ipset = ipsets.find(({ name }) => name === parameters.require('name'));
  if (!ipset) throw serverError(`no such IPSet '${parameters.require('name')}'`);
  return ipset;
}

/** Gives each item the digest of the whole list (`copy_list_with_digest` in pve-firewall). */
function addDigest(list: readonly FirewallFields[]): FirewallFields[] {
  const lines = list.flatMap((item) =>
    Object.keys(item)
      .sort()
      .map((key) => `${key}:${item[key]}\n`),
  );
  const digest = hash('sha1', lines.join(''));
  return list.map((item) => ({ ...item, digest }));
}
