import { request as sendHttp, type Agent, type IncomingMessage } from 'node:http';
import type { FuzzRequest } from './generate/fuzz-request.ts';

export interface FuzzResponse {
  readonly status: number;
  readonly body: string;
}

export interface SendOptions {
  readonly url: string;
  readonly agent: Agent;
  readonly timeoutMs: number;
}

/** Subscriptions never end, so read them only long enough to see that they started. */
const streamTimeoutMs = 50;

/**
 * Sends a request and reads the response.
 *
 * @throws {Error} If the connection fails or the request times out.
 */
export function sendRequest(
  { method, path, headers, body }: FuzzRequest,
  { url, agent, timeoutMs }: SendOptions,
): Promise<FuzzResponse> {
  const { hostname, port } = new URL(url);
  return new Promise((resolve, reject) => {
    const length = body ? { 'content-length': String(body.length) } : {};
    const sent = sendHttp({ hostname, port, agent, method, path, headers: { ...headers, ...length } });
    const tooLong = setTimeout(() => sent.destroy(new Error('The request timed out')), timeoutMs);
    sent.once('error', (error) => {
      clearTimeout(tooLong);
      reject(error);
    });
    sent.once('response', (response) => {
      const content = readResponse(response).finally(() => clearTimeout(tooLong));
      resolve(content.then((text) => ({ status: response.statusCode ?? 0, body: text })));
    });
    sent.end(body);
  });
}

async function readResponse(response: IncomingMessage): Promise<string> {
  const isStream = response.headers['content-type']?.startsWith('text/event-stream') ?? false;
  const enough = isStream ? setTimeout(() => response.destroy(), streamTimeoutMs) : undefined;
  const chunks: Buffer[] = [];
  try {
    for await (const chunk of response) if (Buffer.isBuffer(chunk)) chunks.push(chunk);
  } catch (error) {
    if (!isStream) throw error;
  }
  clearTimeout(enough);
  return Buffer.concat(chunks).toString('utf8');
}
