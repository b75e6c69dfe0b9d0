import { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { hostname, networkInterfaces } from 'node:os';
import { formatEndpoint } from '../lib/endpoint.ts';
import type { Config } from './config.ts';

type Listener = Pick<Config, 'host' | 'port' | 'certificate'>;

/** Formats the server's URL. `chooseAddress` supplies the host if the server listens on every address. */
export function formatServerUrl(
  { host, port, certificate }: Listener,
  chooseAddress = findOwnAddress,
): string {
  const address = isWildcard(host) ? chooseAddress() : host;
  return `${certificate ? 'https' : 'http'}://${formatEndpoint({ host: address, port })}`;
}

/**
 * Returns the URL that notifications link to, ending with a slash, or undefined if none is known to work. A derived
 * URL must not become `publicUrl`, which would refuse browser sessions at the server's other names and addresses.
 */
export function findDashboardUrl(
  config: Listener & Pick<Config, 'dashboard' | 'publicUrl' | 'trustProxy' | 'isPackaged'>,
  chooseAddress = findOwnAddress,
): string | undefined {
  const { dashboard, publicUrl, trustProxy, isPackaged, certificate } = config;
  if (!dashboard) return undefined;
  if (publicUrl) return isWildcard(new URL(publicUrl).hostname) ? undefined : publicUrl;
  // Behind a proxy or in a container, users open another address and port than the server's own.
  if (trustProxy.length > 0 || (isWildcard(config.host) && !isPackaged)) return undefined;
  const host = isWildcard(config.host) ? chooseAddress() : config.host;
  const names = certificate && new X509Certificate(certificate.cert);
  if (names && !(isIP(host) ? names.checkIP(host) : names.checkHost(host))) return undefined;
  return `${formatServerUrl({ ...config, host })}/`;
}

function isWildcard(host: string): boolean {
  return /^\[?[0.:]+\]?$/.test(host);
}

function findOwnAddress(): string {
  const addresses = Object.values(networkInterfaces()).flat();
  return addresses.find((entry) => entry?.family === 'IPv4' && !entry.internal)?.address ?? hostname();
}
