import type { AddressInfo } from 'node:net';
import type { ServerTlsConfig } from '../config/config.ts';
import { isLoopback } from '../config/environment.ts';
import type { Clock } from '../lib/clock.ts';
import { formatEndpoint } from '../lib/endpoint.ts';
import { HubError } from '../lib/hub-error.ts';
import { createHttpApp, replaceCertificate, type HttpApp } from './app.ts';
import type { HubServerOptions } from './options.ts';

/** The HTTP server: GraphQL, the REST routes, health and metrics. */
export interface HubServer {
  /** Starts to listen. @throws OpenServerError without any token, where other machines reach it */
  listen(): Promise<{ readonly url: string; readonly host: string; readonly port: number }>;
  /** Where it listens; empty before. */
  readonly url: string;
  /** Shows another certificate from now on. Nothing happens where the server speaks HTTP. */
  useCertificate(certificate: ServerTlsConfig): void;
  /** Answers nothing more from memory that it was asked before: what is configured has changed, and some answers tell it. */
  clearResponseCache(): void;
  /** Ends streams, waits for requests under way, and closes. */
  close(): Promise<void>;
}

/** A server that would let everybody in from other machines. */
class AuthNotConfiguredError extends HubError {
  constructor(host: string) {
    super(
      'SERVER_OPEN',
      `HOST=${host} is reachable from other machines, and there is no token yet: make one with hub token create <name> --role admin, or set API_TOKEN (openssl rand -hex 32), or HOST to 127.0.0.1`,
    );
  }
}

/** Requests under way get this long to end when the server closes, milliseconds. */
const shutdownTimeoutMs = 5000;

/** Makes the server; nothing listens yet. */
export function createHubServer(options: HubServerOptions): HubServer {
  const closing = new AbortController();
  const { app, cache } = createHttpApp(options, closing.signal);
  let url = '';
  return {
    get url() {
      return url;
    },
    listen: async () => {
      const { host, port: wanted } = options.settings;
      if (!isLoopback(host) && (await isAuthUnconfigured(options.settings, options.store)))
        throw new AuthNotConfiguredError(host);
      await app.listen({ host, port: wanted });
      const port = getListeningPort(app.server.address());
      url = `${options.settings.certificate ? 'https' : 'http'}://${formatEndpoint({ host, port })}`;
      return { url, host, port };
    },
    useCertificate: (certificate) => replaceCertificate(app, certificate),
    clearResponseCache: () => cache.clear(),
    close: async () => {
      closing.abort();
      await closeGracefully(app, options.clock);
    },
  };
}

/** Whether nobody is asked who they are: no token was ever made, and there is no single sign-on. */
export async function isAuthUnconfigured(
  { apiToken, signOn }: { readonly apiToken?: unknown; readonly signOn?: unknown },
  { prisma }: Pick<HubServerOptions['store'], 'prisma'>,
): Promise<boolean> {
  return apiToken === undefined && signOn === undefined && (await prisma.apiToken.count()) === 0;
}

/** The port of a server that listens on one. */
export function getListeningPort(address: AddressInfo | string | null): number {
  if (address === null || typeof address === 'string') throw new TypeError('the server listens on no port');
  return address.port;
}

async function closeGracefully(app: HttpApp['app'], clock: Clock): Promise<void> {
  const done = new AbortController();
  const tooLong = clock.sleep(shutdownTimeoutMs, done.signal).then(
    () => app.server.closeAllConnections(),
    (error: unknown) => {
      if (!done.signal.aborted) throw error;
    },
  );
  const closed = app.close();
  await Promise.race([closed, tooLong]);
  await closed;
  done.abort();
}
