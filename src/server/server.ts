import type { Server } from 'node:http';
import { Server as SecureServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import type { FastifyInstance } from 'fastify';
import type { ServerTlsConfig } from '../config/config.ts';
import { isLoopback } from '../config/environment.ts';
import { firstTokenCaution } from '../domain/first-token.ts';
import type { Clock } from '../lib/clock.ts';
import { formatEndpoint } from '../lib/endpoint.ts';
import { HubError } from '../lib/hub-error.ts';
import type { HubServerOptions } from './options.ts';

/** The HTTP server: GraphQL, the REST routes, health and metrics. */
export interface HubServer {
  /**
   * Starts listening. @throws {AuthNotConfiguredError} if the host is not loopback and authentication is not
   * configured.
   */
  listen(): Promise<{ readonly url: string; readonly host: string; readonly port: number }>;
  /** The base URL. Empty until `listen` resolves. */
  readonly url: string;
  /** Replaces the TLS certificate. Does nothing on a plain HTTP server. */
  useCertificate(certificate: ServerTlsConfig): void;
  /** Ends streams, waits up to 5 seconds for active requests, and closes the server. */
  close(): Promise<void>;
}

class AuthNotConfiguredError extends HubError {
  constructor(host: string) {
    super(
      'AUTH_NOT_CONFIGURED',
      `HOST=${host} is reachable from the network, but authentication is not configured. Run "template-hub token create <name> --role admin", set API_TOKEN (openssl rand -hex 32), or set HOST=127.0.0.1. ${firstTokenCaution}`,
    );
  }
}

const shutdownTimeoutMs = 5000;

/** Creates the HTTP server. Fastify and the routes are loaded by `listen`, because commands never need them. */
export function createHubServer(options: HubServerOptions): HubServer {
  const closing = new AbortController();
  let http: FastifyInstance | undefined;
  let renewed: ServerTlsConfig | undefined;
  let url = '';
  return {
    get url() {
      return url;
    },
    listen: async () => {
      const { createHttpApp } = await import('./app.ts');
      closing.signal.throwIfAborted();
      const app = (http ??= createHttpApp(options, closing.signal));
      if (renewed) replaceCertificate(app, renewed);
      const { host, port: requestedPort } = options.settings;
      if (!isLoopback(host) && (await isAuthUnconfigured(options.settings, options.store)))
        throw new AuthNotConfiguredError(host);
      await app.listen({ host, port: requestedPort });
      const port = getListeningPort(app.server.address());
      url = `${options.settings.certificate ? 'https' : 'http'}://${formatEndpoint({ host, port })}`;
      return { url, host, port };
    },
    useCertificate: (certificate) => {
      renewed = certificate;
      if (http) replaceCertificate(http, certificate);
    },
    close: async () => {
      closing.abort();
      if (http) await closeGracefully(http, options.clock);
    },
  };
}

/** Replaces the TLS certificate without closing open connections. */
function replaceCertificate({ server }: FastifyInstance, { cert, key }: ServerTlsConfig): void {
  const listening: Server | SecureServer = server;
  if (listening instanceof SecureServer) listening.setSecureContext({ cert, key: key.reveal() });
}

/** Returns true if neither `API_TOKEN` nor OIDC is configured and no token has ever been created. */
export async function isAuthUnconfigured(
  { apiToken, oidc }: { readonly apiToken?: unknown; readonly oidc?: unknown },
  { prisma }: Pick<HubServerOptions['store'], 'prisma'>,
): Promise<boolean> {
  return apiToken === undefined && oidc === undefined && (await prisma.apiToken.count()) === 0;
}

export function getListeningPort(address: AddressInfo | string | null): number {
  if (address === null || typeof address === 'string')
    throw new TypeError('The server is not listening on a TCP port');
  return address.port;
}

async function closeGracefully(app: FastifyInstance, clock: Clock): Promise<void> {
  const done = new AbortController();
  // Sleeping rejects only once the server has closed in time.
  clock.sleep(shutdownTimeoutMs, done.signal).then(
    () => app.server.closeAllConnections(),
    () => undefined,
  );
  await app.close();
  done.abort();
}
