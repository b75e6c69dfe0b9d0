import { createHmac } from 'node:crypto';
import { createServer, type IncomingHttpHeaders, type IncomingMessage, type ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';

/** What a receiver was sent. */
export interface ReceivedRequest {
  readonly delivery: string;
  readonly event: string;
  readonly body: string;
  readonly path: string;
  readonly method: string;
  readonly headers: IncomingHttpHeaders;
}

/** What a receiver does with a request; `hang` never answers. */
export type ReceiverResponse = number | 'hang' | { readonly status: number; readonly location: string };

/** Somebody's HTTP server on loopback. */
export interface Receiver {
  readonly url: string;
  readonly requests: ReceivedRequest[];
  /** Asked for each request, with how many came before; 204 unless told. */
  react: (request: ReceivedRequest, before: number) => ReceiverResponse | Promise<ReceiverResponse>;
  close(): Promise<void>;
}

/** Starts a receiver, at a certain port where one was there before. */
export async function startReceiver(port = 0): Promise<Receiver> {
  const requests: ReceivedRequest[] = [];
  const server = createServer((request, response) => void answer(request, response));
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('no port');
  const receiver: Receiver = {
    url: `http://127.0.0.1:${address.port}/hook`,
    requests,
    react: () => 204,
    close: async () => {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
  return receiver;

  async function answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const received = await readRequest(request);
    requests.push(received);
    const reaction = await receiver.react(received, requests.length - 1);
    if (reaction === 'hang') return;
    const { status, ...more } = typeof reaction === 'number' ? { status: reaction } : reaction;
    response.writeHead(status, more).end('an answer that nobody reads');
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

/** Checks a signature as a receiver does; written apart from the sender, by the documentation alone. */
export function isSigned(
  { headers, body }: Pick<ReceivedRequest, 'headers' | 'body'>,
  secret: string,
): boolean {
  const content = [headers['webhook-id'], headers['webhook-timestamp'], body].map(String).join('.');
  return (
    headers['webhook-signature'] === `v1,${createHmac('sha256', secret).update(content).digest('base64')}`
  );
}
