import {
  createSourceEventStream,
  executeSubscriptionEvent,
  Kind,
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
import type { GraphqlContext } from '../context.ts';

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
        return mapSourceToResponseEvent(args, events, (event) => executeEvent(event, context));
      });
    },
  };
}

type ExecuteEvent = (
  args: ValidatedSubscriptionArgs,
  context: GraphqlContext,
) => ExecutionResult | Promise<ExecutionResult>;

/**
 * Creates an executor for subscription events. Each event is executed once for all subscribers that have the
 * same operation, variables and access scope, so additional subscribers add no database load.
 */
function createEventExecutor(): ExecuteEvent {
  const results = new WeakMap<object, Map<string, ExecutionResult | Promise<ExecutionResult>>>();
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
    let eventResults = results.get(event);
    if (!eventResults) results.set(event, (eventResults = new Map()));
    const result = eventResults.get(key) ?? executeAndSerialize(args, context);
    eventResults.set(key, result);
    return result;
  };
}

/** Executes an event. Yoga uses `stringify` if it is present, so all subscribers also share the JSON. */
async function executeAndSerialize(
  args: ValidatedSubscriptionArgs,
  { budget }: GraphqlContext,
): Promise<ExecutionResult & { stringify?: () => string }> {
  budget.reset();
  const result = await executeSubscriptionEvent(args);
  if (budget.error) return { errors: [budget.error] };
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
