import {
  createSourceEventStream,
  execute,
  mapSourceToResponseEvent,
  validateSubscriptionArgs,
  type ExecutionResult,
  type GraphQLError,
  type GraphQLSchema,
} from 'graphql';
import type { Clock } from '../../lib/clock.ts';
import type { Logger } from '../../telemetry/logger.ts';
import { readTimeUncached, toQueryContext, type GraphqlContext } from '../context.ts';
import { RequestError } from '../errors.ts';
import type { Planner } from '../sql/planner/planner.ts';
import {
  createPreparer,
  selectOperation,
  type PreparedDocument,
  type PreparedOperation,
} from './documents.ts';
import { maskError } from './error-masking.ts';
import { createEventExecutor, type ExecuteEvent } from './event-executor.ts';
import { createCostEstimator, type CostEstimator, type CostResult } from './limits.ts';

/** Longest time that an operation may take, milliseconds. Mutations may have to wait for Proxmox, queries never do. */
export const timeLimits = { query: 10_000, mutation: 60_000 } as const;

/** What an operation needs besides its document. */
export interface ExecuteOptions {
  readonly variables: Record<string, unknown>;
  readonly context: GraphqlContext;
  /** Ends the work when it is aborted: the client has gone. */
  readonly signal?: AbortSignal;
}

/** What came of a query or mutation: the whole result as JSON where the planner wrote it, else the result. */
export type OperationResult = ({ readonly json: string } | { readonly result: ExecutionResult }) & {
  /** What the operation was weighed with; undefined where it was not. */
  readonly cost?: number;
};

/** Executes operations against the schema. */
export interface Executor {
  readonly schema: GraphQLSchema;
  /** Reads and checks a document: it, or the errors that forbid it. */
  read(source: string): PreparedDocument;
  /**
   * Reads, checks and picks an operation. The answer is either the operation or the errors that forbid it.
   */
  prepare(
    source: string,
    operationName?: string,
  ): PreparedOperation | { readonly errors: readonly GraphQLError[] };
  /**
   * Answers a query or mutation. The planner is asked first; what it leaves alone is resolved field by field. Errors are
   * in the result, masked.
   */
  execute(operation: PreparedOperation, options: ExecuteOptions): Promise<OperationResult>;
  /** Starts a subscription: its results, or one result with the errors that forbid it. */
  subscribe(
    operation: PreparedOperation,
    options: ExecuteOptions,
  ): Promise<AsyncGenerator<ExecutionResult, void, void> | ExecutionResult>;
}

/** What an executor is made of. */
export interface ExecutorOptions {
  readonly schema: GraphQLSchema;
  readonly introspection: boolean;
  readonly logger: Logger;
  readonly clock: Clock;
  /** Answers queries by SQL; without it all are resolved field by field. */
  readonly planner?: Planner;
}

/** What the work on an operation needs. */
interface ExecutorState extends ExecutorOptions {
  readonly deadlines: Deadlines;
  readonly estimateCost: CostEstimator;
  readonly executeEvent: ExecuteEvent;
}

/** Makes the executor of a server. */
export function createExecutor(given: ExecutorOptions): Executor {
  const { schema, introspection } = given;
  const options: ExecutorState = {
    ...given,
    deadlines: createDeadlines(given.clock),
    estimateCost: createCostEstimator(schema, { names: introspection }),
    executeEvent: createEventExecutor(),
  };
  const prepare = createPreparer({ schema, introspection });
  return {
    schema,
    read: prepare,
    prepare: (source, operationName) => {
      const prepared = prepare(source);
      if ('errors' in prepared) return { errors: prepared.errors };
      try {
        return selectOperation(prepared.operations, operationName);
      } catch (error) {
        if (error instanceof RequestError) return { errors: [error] };
        throw error;
      }
    },
    execute: (operation, request) => executeOperation(operation, request, options),
    subscribe: (operation, request) => startSubscription(operation, request, options),
  };
}

async function executeOperation(
  operation: PreparedOperation,
  given: ExecuteOptions,
  options: ExecutorState,
): Promise<OperationResult> {
  const request = operation.kind === 'query' ? { ...given, context: toQueryContext(given.context) } : given;
  const { cost, error } = checkOperationCost(operation, request, options);
  if (error) return { result: { errors: [error] }, cost };
  const { planner } = options;
  if (planner && operation.kind === 'query') {
    const planned = await tryPlanner(planner, { operation, request, options });
    if (planned) return { ...planned, cost };
  }
  return { result: await resolveOperation(operation, request, options), cost };
}

/** undefined where the resolvers are to answer. */
async function tryPlanner(
  planner: Planner,
  {
    operation: { document },
    request: { variables, context },
    options: { deadlines, logger },
  }: { operation: PreparedOperation; request: ExecuteOptions; options: ExecutorState },
): Promise<OperationResult | undefined> {
  const late = Promise.withResolvers<never>();
  const release = deadlines.watch(timeLimits.query, () => late.reject(timeoutError(timeLimits.query)));
  try {
    const { unlimited } = context;
    const work = planner.execute({
      document,
      variables,
      store: context.store,
      unlimited,
      now: () => readTimeUncached(context),
    });
    const json = await Promise.race([work, late.promise]);
    return json === undefined ? undefined : { json };
  } catch (error) {
    if (error instanceof RequestError) return { result: { errors: [error] } };
    // The resolvers meet the same fault, or answer all the same.
    logger.warn({ err: error, requestId: context.requestId }, 'The read planner failed');
    return undefined;
  } finally {
    release();
  }
}

