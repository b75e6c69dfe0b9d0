import type { Clock } from '../lib/clock.ts';
import type { ProxmoxConnection } from './http/connection.ts';
import { createHttpsTransport } from './http/https-transport.ts';
import { TransportError, withTimeout } from './http/transport.ts';

const timeoutMs = 10_000;

/**
 * Reads the Proxmox VE version from a script URL in the login page, because `GET /version` requires credentials.
 *
 * @returns A version such as `8.4`, or undefined if the page is unavailable or does not name a version.
 * @see `www/index.html.tpl` in pve-manager
 */
export async function readLoginPageVersion(
  connection: ProxmoxConnection,
  { clock, signal }: { clock: Clock; signal: AbortSignal },
): Promise<string | undefined> {
  const { transport, close } = createHttpsTransport({ connection, clock, connectMs: timeoutMs });
  try {
    const { body } = await withTimeout({ clock, signal, ms: timeoutMs }, (limited) =>
      transport({ method: 'GET', path: '/', headers: { accept: 'text/html' }, signal: limited }),
    );
    return /pvemanagerlib\.js\?ver=(\d+\.\d+)/.exec(body)?.[1];
  } catch (error) {
    if (error instanceof TransportError) return undefined;
    throw error;
  } finally {
    close();
  }
}
