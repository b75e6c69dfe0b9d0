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
import type { GraphqlContext } from '../context.ts';
import { RequestError } from '../errors.ts';
import {
  createPreparer,
  selectOperation,
  type PreparedDocument,
  type PreparedOperation,
} from './documents.ts';
import { maskError } from './error-masking.ts';
import { createEventExecutor, type ExecuteEvent } from './event-executor.ts';
import { createCostEstimator, type CostEstimator, type CostResult } from './limits.ts';

/** Operation timeouts in milliseconds. Mutations get more time because they may wait for Proxmox. */
export const timeLimits = { query: 10_000, mutation: 60_000 } as const;

export interface ExecuteOptions {
  readonly variables: Record<string, unknown>;
  readonly context: GraphqlContext;
  /** Cancels execution when the client disconnects. */
  readonly signal?: AbortSignal;
}

export type OperationResult = {
  readonly result: ExecutionResult;
  readonly cost?: number;
};

/** Executes operations against the schema. */
export interface Executor {
  readonly schema: GraphQLSchema;
  /** Parses and validates a document. */
  read(source: string): PreparedDocument;
  /** Parses and validates a document, then selects the operation to execute. */
  prepare(
    source: string,
    operationName?: string,
  ): PreparedOperation | { readonly errors: readonly GraphQLError[] };
  /**
   * Executes a query or mutation. Queries try the SQL planner first and fall back to the resolvers. Errors
   * are masked and returned in the result.
   */
  execute(operation: PreparedOperation, options: ExecuteOptions): Promise<OperationResult>;
  /** Starts a subscription. Returns its event stream, or an error result if it cannot be started. */
  subscribe(
    operation: PreparedOperation,
    options: ExecuteOptions,
  ): Promise<AsyncGenerator<ExecutionResult, void, void> | ExecutionResult>;
}

export interface ExecutorOptions {
  readonly schema: GraphQLSchema;
  readonly introspection: boolean;
  readonly logger: Logger;
  readonly clock: Clock;
}

interface ExecutorState extends ExecutorOptions {
  readonly deadlines: Deadlines;
  readonly estimateCost: CostEstimator;
  readonly executeEvent: ExecuteEvent;
}

export function createExecutor(input: ExecutorOptions): Executor {
  const { schema, introspection } = input;
  const options: ExecutorState = {
    ...input,
    deadlines: createDeadlines(input.clock),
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
  request: ExecuteOptions,
  options: ExecutorState,
): Promise<OperationResult> {
  const { cost, error } = checkOperationCost(operation, request, options);
  if (error) return { result: { errors: [error] }, cost };
  return { result: await resolveOperation(operation, request, options), cost };
}

async function resolveOperation(
  operation: PreparedOperation,
  request: ExecuteOptions,
  options: ExecutorState,
): Promise<ExecutionResult> {
  const stop = new AbortController();
  const kind = operation.kind === 'mutation' ? 'mutation' : 'query';
  const onDisconnect = () => stop.abort(request.signal?.reason);
  // Avoid AbortSignal.any: it retains the signals and their listeners until the next full garbage collection.
  request.signal?.addEventListener('abort', onDisconnect);
  if (request.signal?.aborted) onDisconnect();
  let release: (() => void) | undefined;
  try {
    const work = execute({
      ...toExecutionArgs(operation, request, options.schema),
      abortSignal: stop.signal,
    });
    if (work instanceof Promise)
      release = options.deadlines.watch(timeLimits[kind], () => stop.abort(timeoutError(kind)));
    return maskResult(await work, request, options);
  } catch (error) {
    if (stop.signal.reason instanceof RequestError) return { errors: [stop.signal.reason] };
    throw error;
  } finally {
    request.signal?.removeEventListener('abort', onDisconnect);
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
  const results = mapSourceToResponseEvent(args, events, (input) =>
    options.executeEvent(input, request.context),
  );
  return maskResults(results, request, options);
}

async function* maskResults(
  results: AsyncGenerator<ExecutionResult, void, void>,
  request: ExecuteOptions,
  options: ExecutorOptions,
): AsyncGenerator<ExecutionResult, void, void> {
  try {
    for await (const result of results) yield maskResult(result, request, options);
  } finally {
    // A disconnect makes `next` reject, and `for await` then leaves the event source open.
    await results.return();
  }
}

function toExecutionArgs(operation: PreparedOperation, request: ExecuteOptions, schema: GraphQLSchema) {
  return {
    schema,
    document: operation.document,
    variableValues: request.variables,
    contextValue: request.context,
  };
}

/** Checks an operation against the cost limit, unless the context disables limits. */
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
  // Do not log errors caused by a client disconnect. The result is never sent.
  if (!result.errors || request.signal?.aborted) return result;
  const { requestId } = request.context;
  const redaction = { names: introspection };
  return {
    ...result,
    errors: result.errors.map((error) => maskError(error, { logger, requestId, redaction })),
  };
}

/** A timeout only ends the wait for a resolver, so a mutation continues in the background. */
function timeoutError(kind: keyof typeof timeLimits): RequestError {
  const timedOut = `The operation timed out after ${timeLimits[kind] / 1000} s`;
  if (kind === 'query') return new RequestError('REQUEST_TIMEOUT', `${timedOut}. Request less data.`);
  return new RequestError(
    'OUTCOME_UNKNOWN',
    `${timedOut}, and its outcome is unknown: it may still take effect. Check the result before you try again.`,
  );
}

/** Enforces operation timeouts. */
export interface Deadlines {
  /** Calls `stop` after `limit` milliseconds. Returns a function that cancels the timeout. */
  watch(limit: number, stop: () => void): () => void;
}

const deadlineCheckIntervalMs = 500;

interface Deadline {
  readonly until: number;
  readonly stop: () => void;
}

/**
 * Creates a timeout tracker that checks all deadlines in one polling loop, which is cheaper than one timer
 * per request. The loop runs only while a deadline is pending.
 */
function createDeadlines(clock: Clock): Deadlines {
  const watched = new Set<Deadline>();
  let isPolling = false;
  async function poll(): Promise<void> {
    isPolling = true;
    while (watched.size > 0) {
      await clock.sleep(deadlineCheckIntervalMs);
      const now = clock.now();
      for (const deadline of watched) {
        if (deadline.until > now) continue;
        watched.delete(deadline);
        deadline.stop();
      }
    }
    isPolling = false;
  }
  return {
    watch: (limit, stop) => {
      const deadline = { until: clock.now() + limit, stop };
      watched.add(deadline);
      if (!isPolling) void poll();
      return () => watched.delete(deadline);
    },
  };
}
