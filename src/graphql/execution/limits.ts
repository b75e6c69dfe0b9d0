import { maxAliasesRule } from '@escape.tech/graphql-armor-max-aliases';
import { maxDepthRule } from '@escape.tech/graphql-armor-max-depth';
import { maxDirectivesRule } from '@escape.tech/graphql-armor-max-directives';
import { complexityFromQuery } from '@pothos/plugin-complexity';
import {
  getOperationAST,
  getVariableValues,
  GraphQLError,
  introspectionFromSchema,
  Kind,
  validate,
  visit,
  type DocumentNode,
  type ExecutionArgs,
  type FieldNode,
  type GraphQLSchema,
  type SelectionNode,
  type ValidationContext,
  type ValidationRule,
} from 'graphql';
import type { Plugin } from 'graphql-yoga';
import type { GraphqlContext } from '../context.ts';
import { RequestError } from '../errors.ts';
import { redactErrorMessage, type RedactionOptions } from './error-masking.ts';

/** Limits on the size and complexity of a single GraphQL request. */
export const limits = {
  /** Maximum field nesting depth. */
  depth: 10,
  /** Maximum number of aliases after fragments are expanded. */
  aliases: 15,
  directives: 50,
  /** Maximum length of an alias, in characters. */
  aliasLength: 100,
  /** Maximum number of lexer tokens in a document. */
  tokens: 1000,
  /** Maximum number of selections in a document after its fragments are expanded. */
  selections: 10_000,
  /** Maximum size of an introspection result, relative to that of the standard introspection query. */
  introspectionFactor: 3,
  /**
   * Maximum estimated number of fields in a response. A field inside a connection counts once for each item
   * on the page.
   */
  cost: 20_000,
} as const;

/** The cost of a field that computes its result from a whole roster or inventory. */
export const expensiveFieldCost = 5000;

/** Rejects an operation that exceeds the cost limit or its budget, and reports the cost in the `X-Query-Cost` header. */
export function useCostLimit(schema: GraphQLSchema, redaction: RedactionOptions): Plugin<GraphqlContext> {
  function checkCost(args: ExecutionArgs): { cost?: number; error?: GraphQLError } {
    const variables = args.variableValues ?? {};
    const definitions = getOperationAST(args.document, args.operationName)?.variableDefinitions ?? [];
    // Pothos would build an error for every invalid value, which can take seconds and all of the heap.
    const [invalid] = getVariableValues(schema, definitions, variables, { maxErrors: 1 }).errors ?? [];
    if (invalid) return { error: badInput(invalid, redaction) };
    try {
      const cost = complexityFromQuery(selectOperation(args), { schema, variables }).complexity;
      if (cost <= limits.cost) return { cost };
      const reason = `its cost of ${cost} exceeds the limit of ${limits.cost}. Request smaller pages or fewer fields.`;
      return { cost, error: tooComplex(reason) };
    } catch (error) {
      // Reject invalid arguments here, so that execution never starts with an unknown cost.
      if (error instanceof GraphQLError) return { error: badInput(error, redaction) };
      throw error;
    }
  }
  return {
    onExecute({ args, context, setResultAndStopExecution }) {
      if (context.unlimited) return undefined;
      const { cost, error } = checkCost(args);
      const extensions =
        cost === undefined ? undefined : { http: { headers: { 'x-query-cost': String(cost) } } };
      if (error) return setResultAndStopExecution({ errors: [error], extensions });
      const { budget } = context;
      return {
        onExecuteDone: ({ result, setResult }) =>
          setResult({ ...(budget.error ? { errors: [budget.error] } : result), extensions }),
      };
    },
    onSubscribe({ args, setResultAndStopExecution }) {
      const { error } = checkCost(args);
      if (error) setResultAndStopExecution({ errors: [error] });
    },
  };
}

/** Removes the operations that are not executed from a document, because Pothos measures only the first one. */
function selectOperation({ document, operationName }: ExecutionArgs): DocumentNode {
  const operation = getOperationAST(document, operationName);
  const definitions = document.definitions.filter(
    (node) => node === operation || node.kind === Kind.FRAGMENT_DEFINITION,
  );
  return { ...document, definitions };
}

function tooComplex(reason: string): RequestError {
  return new RequestError('OPERATION_TOO_COMPLEX', `The operation is too complex: ${reason}`);
}

function badInput(error: GraphQLError, redaction: RedactionOptions): GraphQLError {
  const message = redactErrorMessage(error.message, redaction);
  return new GraphQLError(message, { nodes: error.nodes, extensions: { code: 'BAD_USER_INPUT' } });
}

/** Options that make GraphQL Armor report validation errors instead of throwing them. */
const reportErrors = {
  propagateOnRejection: false,
  onReject: [(context: ValidationContext | null, error: GraphQLError) => context?.reportError(error)],
};

