import type { IncomingMessage } from 'node:http';
import { request, type RequestOptions } from 'node:https';
import { responseLimits, responseTooLargeError } from './response.ts';
import { TransportError } from './transport.ts';

/** A response whose body has been read, but not decompressed. */
export interface RawResponse {
  readonly message: IncomingMessage;
  readonly body: Buffer;
  /** The server's IP address. */
  readonly address: string | undefined;
}

/**
 * Sends one HTTPS request and reads its response, whatever the status. A scan sends a request for each template, and
 * `got` would spend several times as long on each, for features that the Proxmox client must turn off.
 *
 * @throws {TransportError} If the body is too large or incomplete. Errors of the socket are passed on.
 */
export function exchange(
  url: string,
  options: RequestOptions,
  body: string | Uint8Array | undefined,
): Promise<RawResponse> {
  return new Promise((resolve, reject) => {
    const outgoing = request(url, options, (message) => void readResponse(message).then(resolve, reject));
    outgoing.on('error', reject).end(body);
  });
}

function readResponse(message: IncomingMessage): Promise<RawResponse> {
  const address = message.socket.remoteAddress;
  const chunks: Buffer[] = [];
  let received = 0;
  return new Promise((resolve, reject) => {
    message.on('data', (chunk: Buffer) => {
      chunks.push(chunk);
      received += chunk.length;
      if (received <= responseLimits.bytes) return;
      reject(responseTooLargeError());
      message.destroy();
    });
    message.on('end', () => resolve({ message, address, body: Buffer.concat(chunks) }));
    message.on('error', () => reject(incompleteResponseError(message, received)));
  });
}

function incompleteResponseError({ headers }: IncomingMessage, received: number): TransportError {
  const expected = headers['content-length'];
  const message =
    expected === undefined
      ? 'The server aborted pending request'
      : `Content-Length mismatch: expected ${expected} bytes, received ${received} bytes`;
  return new TransportError({ phase: 'exchange', code: 'ECONNRESET', message });
}
