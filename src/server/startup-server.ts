import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import type { ServerSettings } from './options.ts';
import { livePath } from './paths.ts';
import { replyError, replyJson, securityHeaders, type Reply } from './response/reply.ts';
import { getListeningPort } from './server.ts';

/** A temporary server that handles requests until the database is available. */
export interface StartupServer {
  readonly port: number;
  close(): Promise<void>;
}

const retryAfterSeconds = '5';

/** Starts an unauthenticated server that responds to /livez with 200 and to everything else with 503. */
export async function openStartupServer(
  settings: Pick<ServerSettings, 'host' | 'port' | 'certificate'>,
): Promise<StartupServer> {
  const { host, port, certificate } = settings;
  const handler = ({ url }: IncomingMessage, response: ServerResponse) => {
    const { status, headers, body } = startupReply(url);
    response.writeHead(status, { ...securityHeaders, ...headers }).end(body);
  };
  const server = certificate
    ? createSecureServer({ cert: certificate.cert, key: certificate.key.reveal() }, handler)
    : createServer(handler);
  server.listen({ host, port });
  await once(server, 'listening');
  return {
    port: getListeningPort(server.address()),
    close: async () => {
      const closed = once(server, 'close');
      server.close();
      server.closeAllConnections();
      await closed;
    },
  };
}

function startupReply(url: string | undefined): Reply {
  const headers = { 'cache-control': 'no-store', connection: 'close' };
  if (url === livePath) return replyJson(200, { status: 'ok' }, headers);
  const reason = 'The database is not available yet.';
  const retryHeaders = { ...headers, 'retry-after': retryAfterSeconds };
  if (url === '/readyz') return replyJson(503, { status: 'unavailable', reason }, retryHeaders);
  return replyError(503, `${reason} Try again later.`, retryHeaders);
}
