import type { LookupAddress } from 'node:dns';
import { lookup } from 'node:dns/promises';
import { isIP, type LookupFunction } from 'node:net';
import ipaddr from 'ipaddr.js';
import { describeError } from './hub-error.ts';

/** Decides whether a request may connect to `address`, the IP address that `host` resolved to. */
export type AddressRule = (address: string, host: string) => boolean;

type Address = ReturnType<typeof ipaddr.parse>;
type Network = [Address, number];

/** The globally routable IPv6 range. */
const globalUnicast: Network = [ipaddr.parse('2000::'), 3];

/** Public IP addresses that cloud providers reserve for internal services, such as Azure's VM agent. */
const providers: readonly Network[] = [[ipaddr.parse('168.63.129.16'), 32]];

/**
 * Creates a rule that allows public addresses and the entries of `WEBHOOK_ALLOWED_HOSTS`: addresses, CIDR
 * networks and host names. An allowed host name may resolve to any address.
 */
export function createAddressRule(allow: readonly string[]): AddressRule {
  const networks = allow.filter(isNetwork).map(parseNetwork);
  const hosts = new Set(allow.filter((entry) => !isNetwork(entry)).map((host) => host.toLowerCase()));
  return (text, host) => {
    if (hosts.has(host.toLowerCase())) return true;
    // Treat an IPv4-mapped IPv6 address (`::ffff:127.0.0.1`) as IPv4.
    const address = ipaddr.process(text);
    return isWithin(address, networks) || isPublic(address);
  };
}

/** Resolves a host name to all of its addresses. */
export type HostResolver = (host: string) => Promise<readonly LookupAddress[]>;

const systemResolver: HostResolver = (host) => lookup(host, { all: true });

/** Creates a DNS lookup that fails if `check` throws for any resolved address. IP literals are never looked up. */
export function createCheckedLookup(
  check: (address: string, host: string) => void,
  lookUp = systemResolver,
): LookupFunction {
  const find = async (host: string) => {
    try {
      const found = await lookUp(host);
      for (const { address } of found) check(address, host);
      return [...found];
    } catch (error) {
      return error instanceof Error ? error : new Error(describeError(error));
    }
  };
  const resolve = async (...[host, { all }, done]: Parameters<LookupFunction>) => {
    const found = await find(host);
    if (found instanceof Error) return done(found, '');
    const [first = { address: '', family: 0 }] = found;
    return all ? done(null, found) : done(null, first.address, first.family);
  };
  return (...args) => void resolve(...args);
}

/** Checks whether a string is an IP address, a CIDR network or a host name. */
export function isAllowEntry(entry: string): boolean {
  if (isNetwork(entry)) return true;
  return /^[a-z0-9](?:[a-z0-9._-]*[a-z0-9])?$/i.test(entry) && !/^[\d.]+$/.test(entry);
}

export function isLoopbackAddress(text: string): boolean {
  return isIP(text) !== 0 && ipaddr.process(text).range() === 'loopback';
}

/** Checks whether `entry` is an IP address or CIDR network that contains the IP address `address`. */
export function isInNetwork(address: string, entry: string): boolean {
  return isNetwork(entry) && isWithin(ipaddr.process(address), [parseNetwork(entry)]);
}

function isPublic(address: Address): boolean {
  if (address.range() !== 'unicast') return false;
  return address.kind() === 'ipv4' ? !isWithin(address, providers) : isWithin(address, [globalUnicast]);
}

function isWithin(address: Address, networks: readonly Network[]): boolean {
  return networks.some((network) => network[0].kind() === address.kind() && address.match(network));
}

/**
 * Checks whether a string is an IP address or a CIDR network. IPv4 addresses must use dotted decimal
 * notation, because other forms are probably mistakes.
 */
export function isNetwork(entry: string): boolean {
  const [address = ''] = entry.split('/', 1);
  return isIP(address) !== 0 && (entry === address || ipaddr.isValidCIDR(entry));
}

function parseNetwork(entry: string): Network {
  if (entry.includes('/')) return ipaddr.parseCIDR(entry);
  const address = ipaddr.process(entry);
  return [address, address.kind() === 'ipv4' ? 32 : 128];
}
