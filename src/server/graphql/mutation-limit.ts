import { getOperationAST, GraphQLError, Kind, type DocumentNode, type SelectionSetNode } from 'graphql';
import type { YogaPlugin } from '../../graphql/execution/yoga.ts';
import { rateLimitKey, type RateLimiter } from '../limits.ts';

/** Counts each root field of a mutation against the caller's rate limit. */
export function useMutationLimit(mutations: RateLimiter): YogaPlugin {
  return {
    onExecute({ args: { document, operationName }, context, setResultAndStopExecution }) {
      const operation = getOperationAST(document, operationName);
      if (operation?.operation !== 'mutation') return;
      const count = countFields(operation.selectionSet, document);
      const wait = mutations.take(rateLimitKey(context.caller, context.clientAddress), count);
      if (wait !== undefined) setResultAndStopExecution({ errors: [rateLimitError(wait)] });
    },
  };
}

/**
 * Counts the fields of a validated selection, including those in fragments. Fields with the same response key count
 * once because they execute once.
 */
function countFields(root: SelectionSetNode, { definitions }: DocumentNode): number {
  const fragments = definitions.filter((node) => node.kind === Kind.FRAGMENT_DEFINITION);
  const listKeys = ({ selections }: SelectionSetNode): string[] =>
    selections.flatMap((node) => {
      if (node.kind === Kind.FIELD) return [(node.alias ?? node.name).value];
      const fragment =
        node.kind === Kind.INLINE_FRAGMENT
          ? node
          : fragments.find(({ name }) => name.value === node.name.value);
      return fragment ? listKeys(fragment.selectionSet) : [];
    });
  return new Set(listKeys(root)).size;
}

/** Creates an error that yields status 429 regardless of the accepted media type. */
function rateLimitError(seconds: number): GraphQLError {
  const http = { status: 429, headers: { 'retry-after': String(seconds) } };
  const message = `Mutation rate limit exceeded. Retry in ${seconds} s.`;
  return new GraphQLError(message, { extensions: { code: 'TOO_MANY_REQUESTS', http } });
}
