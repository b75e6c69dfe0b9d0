import { isIPv6 } from 'node:net';

/** A host and optional port. IPv6 addresses have no brackets. */
export interface Endpoint {
  readonly host: string;
  readonly port?: number;
}

/** The API address of a cluster node. */
export type NodeEndpoint = Required<Endpoint>;

const bracketed = /^\[(.*)\](?::(\d{1,5}))?$/;
const plain = /^([^:]+)(?::(\d{1,5}))?$/;

/**
 * Parses `host[:port]`, such as `pve1`, `::1` or `[::1]:8006`. Returns undefined for URLs and invalid input.
 */
export function parseEndpoint(text: string): Endpoint | undefined {
  const trimmed = text.trim();
  if (isIPv6(trimmed)) return validateEndpoint({ host: trimmed });
  const [, address, portAfterAddress] = bracketed.exec(trimmed) ?? [];
  if (address !== undefined)
    return isIPv6(address) ? validateEndpoint({ host: address, port: toPort(portAfterAddress) }) : undefined;
  const [, host, port] = plain.exec(trimmed) ?? [];
  return host === undefined ? undefined : validateEndpoint({ host, port: toPort(port) });
}

/** Parses endpoints separated by commas, semicolons or whitespace. Returns undefined if any is invalid. */
export function parseEndpoints(text: string): [Endpoint, ...Endpoint[]] | undefined {
  const found = text.split(/[,;\s]+/).filter((part) => part !== '');
  const [first, ...others] = found.map(parseEndpoint);
  return first && others.every((endpoint) => endpoint !== undefined) ? [first, ...others] : undefined;
}

/** Formats an endpoint for use in a URL, such as `pve1:8006` or `[::1]`. */
export function formatEndpoint({ host, port }: Endpoint): string {
  const name = host.includes(':') ? `[${host}]` : host;
  return port === undefined ? name : `${name}:${port}`;
}

/** Returns the endpoint, or undefined if its port is out of range or its host is not valid in a URL. */
function validateEndpoint(endpoint: Endpoint): Endpoint | undefined {
  const { host, port } = endpoint;
  const isPort = port === undefined || (port >= 1 && port <= 65_535);
  const isHost = /^[^\s/@?#%\\[\]]+$/.test(host) && URL.canParse(`https://${formatEndpoint({ host })}`);
  if (!isPort || !isHost) return undefined;
  return port === undefined ? { host } : endpoint;
}

function toPort(digits: string | undefined): number | undefined {
  return digits === undefined ? undefined : Number(digits);
}

/** A cluster's primary endpoint and its fallbacks. */
export interface ClusterEndpoints {
  readonly host: string;
  readonly port: number;
  readonly alternatives?: readonly { readonly host: string; readonly port: number }[];
}

/** Lists a cluster's endpoints in failover order. */
export function listEndpoints({ host, port, alternatives = [] }: ClusterEndpoints): NodeEndpoint[] {
  return [{ host, port }, ...alternatives];
}

/** Lists each host of a cluster with and without its port, starting with the primary host. */
export function listEndpointAliases(cluster: ClusterEndpoints): string[] {
  return listEndpoints(cluster).flatMap((endpoint) => [endpoint.host, formatEndpoint(endpoint)]);
}

/** How to verify a cluster's TLS certificate before sending any request. */
export type TlsTrust =
  /** The certificate must be signed by this CA (PEM) and match the host name. */
  | { readonly mode: 'ca'; readonly ca: string }
  /** The certificate must match one of these SHA-256 fingerprints, in any notation. */
  | { readonly mode: 'fingerprint'; readonly sha256: string | readonly string[] }
  /** The certificate must be signed by a CA that Node trusts and match the host name. */
  | { readonly mode: 'system' }
  /** The certificate is not verified, so credentials can be intercepted. */
  | { readonly mode: 'insecure' };
