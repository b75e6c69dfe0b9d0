import { GraphQLError, type DocumentNode, type ExecutionResult } from 'graphql';
import type { Plugin } from 'graphql-yoga';
import type { GraphqlContext } from '../../graphql/context.ts';
import { selectOperation, type PreparedOperation } from '../../graphql/execution/documents.ts';
import type { Executor } from '../../graphql/execution/executor.ts';
import { rateLimitKey, type RateLimiter } from '../limits.ts';

/** What the server hands yoga with a request, and what it learns of the answer. */
export interface YogaContext {
  readonly hub: {
    /** The resolvers' context. */
    readonly context: GraphqlContext;
    /** Aborted when the server closes: subscriptions end as if nothing more happened. */
    readonly closing: AbortSignal;
    /** Made by a subscription: ends it in the same way. */
    ended?: AbortController;
    /** Set when the answer may be given to others who ask the same. */
    keep: boolean;
    /** What the operation was weighed with, once it was. */
    cost?: number;
    /** The tables that the answer was read from, by Prisma's names. */
    models: readonly string[];
  };
}

const clientDisconnectedResult: ExecutionResult = {
  errors: [new GraphQLError('The client has gone.', { extensions: { code: 'CLIENT_GONE' } })],
};

/** What yoga tells of an operation that is to be executed. */
interface ExecutionArguments {
  readonly document: DocumentNode;
  readonly operationName?: string | null;
  readonly variableValues?: Record<string, unknown> | null;
  readonly contextValue?: unknown;
}

/** A result, or one that is written already: yoga sends what `stringify` gives. */
type SerializedResult = ExecutionResult & { readonly stringify?: () => string };

/**
 * Lets yoga parse, validate and execute by the house's executor: its limits, its cache of prepared documents and its
 * masking hold for every way in. Marks results that the answer cache may keep: those of queries without errors that do
 * not depend on the time.
 */
export function useExecutor(executor: Executor, mutations: RateLimiter): Plugin<YogaContext> {
  const prepared = new WeakMap<DocumentNode, ReadonlyMap<string, PreparedOperation>>();
  const written = new WeakMap<ExecutionResult, string>();
  function pick({ document, operationName }: ExecutionArguments): PreparedOperation {
    return selectOperation(prepared.get(document) ?? new Map(), operationName ?? undefined);
  }
  return {
    onParse({ setParseFn }) {
      setParseFn((source: string | { body: string }) => {
        const text = typeof source === 'string' ? source : source.body;
        const read = executor.read(text);
        if ('errors' in read) throw new AggregateError(read.errors.map(withBadRequestStatus));
        prepared.set(read.document, read.operations);
        return read.document;
      });
    },
    onValidate({ setResult }) {
      // What was parsed here was validated at the same time.
      setResult([]);
    },
    onExecute({ args, setExecuteFn }) {
      const { context } = args.contextValue.hub;
      setExecuteFn(async (given: ExecutionArguments): Promise<SerializedResult> => {
        const operation = pick(given);
        const wait =
          operation.changes > 0 &&
          mutations.take(rateLimitKey(context.caller, context.origin), operation.changes);
        if (typeof wait === 'number') return { errors: [rateLimitError(wait)] };
        const answer = await executor
          .execute(operation, { variables: given.variableValues ?? {}, context, signal: context.signal })
          .catch((error: unknown) => {
            // Nobody waits for the answer any more: that is no fault.
            if (context.signal?.aborted) return { result: clientDisconnectedResult, cost: undefined };
            throw error;
          });
        const isWritten = 'json' in answer;
        args.contextValue.hub.cost = answer.cost;
        args.contextValue.hub.models = operation.models;
        args.contextValue.hub.keep =
          operation.kind === 'query' &&
          (isWritten || answer.result.errors === undefined) &&
          !context.response.isOwn;
        return isWritten ? { stringify: () => answer.json } : answer.result;
      });
    },
    onSubscribe({ args, setSubscribeFn }) {
      const { context, closing } = args.contextValue.hub;
      const { signal } = context;
      // What is watched ends by itself, so that the client hears `complete`; a client that has gone hears nothing.
      const ended = new AbortController();
      args.contextValue.hub.ended = ended;
      const ending = AbortSignal.any([...(signal ? [signal] : []), closing, ended.signal]);
      setSubscribeFn(async (given: ExecutionArguments) => {
        const started = await executor.subscribe(pick(given), {
          variables: given.variableValues ?? {},
          context: { ...context, signal: ending },
          signal,
        });
        return Symbol.asyncIterator in started ? serializeOnce(started, written) : started;
      });
    },
  };
}

/** Streams that are given the same result are given the same text. */
async function* serializeOnce(
  results: AsyncIterable<ExecutionResult>,
  written: WeakMap<ExecutionResult, string>,
): AsyncGenerator<SerializedResult, void, void> {
  for await (const result of results) {
    if (result.errors) {
      yield result;
      continue;
    }
    const text = written.get(result) ?? JSON.stringify(result);
    written.set(result, text);
    yield { stringify: () => text };
  }
}

/** 400 for clients that take the specification's media type; yoga takes `http` out of what it sends. */
function withBadRequestStatus(error: GraphQLError): GraphQLError {
  return new GraphQLError(error.message, {
    nodes: error.nodes,
    source: error.source,
    positions: error.positions,
    extensions: { ...error.extensions, http: { spec: true, status: 400 } },
  });
}

/** 429 for every client: their media types differ in how other errors of GraphQL are told. */
function rateLimitError(seconds: number): GraphQLError {
  const http = { status: 429, headers: { 'retry-after': String(seconds) } };
  const message = `These are more mutations than one caller may ask for in a minute: ask again in ${seconds} s.`;
  return new GraphQLError(message, { extensions: { code: 'TOO_MANY_REQUESTS', http } });
}
