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
  type OperationDefinitionNode,
  type SelectionSetNode,
  type ValidationRule,
} from 'graphql';
import { LRUCache } from 'lru-cache';
import { isStorable, unstorableMessage } from '../../lib/validation.ts';
import { RequestError } from '../errors.ts';
import { findModels } from '../sql/table-dependencies.ts';
import { redactErrorMessage } from './error-masking.ts';
import { createLimitCheck, limits } from './limits.ts';

/** One operation that may be executed. */
export interface PreparedOperation {
  readonly kind: 'query' | 'mutation' | 'subscription';
  /** The operation and all fragments, without other operations. */
  readonly document: DocumentNode;
  /** The tables that its answers are read from, by Prisma's names. */
  readonly models: readonly string[];
  /** Fields of a mutation, each a change of its own; 0 for what changes nothing. */
  readonly changes: number;
}

/** A document that was read and checked against the schema. */
export type PreparedDocument =
  | { readonly errors: readonly GraphQLError[] }
  | { readonly document: DocumentNode; readonly operations: ReadonlyMap<string, PreparedOperation> };

/** How documents are prepared. */
export interface PrepareOptions {
  readonly schema: GraphQLSchema;
  /** Whether clients may ask for the schema; without it, error messages tell no names either. */
  readonly introspection: boolean;
}

/** How many prepared documents are kept. */
const maxCachedDocuments = 1000;
/** Characters of all kept documents together: what is read of them takes about a hundred times as much memory. */
const maxCachedCharacters = 200_000;
/** Longer documents are not kept, characters: people's are shorter. */
const maxCachedDocumentLength = 10_000;
/** How many refused documents are kept, with why, and the characters of all of them together. */
const maxRejectedDocuments = 200;
const maxRejectedCharacters = 100_000;
/** Errors that are told of one document. */
const maxErrors = 20;

/** Makes the function that prepares documents; it remembers what it prepared. */
export function createPreparer(options: PrepareOptions): (source: string) => PreparedDocument {
  const checkLimits = createLimitCheck(options.schema);
  const kept = new LRUCache<string, PreparedDocument>({
    max: maxCachedDocuments,
    maxSize: maxCachedCharacters,
    maxEntrySize: maxCachedDocumentLength,
    sizeCalculation: measureDocument,
  });
  // Apart, so that nobody pushes out what others ask for by sending nonsense.
  const refused = new LRUCache<string, PreparedDocument>({
    max: maxRejectedDocuments,
    maxSize: maxRejectedCharacters,
    maxEntrySize: maxCachedDocumentLength,
    sizeCalculation: measureDocument,
  });
  return (source) => {
    const known = kept.get(source) ?? refused.get(source);
    if (known) return known;
    const prepared = prepare(source, options, checkLimits);
    ('errors' in prepared ? refused : kept).set(source, prepared);
    return prepared;
  };
}

/** Nothing that is kept has the size 0, the empty document neither. */
function measureDocument(_prepared: PreparedDocument, source: string): number {
  return Math.max(1, source.length);
}

/**
 * Picks the operation that is to be executed.
 *
 * @throws {RequestError} BAD_USER_INPUT when the name does not say which one.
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
    'The document has several operations: say which one by operationName.',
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
  // The limits need well-formed fragments, and in turn bound the work of full validation.
  const fragmentErrors = check([UniqueFragmentNamesRule, NoFragmentCyclesRule, NoUnusedFragmentsRule]);
  if (fragmentErrors.length > 0) return { errors: fragmentErrors };
  const limitError = checkLimits(document);
  if (limitError) return { errors: [limitError] };
  const rules = [...specifiedRules, storableStringsRule];
  if (!introspection) rules.push(NoSchemaIntrospectionCustomRule);
  const errors = check(rules);
  if (errors.length > 0) return { errors };
  return { document, operations: splitOperations(document, schema) };
}

/** Texts that a document has itself; those of its variables are checked before they get here. */
const storableStringsRule: ValidationRule = (context) => ({
  [Kind.STRING]: (node) => {
    if (!isStorable(node.value)) context.reportError(new GraphQLError(unstorableMessage, { nodes: node }));
  },
});

function splitOperations(document: DocumentNode, schema: GraphQLSchema): Map<string, PreparedOperation> {
  const fragments = document.definitions.filter(({ kind }) => kind === Kind.FRAGMENT_DEFINITION);
  const operations = document.definitions.filter(
    (definition): definition is OperationDefinitionNode => definition.kind === Kind.OPERATION_DEFINITION,
  );
  return new Map(
    operations.map((operation) => {
      const single = { ...document, definitions: [operation, ...fragments] };
      const models = findModels(schema, single);
      const changes = operation.operation === 'mutation' ? countRootFields(single) : 0;
      return [operation.name?.value ?? '', { kind: operation.operation, document: single, models, changes }];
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
 * Counts the fields at the root of a document's operation, those in fragments included, each answer's name once: the same
 * field twice is executed once.
 */
function countRootFields(document: DocumentNode): number {
  const names = new Set<string>();
  const spread = new Set<string>();
  const fragments = new Map(
    document.definitions.flatMap((one) =>
      one.kind === Kind.FRAGMENT_DEFINITION ? [[one.name.value, one]] : [],
    ),
  );
  const add = ({ selections }: SelectionSetNode): void => {
    for (const one of selections) {
      if (one.kind === Kind.FIELD) names.add((one.alias ?? one.name).value);
      else if (one.kind === Kind.INLINE_FRAGMENT) add(one.selectionSet);
      else if (!spread.has(one.name.value)) {
        spread.add(one.name.value);
        const fragment = fragments.get(one.name.value);
        if (fragment) add(fragment.selectionSet);
      }
    }
  };
  for (const one of document.definitions) if (one.kind === Kind.OPERATION_DEFINITION) add(one.selectionSet);
  return names.size;
}
