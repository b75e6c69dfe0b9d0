import { GraphQLError } from 'graphql';
import { createYoga, type YogaServerInstance } from 'graphql-yoga';
import type { PersistedOperations } from '../../config/config.ts';
import type { Executor } from '../../graphql/execution/executor.ts';
import type { Logger } from '../../telemetry/logger.ts';
import type { RateLimiter } from '../limits.ts';
import { useExecutor, type YogaContext } from './executor-plugin.ts';
import { createPersistedOperationPlugins } from './persisted-operations.ts';
import { useJsonOnly, useWellFormedParams } from './request-validation.ts';

export interface HubYogaOptions {
  readonly executor: Executor;
  readonly persistedOperations: PersistedOperations | undefined;
  readonly logger: Pick<Logger, 'error'>;
  readonly mutations: RateLimiter;
}

/** The Yoga instance behind /graphql. */
export type HubYoga = YogaServerInstance<YogaContext, object>;

/** Creates the GraphQL-over-HTTP handler. Yoga handles media types, status codes and server-sent events. */
export function createHubYoga({ executor, persistedOperations, logger, mutations }: HubYogaOptions): HubYoga {
  return createYoga<YogaContext, object>({
    schema: executor.schema,
    graphqlEndpoint: '/graphql',
    // Yoga's health check cannot be disabled and matches the end of the query string too. No URL contains a space.
    healthCheckEndpoint: '/not used',
    plugins: [
      useJsonOnly(),
      useWellFormedParams(),
      ...createPersistedOperationPlugins(persistedOperations),
      useExecutor(executor, mutations),
    ],
    extraParamNames: ['documentId'],
    maskedErrors: { maskError: (error) => maskUnexpectedError(error, logger) },
    parserAndValidationCache: false,
    // Fastify has already limited and buffered the body. Yoga's limit would stream it a second time.
    maxRequestBodySize: false,
    batching: false,
    multipart: false,
    cors: false,
    graphiql: false,
    landingPage: false,
    logging: false,
  });
}

/** Masks and logs errors other than `GraphQLError`. The executor has already masked execution errors. */
function maskUnexpectedError(error: unknown, logger: Pick<Logger, 'error'>): Error {
  if (error instanceof GraphQLError) return withCode(error);
  logger.error({ err: error }, 'GraphQL request failed');
  const extensions = { code: 'INTERNAL_SERVER_ERROR' };
  return new GraphQLError('Internal server error. See the server log for details.', { extensions });
}

function withCode(error: GraphQLError): GraphQLError {
  if (typeof error.extensions['code'] === 'string') return error;
  const extensions = { ...error.extensions, code: 'BAD_REQUEST' };
  return new GraphQLError(error.message, { nodes: error.nodes, path: error.path, extensions });
}
