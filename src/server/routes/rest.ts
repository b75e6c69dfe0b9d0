import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import type { GraphqlContext } from '../../graphql/context.ts';
import type { Executor } from '../../graphql/execution/executor.ts';
import { createRestRoutes, type RestRoute } from '../../rest/routes.ts';
import type { Clock } from '../../lib/clock.ts';
import { keyOfRequest, type AnswerCache, type CacheableReply } from '../answers/answer-cache.ts';
import { jsonType, replyJsonText, replyText } from '../answers/reply.ts';
import { sendReply } from '../answers/send-reply.ts';
import { streamBody } from '../answers/stream-body.ts';
import { splitUrl } from '../split-url.ts';
import { watchClient } from '../watch-client.ts';
import { readRoute } from './read-route.ts';

/** What the REST routes are made of. */
export interface RestOptions {
  readonly executor: Executor;
  readonly cache: AnswerCache;
  readonly clock: Clock;
  createContext(request: FastifyRequest, signal: AbortSignal): GraphqlContext;
}

/** An answer that is sent in pieces, and not kept. */
interface LargeAnswer {
  readonly pieces: AsyncIterable<string>;
}

/** The routes below /api. Answers without a fault are kept until something is written. */
export async function restRoutes(app: FastifyInstance, options: RestOptions): Promise<void> {
  const { list, nodes, stats, byName, channel } = createRestRoutes(options.executor);
  const serve = (url: string, route: RestRoute) =>
    readRoute(app, url, async (request, reply) => {
      const given = await options.cache.answer<LargeAnswer>(keyOfRequest(request), () =>
        ask(route, { request, reply, options }),
      );
      if (!('pieces' in given)) return sendReply(reply, given);
      const body = endWithNewline(given.pieces);
      await streamBody(reply, { headers: { 'content-type': jsonType }, body }, options.clock);
      return reply;
    });
  serve('/api/templates', list);
  serve('/api/templates/nodes', nodes);
  serve('/api/templates/stats', stats);
  serve('/api/templates/by-name/:name', byName);
  serve('/api/families/:family/channels/:channel', channel);
}

async function ask(
  route: RestRoute,
  { request, reply, options }: { request: FastifyRequest; reply: FastifyReply; options: RestOptions },
): Promise<CacheableReply | LargeAnswer> {
  const signal = watchClient(reply);
  const context = options.createContext(request, signal);
  const { accept } = request.headers;
  const answer = await route.answer({ ...splitUrl(request.url), accept, context, signal });
  const { status, json, headers, text } = answer;
  if (typeof json !== 'string') return { pieces: json };
  const given = text === undefined ? replyJsonText(status, json, headers) : replyText(status, text, headers);
  return { ...given, keep: status === 200 && !context.answer.isOwn, models: route.models };
}

/** As the predecessor's answers did. */
async function* endWithNewline(pieces: AsyncIterable<string>): AsyncGenerator<string> {
  yield* pieces;
  yield '\n';
}
