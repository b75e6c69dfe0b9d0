/**
 * Compares what a guest's firewall rules name with what a link's target has. Proxmox skips a rule that names an unknown
 * IP set or alias, and treats an unknown security group as empty, so the firewall may fail open.
 *
 * @see `verify_rule` and `ipt_gen_src_or_dst_match` in pve-firewall
 */
import type { Reason } from '../../../domain/reason.ts';
import type { FirewallFields, GuestFirewall } from '../../../proxmox/endpoints/guest-firewall.ts';

export interface FirewallObject {
  readonly type: 'group' | 'ipset' | 'alias';
  /** `dc`, `sdn` or `guest`. A name without a scope is searched in all of them. */
  readonly scope?: string;
  readonly name: string;
}

export interface DatacenterFirewall {
  readonly objects: readonly FirewallObject[];
  /** The types whose list could not be read. */
  readonly unreadTypes: readonly FirewallObject['type'][];
  /** Whether `objects` includes the IP sets of all SDN networks. */
  readonly showsSdn: boolean;
}

/** Anything else in `source` or `dest` is an address. */
const referencePattern = /^(?<plus>\+)?(?:(?<scope>dc|guest|sdn)\/)?(?<name>[A-Za-z][\w-]+)$/;
/** The names of the IP sets that Proxmox generates for SDN. */
const sdnPattern = /-(?:all|gateway|dhcp)$|^guest-ipam-/;

const typeNames = { group: 'security group', ipset: 'IP set', alias: 'alias' };

function isEnabled({ enable }: FirewallFields): boolean {
  return Number(enable) > 0;
}

/** Lists the objects that the enabled rules name, also through the guest's own IP sets, and that the guest lacks. */
export function listOutsideObjects({ options, rules, aliases, ipsets }: GuestFirewall): FirewallObject[] {
  if (!isEnabled(options)) return [];
  const named = rules.filter(isEnabled).flatMap(listRuleObjects);
  const toOwn = (type: FirewallObject['type'], name: unknown) => ({
    type,
    scope: 'guest',
    name: String(name),
  });
  const members = ipsets
    .filter(({ name }) => named.some((reference) => matches(reference, toOwn('ipset', name))))
    .flatMap(({ entries }) => entries.flatMap(({ cidr }) => parseReference(cidr)));
  const own = [
    ...ipsets.map(({ name }) => toOwn('ipset', name)),
    ...aliases.map(({ name }) => toOwn('alias', name)),
  ];
  return [...named, ...members].filter((reference) => !own.some((object) => matches(reference, object)));
}

function listRuleObjects({ type, action, source, dest }: FirewallFields): FirewallObject[] {
  return type === 'group' ? [{ type, name: String(action) }] : [source, dest].flatMap(parseReference);
}

function parseReference(value: unknown): FirewallObject[] {
  const { plus, scope, name } = (typeof value === 'string' && referencePattern.exec(value)?.groups) || {};
  return name === undefined ? [] : [{ type: plus ? 'ipset' : 'alias', scope, name }];
}

function matches(reference: FirewallObject, { type, scope, name }: FirewallObject): boolean {
  return (
    reference.type === type &&
    (reference.scope ?? scope) === scope &&
    reference.name.toLowerCase() === name.toLowerCase()
  );
}

export type FirewallReason = Reason<'FIREWALL_OBJECT_MISSING' | 'FIREWALL_NOT_CHECKED'>;

/** Names the objects that a cluster lacks or, if it lacks none, those that could not be checked. */
export function checkFirewall(
  needed: readonly FirewallObject[],
  { objects, unreadTypes, showsSdn }: DatacenterFirewall,
  clusterId: string,
): FirewallReason | undefined {
  const mayBeHidden = ({ type, scope, name }: FirewallObject) => {
    if (scope === 'guest') return false;
    const mayBeSdn = type === 'ipset' && (scope ? scope === 'sdn' : sdnPattern.test(name));
    return unreadTypes.includes(type) || (mayBeSdn && !showsSdn);
  };
  const unlisted = needed.filter((reference) => !objects.some((object) => matches(reference, object)));
  const missing = unlisted.filter((reference) => !mayBeHidden(reference));
  if (missing[0])
    return {
      code: 'FIREWALL_OBJECT_MISSING',
      message: `Its firewall rules name ${formatObjects(missing)}, which cluster ${clusterId} lacks, so Proxmox ignores those rules there`,
      cause: { type: 'firewall-object', clusterId, object: formatObjects([missing[0]]) },
    };
  if (unlisted.length === 0) return undefined;
  return {
    code: 'FIREWALL_NOT_CHECKED',
    message: `Its firewall rules name ${formatObjects(unlisted)}, which could not be looked up in cluster ${clusterId}. That needs Sys.Audit on / and, for an SDN network's IP set, SDN.Audit`,
  };
}

function formatObjects(objects: readonly FirewallObject[]): string {
  const names = objects.map(
    ({ type, scope, name }) => `${typeNames[type]} ${scope ? `${scope}/` : ''}${name}`,
  );
  return new Intl.ListFormat('en-GB').format(new Set(names));
}
