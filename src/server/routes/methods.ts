import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { replyError, sendReply, type Reply } from '../response/reply.ts';

const writeMethods = ['POST', 'PUT', 'PATCH', 'DELETE'];
const readMethods = 'GET, HEAD, OPTIONS';

/** Registers a route for GET, HEAD and OPTIONS. Write methods get status 405. */
export function addReadOnlyRoute(
  app: FastifyInstance,
  url: string,
  handler: (request: FastifyRequest, reply: FastifyReply) => Reply | Promise<Reply>,
): void {
  app.get(url, async (request, reply) => sendReply(reply, await handler(request, reply)));
  rejectOtherMethods(app, { url, methods: writeMethods, allowed: readMethods });
}

/** Registers an OPTIONS handler for the URL and an HTTP 405 response for each of `methods`. */
export function rejectOtherMethods(
  app: FastifyInstance,
  { url, methods, allowed }: { url: string; methods: string[]; allowed: string },
): void {
  app.options(url, (_request, reply) =>
    sendReply(reply, { status: 204, headers: { allow: allowed }, body: '' }),
  );
  const reject = (request: FastifyRequest, reply: FastifyReply) => {
    sendReply(
      reply,
      replyError(405, `Method ${request.method} is not allowed on this route.`, { allow: allowed }),
    );
  };
  app.route({ method: methods, url, onRequest: reject, handler: reject });
}
