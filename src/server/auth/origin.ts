import type { IncomingHttpHeaders } from 'node:http';
import type { FastifyRequest } from 'fastify';
import { isLoopbackAddress } from '../../lib/address-rule.ts';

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
  if (isBehindProxy || Object.keys(headers).some((name) => forwardingHeader.test(name)))
    return proxiedMessage;
  if (host !== undefined && !isIpOrLocalhost(host)) return untrustedHostMessage;
  return origin === undefined || isTrustedOrigin(origin, host) ? undefined : untrustedOriginMessage;
}

const proxiedMessage =
  'Access through a proxy requires authentication, but this server has no token. Run "hub token create <name> --role admin" on the server, or set API_TOKEN.';
const untrustedHostMessage =
  'Authentication is not configured, so this host name is not allowed. Connect to localhost or an IP address, or create a token.';
const untrustedOriginMessage =
  'Authentication is not configured, so cross-site requests are not allowed. Create a token.';

/** Checks for localhost or an IP literal, neither of which is vulnerable to DNS rebinding. */
function isIpOrLocalhost(host: string): boolean {
  const name = withoutPort(host);
  return isLocalhostName(name) || /^(?:\d+\.){3}\d+$/.test(name) || /^\[[\da-f:.]+\]$/.test(name);
}

/** Checks whether the origin is this server or another loopback host. */
function isTrustedOrigin(origin: string, host: string | undefined): boolean {
  const [, site] = /^https?:\/\/([^/]+)$/i.exec(origin) ?? [];
  if (site === undefined) return false;
  return site.toLowerCase() === host?.toLowerCase() || isLoopbackHost(withoutPort(site));
}

function isLoopbackHost(name: string): boolean {
  return isLocalhostName(name) || isLoopbackAddress(name.replace(/^\[(.*)\]$/, '$1'));
}

function isLocalhostName(name: string): boolean {
  return name === 'localhost' || name.endsWith('.localhost');
}

function withoutPort(host: string): string {
  return host.replace(/:\d*$/, '').toLowerCase();
}

const safeMethods: ReadonlySet<string> = new Set(['GET', 'HEAD', 'OPTIONS']);

/**
 * Checks a cookie-authenticated request for CSRF. Browsers send `Origin` with every unsafe method, but not
 * when following a link. The HTTPS origin is always accepted, because an undeclared proxy may terminate TLS.
 */
export function isSameOriginRequest(
  request: Pick<FastifyRequest, 'headers' | 'method' | 'host' | 'protocol'>,
): boolean {
  const { origin } = request.headers;
  if (origin === undefined) return safeMethods.has(request.method);
  if (origin === `https://${request.host}`) return true;
  return request.protocol === 'http' && origin === `http://${request.host}`;
}
