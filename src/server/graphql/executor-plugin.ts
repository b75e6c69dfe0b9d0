import { GraphQLError, type DocumentNode, type ExecutionResult } from 'graphql';
import type { Plugin } from 'graphql-yoga';
import type { GraphqlContext } from '../../graphql/context.ts';
import { selectOperation, type PreparedOperation } from '../../graphql/execution/documents.ts';
import type { Executor } from '../../graphql/execution/executor.ts';
import { rateLimitKey, type RateLimiter } from '../limits.ts';

/** Per-request state shared between the GraphQL route and Yoga. */
export interface YogaContext {
  readonly hub: {
    readonly context: GraphqlContext;
    /** Signals server shutdown, so that subscriptions can complete normally. */
    readonly closing: AbortSignal;
    /** Controller used to end a subscription normally. Undefined for queries and mutations. */
    ended?: AbortController;
    /** Query cost, once it has been computed. */
    cost?: number;
  };
}

const clientDisconnectedResult: ExecutionResult = {
  errors: [new GraphQLError('The client disconnected.', { extensions: { code: 'CLIENT_GONE' } })],
};

interface ExecutionArguments {
  readonly document: DocumentNode;
  readonly operationName?: string | null;
  readonly variableValues?: Record<string, unknown> | null;
  readonly contextValue?: unknown;
}

/** An execution result with an optional `stringify` function that gives Yoga pre-serialized JSON. */
type SerializedResult = ExecutionResult & { readonly stringify?: () => string };

/**
 * Creates a Yoga plugin that delegates parsing, validation and execution to the shared executor, so that all
 * endpoints have the same limits, document cache and error masking. The plugin marks a query as cacheable if
 * it succeeds and does not depend on the time.
 */
export function useExecutor(executor: Executor, mutations: RateLimiter): Plugin<YogaContext> {
  const prepared = new WeakMap<DocumentNode, ReadonlyMap<string, PreparedOperation>>();
  const serialized = new WeakMap<ExecutionResult, string>();
  function pick({ document, operationName }: ExecutionArguments): PreparedOperation {
    return selectOperation(prepared.get(document) ?? new Map(), operationName ?? undefined);
  }
  return {
    onParse({ setParseFn }) {
      setParseFn((source: string | { body: string }) => {
        const text = typeof source === 'string' ? source : source.body;
        const parsed = executor.read(text);
        if ('errors' in parsed) throw new AggregateError(parsed.errors.map(withBadRequestStatus));
        prepared.set(parsed.document, parsed.operations);
        return parsed.document;
      });
    },
    onValidate({ setResult }) {
      // The executor already validated the document while parsing it.
      setResult([]);
    },
    onExecute({ args, setExecuteFn }) {
      const { context } = args.contextValue.hub;
      setExecuteFn(async (execution: ExecutionArguments): Promise<SerializedResult> => {
        const operation = pick(execution);
        const wait =
          operation.changes > 0 &&
          mutations.take(rateLimitKey(context.caller, context.clientAddress), operation.changes);
        if (typeof wait === 'number') return { errors: [rateLimitError(wait)] };
        const outcome = await executor
          .execute(operation, { variables: execution.variableValues ?? {}, context, signal: context.signal })
          .catch((error: unknown) => {
            // A client disconnect is not a server error.
            if (context.signal?.aborted) return { result: clientDisconnectedResult, cost: undefined };
            throw error;
          });
        args.contextValue.hub.cost = outcome.cost;
        return outcome.result;
      });
    },
    onSubscribe({ args, setSubscribeFn }) {
      const { context, closing } = args.contextValue.hub;
      const { signal } = context;
      // End the event source rather than the connection, so that the client receives `complete`.
      const ended = new AbortController();
      args.contextValue.hub.ended = ended;
      const ending = AbortSignal.any([...(signal ? [signal] : []), closing, ended.signal]);
      setSubscribeFn(async (execution: ExecutionArguments) => {
        const started = await executor.subscribe(pick(execution), {
          variables: execution.variableValues ?? {},
          context: { ...context, signal: ending },
          signal,
        });
        return Symbol.asyncIterator in started ? serializeOnce(started, serialized) : started;
      });
    },
  };
}

/** Serializes each subscription result only once and shares the JSON among all subscribers. */
async function* serializeOnce(
  results: AsyncIterable<ExecutionResult>,
  serialized: WeakMap<ExecutionResult, string>,
): AsyncGenerator<SerializedResult, void, void> {
  for await (const result of results) {
    if (result.errors) {
      yield result;
      continue;
    }
    const text = serialized.get(result) ?? JSON.stringify(result);
    serialized.set(result, text);
    yield { stringify: () => text };
  }
}

/**
 * Returns a copy of the error that makes Yoga respond with HTTP 400 if the client accepts
 * `application/graphql-response+json`.
 */
function withBadRequestStatus(error: GraphQLError): GraphQLError {
  return new GraphQLError(error.message, {
    nodes: error.nodes,
    source: error.source,
    positions: error.positions,
    extensions: { ...error.extensions, http: { spec: true, status: 400 } },
  });
}

/** Creates an error that yields status 429 regardless of the accepted media type. */
function rateLimitError(seconds: number): GraphQLError {
  const http = { status: 429, headers: { 'retry-after': String(seconds) } };
  const message = `Mutation rate limit exceeded. Retry in ${seconds} s.`;
  return new GraphQLError(message, { extensions: { code: 'TOO_MANY_REQUESTS', http } });
}
