import { STATUS_CODES } from 'node:http';
import type { Socket } from 'node:net';
import type { ConnectionError, FastifyError, FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import type { Logger } from '../telemetry/logger.ts';
import { replyError } from './response/reply.ts';
import { sendReply } from './response/writer.ts';

/**
 * One place for what goes wrong outside GraphQL: `{"error": "…"}`. What is thrown is a fault of the server, told in full
 * in the log only, unless the client has gone: then nobody waits for an answer and nothing is wrong.
 */
export function installErrorHandlers(app: FastifyInstance, logger: Logger): void {
  app.setNotFoundHandler((_request, reply) =>
    sendReply(reply, replyError(404, 'there is nothing at this path')),
  );
  app.setErrorHandler((error: FastifyError, request, reply) => {
    if (isRequestError(error)) handleFrameworkError(error, request, reply);
    else if (!reply.raw.destroyed) handleInternalError(error, { request, reply, logger });
  });
}

function handleInternalError(
  error: unknown,
  { request, reply, logger }: { request: FastifyRequest; reply: FastifyReply; logger: Logger },
): void {
  const { id: requestId, method, url } = request;
  logger.error({ requestId, err: error, method, path: url.split('?')[0] }, 'Request failed');
  const message = `this is a fault of the server; its log tells more under the request id ${requestId}`;
  sendReply(reply, replyError(500, message));
}

/** What Fastify itself refuses before a route is asked. */
export function handleFrameworkError(
  error: FastifyError,
  _request: FastifyRequest,
  reply: FastifyReply,
): void {
  const status = error.statusCode ?? 400;
  const headers: Record<string, string> = status === 413 ? { connection: 'close' } : {};
  sendReply(reply, replyError(status, describeFrameworkError(error), headers));
}

function isRequestError({ statusCode = 500 }: FastifyError): boolean {
  return statusCode < 500;
}

/** Names of templates are all that a path can hold that is decoded. */
function describeFrameworkError({ code, message }: FastifyError): string {
  if (code === 'FST_ERR_CTP_BODY_TOO_LARGE') return 'the body is too large';
  if (code === 'FST_ERR_BAD_URL') return 'name must be percent-encoded UTF-8';
  if (code === 'FST_ERR_MAX_PARAM_LENGTH') return 'the path is too long';
  return message;
}

/** What Node could not read as a request, in words. */
const clientErrorResponses: Readonly<Record<string, readonly [status: number, message: string]>> = {
  HPE_HEADER_OVERFLOW: [431, 'the address and headers are too long: send a long query by POST'],
  ERR_HTTP_REQUEST_TIMEOUT: [408, 'the request took too long to arrive'],
};

/** Refuses what never became a request, and says that the connection ends: clients would send their next request on it. */
export function handleClientError(error: ConnectionError, socket: Socket): void {
  if (error.code === 'ECONNRESET' || !socket.writable) {
    socket.destroy();
    return;
  }
  const [status, message] = clientErrorResponses[error.code] ?? [400, 'this is not HTTP'];
  const body = `${JSON.stringify({ error: message })}\n`;
  const head = [
    `HTTP/1.1 ${status} ${STATUS_CODES[status]}`,
    'connection: close',
    'content-type: application/json; charset=utf-8',
    `content-length: ${Buffer.byteLength(body)}`,
  ];
  socket.end(`${head.join('\r\n')}\r\n\r\n${body}`, () => socket.destroy());
}
