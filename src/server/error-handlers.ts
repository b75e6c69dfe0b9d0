import { STATUS_CODES } from 'node:http';
import type { Socket } from 'node:net';
import type { ConnectionError, FastifyError, FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { requestTooLargeMessage } from '../graphql/execution/input-limits.ts';
import type { Logger } from '../telemetry/logger.ts';
import { replyError, sendReply } from './response/reply.ts';

export const notFoundReply = replyError(404, 'No route matches this path.');

/**
 * Installs the handler that formats non-GraphQL errors as `{"error": "…"}`. Details of unexpected errors go only
 * to the log. Errors after a client disconnects are ignored.
 */
export function installErrorHandlers(app: FastifyInstance, logger: Logger): void {
  app.setErrorHandler((error: FastifyError, request, reply) => {
    const { statusCode = 500 } = error;
    if (statusCode < 500) {
      handleFrameworkError(error, request, reply);
      return;
    }
    if (reply.raw.destroyed) return;
    const { id: requestId, method, url } = request;
    logger.error({ requestId, err: error, method, path: url.split('?')[0] }, 'Request failed');
    const message = `Internal server error. Search the server log for request ID ${requestId}.`;
    sendReply(reply, replyError(500, message));
  });
}

/** Responds to a request that Fastify rejected before the route handler ran. */
export function handleFrameworkError(
  error: FastifyError,
  request: FastifyRequest,
  reply: FastifyReply,
): void {
  const status = error.statusCode ?? 400;
  if (status === 413) {
    // Fastify would close the connection, and a client that is still sending would never see the reason. The rest of
    // the body is discarded instead, for no longer than the request timeout.
    reply.removeHeader('connection');
    request.raw.resume();
  }
  const response = replyError(status, describeFrameworkError(error));
  const page =
    error.code === 'FST_ERR_BAD_URL' ? { message: 'Check that it was copied whole.' } : response.page;
  sendReply(reply, { ...response, page });
}

/**
 * Maps a Fastify error to a message. A malformed URL is reported as an invalid name, because names are the
 * only path parameters.
 */
function describeFrameworkError({ code, message }: FastifyError): string {
  if (code === 'FST_ERR_CTP_BODY_TOO_LARGE') return requestTooLargeMessage;
  if (code === 'FST_ERR_BAD_URL') return 'name must be percent-encoded UTF-8';
  if (code === 'FST_ERR_MAX_PARAM_LENGTH') return 'The request path is too long.';
  return message;
}

/** The HTTP status and message to send for each error code of Node's HTTP server. */
const clientErrorResponses: Readonly<Record<string, readonly [status: number, message: string]>> = {
  HPE_HEADER_OVERFLOW: [431, 'The URL and headers are too long. Send long queries with POST.'],
  ERR_HTTP_REQUEST_TIMEOUT: [408, 'Timed out while receiving the request.'],
};

/**
 * Responds to a request that Node could not read. Sends `Connection: close` so that the client does not reuse
 * the socket.
 */
export function handleClientError(error: ConnectionError, socket: Socket): void {
  if (error.code === 'ECONNRESET' || !socket.writable) {
    socket.destroy();
    return;
  }
  const [status, message] = clientErrorResponses[error.code] ?? [400, 'Malformed HTTP request.'];
  const body = `${JSON.stringify({ error: message })}\n`;
  const head = [
    `HTTP/1.1 ${status} ${STATUS_CODES[status]}`,
    'connection: close',
    'content-type: application/json; charset=utf-8',
    `content-length: ${Buffer.byteLength(body)}`,
  ];
  socket.end(`${head.join('\r\n')}\r\n\r\n${body}`, () => socket.destroy());
}
