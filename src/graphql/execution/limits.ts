import { complexityFromQuery } from '@pothos/plugin-complexity';
import { GraphQLError, Kind, visit, type DocumentNode, type GraphQLSchema } from 'graphql';
import { RequestError } from '../errors.ts';
import { tellFault, type FaultTelling } from './tell-fault.ts';

/** What one request may ask for. */
export const limits = {
  /** Levels of fields. */
  depth: 10,
  /** Aliases and directives are counted after fragments are expanded. */
  aliases: 15,
  directives: 50,
  /** Characters in one alias. */
  aliasLength: 100,
  /** Lexer tokens in a document. */
  tokens: 1000,
  /** Fields and fragments in a document after fragments are expanded. */
  selections: 10_000,
  /** Size of an introspection result, as a multiple of the standard introspection result. */
  introspectionFactor: 3,
  /** Fields, each counted as often as it can occur: the size of a page multiplies what is below it. */
  cost: 5000,
} as const;

/** What is weighed: a document of one operation (and its fragments) with its variables. */
export interface WeighedOperation {
  readonly document: DocumentNode;
  readonly variables: Record<string, unknown>;
}

/** What an operation costs with its variables. */
export interface Weight {
  /** Undefined where its variables do not fit. */
  readonly cost?: number;
  /** Set if the cost exceeds the limit or the variables are invalid. */
  readonly error?: GraphQLError;
}

/** Weighs an operation. */
export type Weigh = (weighed: WeighedOperation) => Weight;

/**
 * Makes what weighs operations. Of the variables only those that say how long a page is matter, so an operation is weighed
 * once for each of their values.
 */
export function createScales(schema: GraphQLSchema, telling: FaultTelling): Weigh {
  const known = new WeakMap<DocumentNode, KnownCosts>();
  return ({ document, variables }) => {
    let costs = known.get(document);
    if (!costs)
      known.set(document, (costs = { pageVariables: listPageVariables(document), weights: new Map() }));
    const key = writeLengths(costs.pageVariables.map((name) => variables[name]));
    const found = key === undefined ? undefined : costs.weights.get(key);
    if (found) return found;
    try {
      const weight = checkCost(complexityFromQuery(document, { schema, variables }).complexity);
      if (key !== undefined && costs.weights.size < maxKnownCosts) costs.weights.set(key, weight);
      return weight;
    } catch (error) {
      // Variables that do not fit their types: execution says so, too, but must not be reached with a cost unknown.
      if (error instanceof GraphQLError) return { error: badInput(error, telling) };
      throw error;
    }
  };
}

interface KnownCosts {
  readonly pageVariables: readonly string[];
  /** By the values of those variables. */
  readonly weights: Map<string, Weight>;
}

/** Lengths of pages as a text; undefined when one of them is no length, but whatever else a client may send. */
function writeLengths(values: readonly unknown[]): string | undefined {
  const areLengths = values.every(
    (value) => typeof value === 'number' || value === null || value === undefined,
  );
  return areLengths ? values.map(String).join() : undefined;
}

/** Lengths of pages that are remembered of one document. */
const maxKnownCosts = 200;

function listPageVariables(document: DocumentNode): string[] {
  const names = new Set<string>();
  visit(document, {
    [Kind.ARGUMENT]: ({ name, value }) => {
      if (value.kind === Kind.VARIABLE && (name.value === 'first' || name.value === 'last'))
        names.add(value.name.value);
    },
  });
  return [...names];
}

function checkCost(cost: number): Weight {
  if (cost <= limits.cost) return { cost };
  const reason = `it costs ${cost}, and ${limits.cost} is the limit: ask for smaller pages or fewer fields.`;
  return { cost, error: tooComplex(reason) };
}

/** Creates the error for an exceeded limit. `reason` is a sentence that names the limit. */
export function tooComplex(reason: string): RequestError {
  return new RequestError('OPERATION_TOO_COMPLEX', `The operation is too complex: ${reason}`);
}

function badInput(error: GraphQLError, telling: FaultTelling): GraphQLError {
  const message = tellFault(error.message, telling);
  return new GraphQLError(message, { nodes: error.nodes, extensions: { code: 'BAD_USER_INPUT' } });
}
