import {
  createSourceEventStream,
  executeSubscriptionEvent,
  GraphQLError,
  Kind,
  locatedError,
  mapSourceToResponseEvent,
  validateSubscriptionArgs,
  visit,
  type ExecutionArgs,
  type ExecutionResult,
  type OperationDefinitionNode,
  type ValidatedSubscriptionArgs,
} from 'graphql';
import type { Plugin } from 'graphql-yoga';
import { accessScopeKey } from '../../access/caller.ts';
import { sleepUnlessAborted } from '../../lib/clock.ts';
import { isDatabaseUnavailable } from '../../store/errors.ts';
import type { GraphqlContext } from '../context.ts';
import { retryDuringOutage } from '../subscriptions/outages.ts';

/** Starts subscriptions whose events are shared. A subscription ends when its context's signal aborts. */
export function useSharedEvents(): Plugin<GraphqlContext> {
  const executeEvent = createEventExecutor();
  return {
    onSubscribe({ context, setSubscribeFn }) {
      setSubscribeFn(async (input: ExecutionArgs) => {
        const args = validateSubscriptionArgs(input);
        if (!('schema' in args)) return { errors: args };
        const events = await createSourceEventStream(args);
        if (!(Symbol.asyncIterator in events)) return events;
        const results = mapSourceToResponseEvent(args, events, (event) =>
          retryDuringOutage(context, () => executeEvent(event, context)),
        );
        return disconnectUnlessFinished(results, context);
      });
    },
  };
}

/** Time for a client to read an error. graphql-sse does not reconnect if the connection ends right after an event. */
const disconnectDelayMs = 1000;

/**
 * Lets a stream end with `complete` only if its source has finished or has refused the request. After a shutdown, a
 * change of permissions or an unexpected error, the connection is closed instead, so that the client reconnects.
 */
async function* disconnectUnlessFinished(
  results: AsyncIterable<ExecutionResult>,
  { clock, signal, disconnect }: GraphqlContext,
): AsyncGenerator<ExecutionResult> {
  try {
    yield* results;
    if (!signal?.aborted) return;
  } catch (error) {
    if (error instanceof GraphQLError && !signal?.aborted) throw error;
    if (!signal?.aborted) yield { errors: [locatedError(error, undefined)] };
    await sleepUnlessAborted(clock, disconnectDelayMs, signal);
  }
  disconnect?.();
}

type ExecuteEvent = (args: ValidatedSubscriptionArgs, context: GraphqlContext) => Promise<ExecutionResult>;

/**
 * Creates an executor for subscription events. Each event is executed once for all subscribers that have the
 * same operation, variables and access scope, so additional subscribers add no database load.
 */
function createEventExecutor(): ExecuteEvent {
  const results = new WeakMap<object, Map<string, Promise<ExecutionResult>>>();
  const operations = new WeakMap<OperationDefinitionNode, Operation>();
  let count = 0;
  return (args, context) => {
    const { rootValue: event, operation, variableValues } = args;
    if (typeof event !== 'object' || event === null) return executeAndSerialize(args, context);
    let entry = operations.get(operation);
    if (!entry)
      operations.set(operation, (entry = { number: (count += 1), inner: listInnerVariables(args) }));
    const values = entry.inner.map((name) => variableValues.coerced[name]);
    const key = JSON.stringify([entry.number, accessScopeKey(context.caller), values]);
    const eventResults = results.getOrInsertComputed(event, () => new Map());
    return eventResults.getOrInsertComputed(key, () => {
      const result = executeAndSerialize(args, context);
      result.catch(() => eventResults.delete(key));
      return result;
    });
  };
}

/**
 * Executes an event. Yoga uses `stringify` if it is present, so all subscribers also share the JSON.
 *
 * @throws The database's error if it is unavailable.
 */
async function executeAndSerialize(
  args: ValidatedSubscriptionArgs,
  { budget }: GraphqlContext,
): Promise<ExecutionResult & { stringify?: () => string }> {
  budget.reset();
  const result = await executeSubscriptionEvent(args);
  if (budget.error) return { errors: [budget.error] };
  const outage = result.errors?.map(({ originalError }) => originalError).find(isDatabaseUnavailable);
  if (outage) throw outage;
  // Errors are masked for each subscriber.
  if (result.errors) return result;
  const json = JSON.stringify(result);
  return { ...result, stringify: () => json };
}

interface Operation {
  readonly number: number;
  /** Names of the variables that affect the result of a subscription event. */
  readonly inner: readonly string[];
}

/**
 * Lists the variables that affect the result of an event. The root field's arguments are ignored because they
 * only configure the source stream.
 */
function listInnerVariables({ document, operation }: ValidatedSubscriptionArgs): string[] {
  const names = new Set<string>();
  const roots = operation.selectionSet.selections.map((root) =>
    root.kind === Kind.FIELD ? { ...root, arguments: [] } : root,
  );
  const fragments = document.definitions.filter(({ kind }) => kind === Kind.FRAGMENT_DEFINITION);
  for (const part of [...roots, ...fragments])
    visit(part, { [Kind.VARIABLE]: ({ name }) => void names.add(name.value) });
  return [...names];
}
