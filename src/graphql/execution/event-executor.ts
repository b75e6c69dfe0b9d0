import {
  executeSubscriptionEvent,
  Kind,
  visit,
  type ExecutionResult,
  type OperationDefinitionNode,
  type ValidatedSubscriptionArgs,
} from 'graphql';
import { accessScopeKey } from '../../access/caller.ts';
import type { GraphqlContext } from '../context.ts';

export type ExecuteEvent = (
  args: ValidatedSubscriptionArgs,
  context: GraphqlContext,
) => ExecutionResult | Promise<ExecutionResult>;

/**
 * Creates an executor for subscription events. Each event is executed once for all subscribers that have the
 * same operation, variables and access scope, so additional subscribers add no database load.
 */
export function createEventExecutor(): ExecuteEvent {
  const results = new WeakMap<object, Map<string, ExecutionResult | Promise<ExecutionResult>>>();
  const operations = new WeakMap<OperationDefinitionNode, Operation>();
  let count = 0;
  return (args, context) => {
    const { rootValue: event, operation, variableValues } = args;
    if (typeof event !== 'object' || event === null) return executeSubscriptionEvent(args);
    let entry = operations.get(operation);
    if (!entry)
      operations.set(operation, (entry = { number: (count += 1), inner: listInnerVariables(args) }));
    const values = entry.inner.map((name) => variableValues.coerced[name]);
    const key = JSON.stringify([entry.number, accessScopeKey(context.caller), values]);
    let eventResults = results.get(event);
    if (!eventResults) results.set(event, (eventResults = new Map()));
    // The result is shared, so execution must continue if the first client disconnects.
    const result =
      eventResults.get(key) ?? executeSubscriptionEvent({ ...args, externalAbortSignal: undefined });
    eventResults.set(key, result);
    return result;
  };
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
