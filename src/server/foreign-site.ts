import type { IncomingHttpHeaders } from 'node:http';
import { isLoopbackAddress } from '../lib/address-rule.ts';

/** Matches the lower-case names of headers that reverse proxies, CDNs and tunnels add. */
const forwardingHeader = /^via$|forwarded|(?:real|client|connecting)-ip$/;

/**
 * Checks that a request to a server without authentication originates on this machine. A loopback connection does not
 * prove that: it may come from a reverse proxy, or from a browser that shows another site (Origin), possibly through
 * DNS rebinding (Host).
 *
 * @param isBehindProxy - Whether `TRUST_PROXY` is set. A proxy need not add headers, so every request is denied.
 * @returns The reason to deny the request, or undefined if it is allowed.
 */
export function checkLocalRequest(headers: IncomingHttpHeaders, isBehindProxy: boolean): string | undefined {
  const { host, origin } = headers;
  if (isBehindProxy || Object.keys(headers).some((name) => forwardingHeader.test(name))) return proxied;
  if (host !== undefined && !isAddressOrLocal(host)) return foreignHost;
  return origin === undefined || isOwnOrigin(origin, host) ? undefined : foreignOrigin;
}

const proxied =
  'Access through a proxy requires authentication, but this server has no token. Run "hub token create <name> --role admin" on the server, or set API_TOKEN.';
const foreignHost =
  'without a token this server answers to localhost and to addresses only, not to other names';
const foreignOrigin = 'without a token this server answers no pages of other sites';

/** Names that no one else can point to this machine: localhost and literal addresses. */
function isAddressOrLocal(host: string): boolean {
  const name = withoutPort(host);
  return isLocal(name) || /^(?:\d+\.){3}\d+$/.test(name) || /^\[[\da-f:.]+\]$/.test(name);
}

/** A page of this server, or of another one on this machine. */
function isOwnOrigin(origin: string, host: string | undefined): boolean {
  const [, site] = /^https?:\/\/([^/]+)$/i.exec(origin) ?? [];
  if (site === undefined) return false;
  return site.toLowerCase() === host?.toLowerCase() || isThisMachine(withoutPort(site));
}

function isThisMachine(name: string): boolean {
  return isLocal(name) || isLoopbackAddress(name.replace(/^\[(.*)\]$/, '$1'));
}

function isLocal(name: string): boolean {
  return name === 'localhost' || name.endsWith('.localhost');
}

function withoutPort(host: string): string {
  return host.replace(/:\d*$/, '').toLowerCase();
}