async function resolveOperation(
  operation: PreparedOperation,
  request: ExecuteOptions,
  options: ExecutorState,
): Promise<ExecutionResult> {
  const stop = new AbortController();
  const limit = timeLimits[operation.kind === 'mutation' ? 'mutation' : 'query'];
  const clientGone = () => stop.abort(request.signal?.reason);
  // Not AbortSignal.any: what it joins, and all that hangs on it, is kept until the next full collection.
  request.signal?.addEventListener('abort', clientGone);
  if (request.signal?.aborted) clientGone();
  let release: (() => void) | undefined;
  try {
    const work = execute({
      ...toExecutionArgs(operation, request, options.schema),
      abortSignal: stop.signal,
    });
    if (work instanceof Promise)
      release = options.deadlines.watch(limit, () => stop.abort(timeoutError(limit)));
    return maskResult(await work, request, options);
  } catch (error) {
    if (stop.signal.reason instanceof RequestError) return { errors: [stop.signal.reason] };
    throw error;
  } finally {
    request.signal?.removeEventListener('abort', clientGone);
    release?.();
  }
}

async function startSubscription(
  operation: PreparedOperation,
  request: ExecuteOptions,
  options: ExecutorState,
): Promise<AsyncGenerator<ExecutionResult, void, void> | ExecutionResult> {
  const { error } = checkOperationCost(operation, request, options);
  if (error) return { errors: [error] };
  const args = validateSubscriptionArgs({
    ...toExecutionArgs(operation, request, options.schema),
    abortSignal: request.signal,
  });
  if (!('schema' in args)) return maskResult({ errors: args }, request, options);
  const events = await createSourceEventStream(args);
  if (!(Symbol.asyncIterator in events)) return maskResult(events, request, options);
  const results = mapSourceToResponseEvent(args, events, (given) =>
    options.executeEvent(given, request.context),
  );
  return maskResults(results, request, options);
}

async function* maskResults(
  results: AsyncGenerator<ExecutionResult, void, void>,
  request: ExecuteOptions,
  options: ExecutorOptions,
): AsyncGenerator<ExecutionResult, void, void> {
  for await (const result of results) yield maskResult(result, request, options);
}

function toExecutionArgs(operation: PreparedOperation, request: ExecuteOptions, schema: GraphQLSchema) {
  return {
    schema,
    document: operation.document,
    variableValues: request.variables,
    contextValue: request.context,
  };
}

/** This server's own documents are not weighed. */
function checkOperationCost(
  { document }: PreparedOperation,
  { variables, context }: ExecuteOptions,
  { estimateCost }: ExecutorState,
): CostResult {
  return context.unlimited ? {} : estimateCost({ document, variables });
}

function maskResult(
  result: ExecutionResult,
  request: ExecuteOptions,
  { logger, introspection }: ExecutorOptions,
): ExecutionResult {
  // What was broken off because the client has gone is nobody's fault, and nobody's to read.
  if (!result.errors || request.signal?.aborted) return result;
  const { requestId } = request.context;
  const redaction = { names: introspection };
  return {
    ...result,
    errors: result.errors.map((error) => maskError(error, { logger, requestId, redaction })),
  };
}

function timeoutError(limit: number): RequestError {
  const seconds = limit / 1000;
  return new RequestError(
    'REQUEST_TIMEOUT',
    `The operation took longer than ${seconds} s and was stopped: ask for less.`,
  );
}

/** Watches over work that must not take longer than a limit. */
export interface Deadlines {
  /** Calls `stop` once `limit` milliseconds have passed. Returns what ends the watch. */
  watch(limit: number, stop: () => void): () => void;
}

/** How exact the limit is kept, milliseconds. */
const deadlineCheckIntervalMs = 500;

interface Deadline {
  readonly until: number;
  readonly stop: () => void;
}

/**
 * Makes the watch over all work of a server. It looks at everything every half second, as a timer for each request
 * would cost more than most requests do; while there is nothing to watch it sleeps for good.
 */
function createDeadlines(clock: Clock): Deadlines {
  const watched = new Set<Deadline>();
  let looking = false;
  async function look(): Promise<void> {
    looking = true;
    while (watched.size > 0) {
      await clock.sleep(deadlineCheckIntervalMs);
      const now = clock.now();
      for (const one of watched) {
        if (one.until > now) continue;
        watched.delete(one);
        one.stop();
      }
    }
    looking = false;
  }
  return {
    watch: (limit, stop) => {
      const one = { until: clock.now() + limit, stop };
      watched.add(one);
      if (!looking) void look();
      return () => watched.delete(one);
    },
  };
}
