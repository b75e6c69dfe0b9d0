import { createHmac } from 'node:crypto';
import { createServer, type IncomingHttpHeaders, type IncomingMessage, type ServerResponse } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { text } from 'node:stream/consumers';

export interface ReceivedRequest {
  readonly delivery: string;
  readonly event: string;
  readonly body: string;
  readonly path: string;
  readonly method: string;
  readonly headers: IncomingHttpHeaders;
}

/** A status code, a status code with a body and headers, or `hang` to never respond. */
export type ReceiverResponse =
  | number
  | 'hang'
  | ({ readonly status: number } & Partial<
      Record<'body' | 'location' | 'connection' | 'retry-after', string>
    >);

/** A loopback HTTP server that records webhook requests. */
export interface Receiver {
  readonly url: string;
  readonly requests: ReceivedRequest[];
  /** Chooses the response to a request. `before` is the number of earlier requests. Defaults to 204. */
  react: (request: ReceivedRequest, before: number) => ReceiverResponse | Promise<ReceiverResponse>;
  close(): Promise<void>;
}

/** Starts a receiver, by default on a free port. With a certificate and its key in PEM format, it uses HTTPS. */
export async function startReceiver(port = 0, tls?: { cert: string; key: string }): Promise<Receiver> {
  const requests: ReceivedRequest[] = [];
  const server = tls ? createTlsServer(tls) : createServer();
  server.on('request', (request, response) => void respond(request, response));
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('no port');
  const receiver: Receiver = {
    url: `${tls ? 'https' : 'http'}://127.0.0.1:${address.port}/hook`,
    requests,
    react: () => 204,
    close: async () => {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
  return receiver;

  async function respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const received = await readRequest(request);
    requests.push(received);
    const reaction = await receiver.react(received, requests.length - 1);
    if (reaction === 'hang') return;
    const { status, body, ...headers } = typeof reaction === 'number' ? { status: reaction } : reaction;
    response.writeHead(status, headers).end(body);
  }
}

async function readRequest(request: IncomingMessage): Promise<ReceivedRequest> {
  const { headers, url: path = '', method = '' } = request;
  return {
    delivery: String(headers['webhook-id']),
    event: String(headers['x-template-hub-event']),
    body: await text(request),
    path,
    method,
    headers,
  };
}

/** Verifies a signature as the documentation describes, independently of the sender's code. */
export function isSigned(
  { headers, body }: Pick<ReceivedRequest, 'headers' | 'body'>,
  secret: string,
): boolean {
  const content = [headers['webhook-id'], headers['webhook-timestamp'], body].map(String).join('.');
  return (
    headers['webhook-signature'] === `v1,${createHmac('sha256', secret).update(content).digest('base64')}`
  );
}