/**
 * Creates a function that returns an `OPERATION_TOO_COMPLEX` error if a document exceeds a limit. The document may be
 * invalid, but must not contain fragment cycles.
 */
export function createLimitCheck(
  schema: GraphQLSchema,
): (document: DocumentNode) => GraphQLError | undefined {
  const sizeRules = [
    // The default allow list would exempt any field that is aliased as "__typename".
    maxAliasesRule({ ...reportErrors, n: limits.aliases, allowList: [] }),
    maxDirectivesRule({ ...reportErrors, n: limits.directives }),
    maxAliasLengthRule,
    maxSelectionsRule,
    maxIntrospectionSizeRule(schema),
  ];
  const depthRules = [maxDepthRule({ ...reportErrors, n: limits.depth, flattenFragments: true })];
  return (document) => {
    // Armor exempts only __schema from the depth limit, but __type needs the same deep `ofType` chains.
    const dataOnly = visit(document, { Field: (field) => (isIntrospection(field) ? null : undefined) });
    const error =
      validate(schema, document, sizeRules, { maxErrors: 1 })[0] ?? validate(schema, dataOnly, depthRules)[0];
    return error && tooComplex(error.message.replace(/^Syntax Error: /, ''));
  };
}

/**
 * Limits the length of aliases. An alias is repeated in every row, so a long one inflates the response
 * without raising the estimated cost.
 */
const maxAliasLengthRule: ValidationRule = (context) => ({
  Field({ alias }) {
    if (alias && alias.value.length > limits.aliasLength)
      context.reportError(new GraphQLError(`Alias length limit of ${limits.aliasLength} exceeded.`));
  },
});

/**
 * Limits the number of selections after fragment expansion. Nested fragment spreads can make that number grow
 * exponentially.
 */
const maxSelectionsRule: ValidationRule = (context) => {
  let remaining = limits.selections;
  const fits = (selection: SelectionNode): boolean =>
    (remaining -= 1) >= 0 && listChildren(selection, context).every(fits);
  return {
    OperationDefinition({ selectionSet }) {
      if (selectionSet.selections.every(fits)) return;
      const message = `Limit of ${limits.selections} selections exceeded after expanding fragments.`;
      context.reportError(new GraphQLError(message));
    },
  };
};

/** Approximate number of characters that punctuation and a non-string value add to a JSON field. */
const fieldOverhead = 8;

/**
 * Limits the size of introspection results, which neither GraphQL Armor nor the cost limit covers. The rule
 * estimates the size by walking a cached introspection result, and stops at the limit.
 */
function maxIntrospectionSizeRule(schema: GraphQLSchema): ValidationRule {
  let description: ReturnType<typeof describeSchema> | undefined;
  return (context) => {
    let size = 0;

    function fits(selection: SelectionNode, parent: object): boolean {
      const { root, types, maxSize } = (description ??= describeSchema(schema));
      let value: unknown = parent;
      size += fieldOverhead;
      if (selection.kind === Kind.FIELD) {
        const name = selection.name.value;
        if (name === '__schema') value = root;
        else if (name === '__type') {
          // A variable can name any type.
          const argument = selection.arguments?.[0]?.value;
          value = argument?.kind === Kind.STRING ? types.get(argument.value) : root.types;
        } else {
          // A type reference contains only the name of its type.
          const type = 'kind' in parent && 'name' in parent ? types.get(parent.name) : undefined;
          value = Reflect.get(type ?? parent, name);
        }
        size += (selection.alias?.value ?? name).length + (typeof value === 'string' ? value.length : 0);
      }
      const children = listChildren(selection, context);
      const items: unknown[] = Array.isArray(value) ? value : [value];
      return (
        size <= maxSize &&
        items.every(
          (item) => typeof item !== 'object' || item === null || children.every((child) => fits(child, item)),
        )
      );
    }

    return {
      Field(field) {
        if (isIntrospection(field) && !fits(field, {}))
          context.reportError(
            new GraphQLError('The introspection query is too large. Use the standard introspection query.'),
          );
      },
    };
  };
}

function describeSchema(schema: GraphQLSchema) {
  const root = introspectionFromSchema(schema).__schema;
  const types = new Map<unknown, object>(root.types.map((type) => [type.name, type]));
  return { root, types, maxSize: JSON.stringify(root).length * limits.introspectionFactor };
}

function isIntrospection({ name }: FieldNode): boolean {
  return name.value === '__schema' || name.value === '__type';
}

function listChildren(selection: SelectionNode, context: ValidationContext): readonly SelectionNode[] {
  const node =
    selection.kind === Kind.FRAGMENT_SPREAD ? context.getFragment(selection.name.value) : selection;
  return node?.selectionSet?.selections ?? [];
}
