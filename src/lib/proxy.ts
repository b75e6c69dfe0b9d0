import { request as requestHttp, STATUS_CODES } from 'node:http';
import { request as requestHttps } from 'node:https';
import { isIP, type Socket } from 'node:net';
import { unescape } from 'node:querystring';
import { getProxyForUrl } from 'proxy-from-env';
import { isInNetwork } from './address-rule.ts';
import { formatEndpoint, type NodeEndpoint } from './endpoint.ts';
import { HubError } from './hub-error.ts';
import { parseUnambiguousUrl } from './url-redaction.ts';

/**
 * Opens a CONNECT tunnel to an HTTPS server if `HTTPS_PROXY` and `NO_PROXY` select a proxy for that server.
 * The caller performs the TLS handshake on the socket, so certificate verification does not change. The proxy
 * resolves the host name: a caller that restricts addresses must pass an IP address that it has checked.
 *
 * @returns The connected socket, or undefined if the caller must connect directly.
 * @throws {HubError} `PROXY_FAILED`. The message never contains the proxy's credentials.
 */
export async function openProxyTunnel(
  target: NodeEndpoint,
  { timeoutMs, signal }: { timeoutMs: number; signal?: AbortSignal },
): Promise<Socket | undefined> {
  const proxy = findProxy(target);
  if (proxy === undefined) return undefined;
  const path = formatEndpoint(target);
  const send = proxy.protocol === 'https:' ? requestHttps : requestHttp;
  const headers = { host: path, connection: 'keep-alive', ...buildAuthorization(proxy) };
  // By default, Node.js would verify an HTTPS proxy's certificate against the Host header.
  const servername = proxy.hostname.startsWith('[') || isIP(proxy.hostname) ? '' : proxy.hostname;
  const options = { method: 'CONNECT', path, headers, servername, agent: false, timeout: timeoutMs, signal };
  return new Promise((resolve, reject) => {
    const fail = (reason: string, cause?: Error) => {
      const message = `cannot connect to ${path} through the proxy ${proxy.host}: ${reason}`;
      reject(new HubError('PROXY_FAILED', message, { cause }));
    };
    const request = send(proxy.origin, options);
    request.on('error', (error: NodeJS.ErrnoException) => fail(error.code ?? error.message, error));
    request.once('timeout', () => request.destroy(new Error(`no response within ${timeoutMs / 1000} s`)));
    request.once('connect', ({ statusCode = 0 }, socket) => {
      // Node has removed its own listener, so a reset before the caller uses the socket would end the process.
      socket.on('error', () => undefined);
      if (statusCode >= 200 && statusCode < 300) {
        resolve(socket.setTimeout(0));
        return;
      }
      socket.destroy();
      fail(`HTTP ${statusCode} ${STATUS_CODES[statusCode] ?? ''}`.trimEnd());
    });
    request.end();
  });
}

/** Makes this process connect to loopback addresses directly, because a remote proxy cannot reach them. */
export function bypassProxyForLoopback(): void {
  process.env['no_proxy'] = `${readVariable('no_proxy')},127.0.0.0/8`;
}

function findProxy(target: NodeEndpoint): URL | undefined {
  const value = readVariable('https_proxy');
  if (value === '' || isExcluded(target)) return undefined;
  const url = parseUnambiguousUrl(value.includes('://') ? value : `http://${value}`);
  if (url?.protocol === 'http:' || url?.protocol === 'https:') return url;
  throw new HubError(
    'PROXY_FAILED',
    'HTTPS_PROXY must be an http:// or https:// URL with percent-encoded credentials',
  );
}

/**
 * Returns whether `NO_PROXY` matches the target. Also handles two forms that curl supports but the proxy
 * library does not: networks, and domains without a leading dot.
 */
function isExcluded(target: NodeEndpoint): boolean {
  if (getProxyForUrl(`https://${formatEndpoint(target)}`) === '') return true;
  const host = target.host.toLowerCase();
  const entries =
    readVariable('no_proxy')
      .toLowerCase()
      .match(/[^\s,]+/g) ?? [];
  return entries.some((entry) => (isIP(host) ? isInNetwork(host, entry) : host.endsWith(`.${entry}`)));
}

function readVariable(name: string): string {
  return (process.env[name] || process.env[name.toUpperCase()] || '').trim();
}

function buildAuthorization({ username, password }: URL): Record<string, string> {
  if (username === '' && password === '') return {};
  const credentials = Buffer.from(`${unescape(username)}:${unescape(password)}`);
  return { 'proxy-authorization': `Basic ${credentials.toString('base64')}` };
}
