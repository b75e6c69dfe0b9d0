import { MaxTokensParserWLexer } from '@escape.tech/graphql-armor-max-tokens';
import {
  GraphQLError,
  Kind,
  NoFragmentCyclesRule,
  NoSchemaIntrospectionCustomRule,
  NoUnusedFragmentsRule,
  specifiedRules,
  UniqueFragmentNamesRule,
  validate,
  type DocumentNode,
  type GraphQLSchema,
  type SelectionSetNode,
  type ValidationRule,
} from 'graphql';
import { LRUCache } from 'lru-cache';
import { isStorable, unstorableMessage } from '../../lib/validation.ts';
import { RequestError } from '../errors.ts';
import { redactErrorMessage } from './error-masking.ts';
import { createLimitCheck, limits } from './limits.ts';

/** A validated operation that is ready to execute. */
export interface PreparedOperation {
  readonly kind: 'query' | 'mutation' | 'subscription';
  /** A document that contains only this operation and the fragment definitions. */
  readonly document: DocumentNode;
  /** Number of root fields in a mutation; 0 for other operations. */
  readonly changes: number;
}

/** The result of parsing and validating a document. */
export type PreparedDocument =
  | { readonly errors: readonly GraphQLError[] }
  | { readonly document: DocumentNode; readonly operations: ReadonlyMap<string, PreparedOperation> };

export interface PrepareOptions {
  readonly schema: GraphQLSchema;
  /** Whether introspection is allowed. If false, error messages also omit type and field names. */
  readonly introspection: boolean;
}

const maxCachedDocuments = 1000;
/**
 * Maximum total source length of the cached documents. A parsed document uses about 100 times as much memory
 * as its source text.
 */
const maxCachedCharacters = 200_000;
/** Maximum length of a cached document, in characters. */
const maxCachedDocumentLength = 10_000;
const maxRejectedDocuments = 200;
const maxRejectedCharacters = 100_000;
/** Maximum number of validation errors reported per document. */
const maxErrors = 20;

/** Creates a function that parses and validates documents and caches the results. */
export function createPreparer(options: PrepareOptions): (source: string) => PreparedDocument {
  const checkLimits = createLimitCheck(options.schema);
  const validCache = createDocumentCache(maxCachedDocuments, maxCachedCharacters);
  // Use a separate cache, so that invalid documents cannot evict valid ones.
  const invalidCache = createDocumentCache(maxRejectedDocuments, maxRejectedCharacters);
  return (source) => {
    const cached = validCache.get(source) ?? invalidCache.get(source);
    if (cached) return cached;
    const prepared = prepare(source, options, checkLimits);
    ('errors' in prepared ? invalidCache : validCache).set(source, prepared);
    return prepared;
  };
}

function createDocumentCache(max: number, maxSize: number) {
  return new LRUCache<string, PreparedDocument>({
    max,
    maxSize,
    maxEntrySize: maxCachedDocumentLength,
    // The cache requires a positive size.
    sizeCalculation: (_prepared, source) => Math.max(1, source.length),
  });
}

/**
 * Selects the operation to execute.
 * @throws {RequestError} `BAD_USER_INPUT` if the operation is missing or ambiguous.
 */
export function selectOperation(
  operations: ReadonlyMap<string, PreparedOperation>,
  name: string | undefined,
): PreparedOperation {
  if (name !== undefined) {
    const operation = operations.get(name);
    if (operation) return operation;
    throw new RequestError('BAD_USER_INPUT', `The document has no operation named ${JSON.stringify(name)}.`);
  }
  const [first, ...others] = operations.values();
  if (!first) throw new RequestError('BAD_USER_INPUT', 'The document has no operation.');
  if (others.length === 0) return first;
  throw new RequestError(
    'BAD_USER_INPUT',
    'The document has several operations. Select one with operationName.',
  );
}

function prepare(
  source: string,
  { schema, introspection }: PrepareOptions,
  checkLimits: ReturnType<typeof createLimitCheck>,
): PreparedDocument {
  let document: DocumentNode;
  try {
    document = new MaxTokensParserWLexer(source, { n: limits.tokens }).parseDocument();
  } catch (error) {
    if (error instanceof GraphQLError)
      return { errors: [withCode(error, 'GRAPHQL_PARSE_FAILED', introspection)] };
    throw error;
  }
  const check = (rules: readonly ValidationRule[]) =>
    validate(schema, document, rules, { maxErrors, hideSuggestions: !introspection }).map((error) =>
      withCode(error, 'GRAPHQL_VALIDATION_FAILED', introspection),
    );
  // Order matters: the limit checks need well-formed fragments, and they keep full validation from becoming
  // expensive.
  const fragmentErrors = check([UniqueFragmentNamesRule, NoFragmentCyclesRule, NoUnusedFragmentsRule]);
  if (fragmentErrors.length > 0) return { errors: fragmentErrors };
  const limitError = checkLimits(document);
  if (limitError) return { errors: [limitError] };
  const rules = [...specifiedRules, storableStringsRule];
  if (!introspection) rules.push(NoSchemaIntrospectionCustomRule);
  const errors = check(rules);
  if (errors.length > 0) return { errors };
  return { document, operations: splitOperations(document) };
}

/** Rejects string literals that the database cannot store. Variables are validated earlier. */
const storableStringsRule: ValidationRule = (context) => ({
  [Kind.STRING]: (node) => {
    if (!isStorable(node.value)) context.reportError(new GraphQLError(unstorableMessage, { nodes: node }));
  },
});

function splitOperations(document: DocumentNode): Map<string, PreparedOperation> {
  const fragments = document.definitions.filter(({ kind }) => kind === Kind.FRAGMENT_DEFINITION);
  const operations = document.definitions.filter(
    (definition) => definition.kind === Kind.OPERATION_DEFINITION,
  );
  return new Map(
    operations.map((operation) => {
      const single = { ...document, definitions: [operation, ...fragments] };
      const changes = operation.operation === 'mutation' ? countRootFields(single) : 0;
      return [operation.name?.value ?? '', { kind: operation.operation, document: single, changes }];
    }),
  );
}

function withCode(error: GraphQLError, code: string, names: boolean): GraphQLError {
  return new GraphQLError(redactErrorMessage(error.message, { names }), {
    nodes: error.nodes,
    source: error.source,
    positions: error.positions,
    extensions: { code },
  });
}

/**
 * Counts the root fields, including those in fragments. Fields with the same response key count once because
 * they execute once.
 */
function countRootFields(document: DocumentNode): number {
  const names = new Set<string>();
  const spread = new Set<string>();
  const fragments = new Map(
    document.definitions.flatMap((node) =>
      node.kind === Kind.FRAGMENT_DEFINITION ? [[node.name.value, node]] : [],
    ),
  );
  const add = ({ selections }: SelectionSetNode): void => {
    for (const node of selections) {
      if (node.kind === Kind.FIELD) names.add((node.alias ?? node.name).value);
      else if (node.kind === Kind.INLINE_FRAGMENT) add(node.selectionSet);
      else if (!spread.has(node.name.value)) {
        spread.add(node.name.value);
        const fragment = fragments.get(node.name.value);
        if (fragment) add(fragment.selectionSet);
      }
    }
  };
  for (const node of document.definitions)
    if (node.kind === Kind.OPERATION_DEFINITION) add(node.selectionSet);
  return names.size;
}
