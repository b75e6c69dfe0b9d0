import type { IncomingHttpHeaders } from 'node:http';
import type { FastifyRequest } from 'fastify';
import { createTokenCommand } from '../../access/caller.ts';
import { firstTokenCaution } from '../../domain/first-token.ts';
import { isLoopbackAddress } from '../../lib/address-rule.ts';

/** Matches the lower-case names of headers that reverse proxies, CDNs and tunnels add. */
const forwardingHeader = /^via$|forwarded|(?:real|client|connecting)-ip$/;

/**
 * Checks that a request is local, as required if authentication is not configured. A loopback connection is
 * not enough: a reverse proxy, a cross-site browser request or a DNS rebinding attack also connects from
 * loopback.
 *
 * @param isBehindProxy - Whether a proxy is configured. If so, every request is denied, because proxies do not
 * always add headers.
 * @returns The reason to deny the request, or undefined if the request is allowed.
 */
export function checkLocalRequest(headers: IncomingHttpHeaders, isBehindProxy: boolean): string | undefined {
  const { host, origin } = headers;
  if (isBehindProxy || Object.keys(headers).some((name) => forwardingHeader.test(name)))
    return proxiedMessage;
  if (host !== undefined && !isIpOrLocalhost(host)) return untrustedHostMessage;
  return origin === undefined || isTrustedOrigin(origin, host) ? undefined : untrustedOriginMessage;
}

const advice = `Run "${createTokenCommand}" on the server, or set API_TOKEN. ${firstTokenCaution}`;
const proxiedMessage = `Access through a proxy requires authentication, but no API token is configured. ${advice}`;
const untrustedHostMessage = `Authentication is not configured, so only requests to localhost or an IP address are allowed, not to this host name. ${advice}`;
const untrustedOriginMessage = `Authentication is not configured, so cross-site requests are not allowed. ${advice}`;

/** Checks whether `host` is localhost or an IP address. Neither is vulnerable to DNS rebinding. */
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
 * Returns whether a cookie-authenticated request passes the CSRF check. Only safe methods may omit `Origin`,
 * as browsers do when following a link. This host's HTTPS origin is accepted even over HTTP, because a proxy
 * may terminate TLS. If `PUBLIC_URL` is set, only its origin is accepted.
 */
export function isSameOriginRequest(
  request: Pick<FastifyRequest, 'headers' | 'method' | 'host' | 'protocol' | 'publicUrl'>,
): boolean {
  const { origin } = request.headers;
  if (origin === undefined) return safeMethods.has(request.method);
  if (request.publicUrl) return origin === request.publicUrl.origin;
  if (origin === `https://${request.host}`) return true;
  return request.protocol === 'http' && origin === `http://${request.host}`;
}
