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

/** Makes the result of an event of a subscription. */
export type ExecuteEvent = (
  args: ValidatedSubscriptionArgs,
  context: GraphqlContext,
) => ExecutionResult | Promise<ExecutionResult>;

/**
 * Makes what executes events. Streams that are told the very same object, and ask the same of it for callers who see the
 * same, get the very same result: a thousand of them cost the store as much as one.
 */
export function createEventExecutor(): ExecuteEvent {
  const results = new WeakMap<object, Map<string, ExecutionResult | Promise<ExecutionResult>>>();
  const numbers = new WeakMap<OperationDefinitionNode, Operation>();
  let count = 0;
  return (args, context) => {
    const { rootValue: event, operation, variableValues } = args;
    if (typeof event !== 'object' || event === null) return executeSubscriptionEvent(args);
    let known = numbers.get(operation);
    if (!known) numbers.set(operation, (known = { number: (count += 1), inner: listInnerVariables(args) }));
    const values = known.inner.map((name) => variableValues.coerced[name]);
    const key = JSON.stringify([known.number, accessScopeKey(context.caller), values]);
    let ofEvent = results.get(event);
    if (!ofEvent) results.set(event, (ofEvent = new Map()));
    // Others wait for the result as well: it is made to its end when the first client leaves.
    const result = ofEvent.get(key) ?? executeSubscriptionEvent({ ...args, externalAbortSignal: undefined });
    ofEvent.set(key, result);
    return result;
  };
}

/** An operation that was executed before. */
interface Operation {
  readonly number: number;
  /** Variables that the result of an event depends on. */
  readonly inner: readonly string[];
}

/** All variables but those that only say where the stream begins: arguments of its root field. */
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
