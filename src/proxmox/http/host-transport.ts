import got, { RequestError } from 'got';
import { describeError } from '../../lib/hub-error.ts';
import { formatEndpoint } from '../../lib/endpoint.ts';
import { answerLimits, refuseSize } from './answer-limits.ts';
import { decodeBody } from './decode-body.ts';
import { TransportError, type Transport, type TransportRequest } from './transport.ts';
import { TrustedAgent, type TrustedAgentOptions } from './trusted-agent.ts';

export interface HttpsTransport {
  transport: Transport;
  /** Closes idle connections. */
  close: () => void;
}

/** Carries requests to one host by got over HTTPS, with kept connections and the trust that is given. */
export function createHostTransport(options: TrustedAgentOptions): HttpsTransport {
  const agent = new TrustedAgent(options);
  const origin = `https://${formatEndpoint(options)}`;
  const client = got.extend({
    agent: { https: agent },
    headers: { 'user-agent': 'template-hub', accept: 'application/json', 'accept-encoding': 'gzip' },
    // Repeats, redirects and the meaning of a status are the client's business.
    retry: { limit: 0 },
    throwHttpErrors: false,
    followRedirect: false,
    // Both sizes of a body are limited, so it is decompressed here.
    decompress: false,
    responseType: 'buffer',
  });

  async function transport({ method, path, headers, body, signal }: TransportRequest) {
    const excess = new AbortController();
    const either = signal ? AbortSignal.any([signal, excess.signal]) : excess.signal;
    try {
      const exchange = client(`${origin}${path}`, { method, headers: { ...headers }, body, signal: either });
      void exchange.on('downloadProgress', ({ transferred }) => {
        if (transferred > answerLimits.bytes) excess.abort();
      });
      const answer = await exchange;
      const text = await decodeBody(answer.body, answer.headers['content-encoding']);
      return {
        status: answer.statusCode,
        reason: answer.statusMessage ?? '',
        body: text,
        address: answer.ip,
      };
    } catch (error) {
      signal?.throwIfAborted();
      throw excess.signal.aborted ? refuseSize() : toTransportError(error);
    }
  }

  return { transport, close: () => agent.destroy() };
}

/** Keeps only words: got's errors hold the whole request, credentials included. */
function toTransportError(error: unknown): TransportError {
  if (error instanceof TransportError) return error;
  if (!(error instanceof RequestError)) {
    return new TransportError({ phase: 'exchange', code: 'BROKEN', message: describeError(error) });
  }
  if (error.cause instanceof TransportError) return error.cause;
  const code = error.code === 'ERR_BODY_PARSE_FAILURE' ? 'ECONNRESET' : error.code;
  return new TransportError({ phase: 'exchange', code, message: error.message });
}
