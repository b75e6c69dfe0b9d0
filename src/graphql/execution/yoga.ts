import {
  execute,
  type DocumentNode,
  type ExecutionArgs,
  type ExecutionResult,
  type GraphQLSchema,
} from 'graphql';
import { createYoga, type Plugin, type YogaServerInstance, type YogaServerOptions } from 'graphql-yoga';
import { useRecording } from '../cache/recording.ts';
import type { GraphqlContext } from '../context.ts';
import { createDocumentCache, useDocumentRules } from './documents.ts';
import { useVariableLimits } from './input-limits.ts';
import { useCostLimit } from './limits.ts';
import { useSharedEvents } from './subscriptions.ts';

/** What the caller of `yoga.fetch` passes along with an HTTP request. */
export interface ServerContext {
  readonly hub: GraphqlContext;
}

export type Yoga = YogaServerInstance<ServerContext, GraphqlContext>;
export type YogaPlugin = Plugin<GraphqlContext>;

export interface YogaOptions {
  readonly schema: GraphQLSchema;
  /** Whether introspection is allowed. If false, error messages also omit type and field names. */
  readonly introspection: boolean;
  /** Additional plugins, which run before the cost limit is checked. */
  readonly plugins?: readonly YogaPlugin[];
  /** Yoga's error masking. By default, errors are not masked. */
  readonly maskedErrors?: YogaServerOptions<ServerContext, GraphqlContext>['maskedErrors'];
}

/** Creates the Yoga instance that executes every document, whether it comes from /graphql, REST or the CLI. */
export function createGraphqlYoga(options: YogaOptions): Yoga {
  const { schema, introspection, plugins = [], maskedErrors = false } = options;
  return createYoga<ServerContext, GraphqlContext>({
    schema,
    context: ({ hub }) => hub,
    plugins: [
      useDocumentRules(schema, { introspection }),
      useGraphqlJs(),
      useSharedEvents(),
      ...plugins,
      useVariableLimits(),
      useCostLimit(schema, { names: introspection }),
      useRecording(schema),
    ],
    parserAndValidationCache: {
      documentCache: createDocumentCache<DocumentNode>(),
      errorCache: createDocumentCache<Error>(),
    },
    maskedErrors,
    // Yoga's health check cannot be disabled and matches the end of the query string too. No URL contains a space.
    healthCheckEndpoint: '/not used',
    // Fastify has already limited and buffered the body. Yoga's limit would stream it a second time.
    maxRequestBodySize: false,
    // The server has its own request IDs, which also appear in errors and in the log.
    requestId: false,
    batching: false,
    multipart: false,
    cors: false,
    graphiql: false,
    landingPage: false,
    logging: false,
  });
}

/** Executes with graphql-js rather than Yoga's fork of it, whose error messages `redactErrorMessage` does not know. */
function useGraphqlJs(): YogaPlugin {
  return { onExecute: ({ setExecuteFn }) => setExecuteFn(executeIntoPlainObjects) };
}

/**
 * By default, the objects of a result have no prototype, which makes them five times slower to serialize. Only the
 * alias `__proto__` needs that, because a plain object would take it for its prototype.
 */
function executeIntoPlainObjects(args: ExecutionArgs): ReturnType<typeof execute> {
  const mayNamePrototype = args.document.loc?.source.body.includes('__proto__') ?? true;
  return execute(mayNamePrototype ? args : { ...args, createResultMap: () => ({}) });
}

export interface DocumentRequest {
  readonly source: string;
  readonly variables: Readonly<Record<string, unknown>>;
  readonly context: GraphqlContext;
}

/**
 * Executes a query or mutation without HTTP.
 * @throws {GraphQLError} If the document has a syntax error.
 */
export async function executeDocument(
  yoga: Yoga,
  { source, variables, context }: DocumentRequest,
): Promise<ExecutionResult> {
  const enveloped = yoga.getEnveloped(context);
  const { schema } = enveloped;
  const document = enveloped.parse(source);
  const errors = enveloped.validate(schema, document);
  if (errors.length > 0) return { errors };
  return enveloped.execute({ schema, document, variableValues: variables, contextValue: context });
}
