import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import type { ServerSettings } from './options.ts';
import { livePath } from './paths.ts';
import { replyError, replyJson, type Reply } from './response/reply.ts';
import { serializeReply, writeSerializedReply } from './response/writer.ts';
import { getListeningPort } from './server.ts';

/** Answers in place of a server whose database does not answer yet. */
export interface StartupServer {
  readonly port: number;
  /** Gives the port free. */
  close(): Promise<void>;
}

/** Seconds until a client should ask again. */
const retryAfterSeconds = '5';

/** Starts it where the server is to listen: the process lives, and is not ready. Nobody is asked for a token. */
export async function openStartupServer(
  settings: Pick<ServerSettings, 'host' | 'port' | 'certificate'>,
): Promise<StartupServer> {
  const { host, port, certificate } = settings;
  const answer = ({ url }: IncomingMessage, response: ServerResponse) =>
    writeSerializedReply(response, serializeReply(startupReply(url)));
  const server = certificate
    ? createSecureServer({ cert: certificate.cert, key: certificate.key.reveal() }, answer)
    : createServer(answer);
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
  const reason = 'the database does not answer yet';
  const later = { ...headers, 'retry-after': retryAfterSeconds };
  if (url === '/readyz') return replyJson(503, { status: 'unavailable', reason }, later);
  return replyError(503, `${reason}: ask again later`, later);
}
