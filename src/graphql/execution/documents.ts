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
  type ValidationRule,
} from 'graphql';
import type { Plugin } from 'graphql-yoga';
import { LRUCache } from 'lru-cache';
import { isStorable, unstorableMessage } from '../../lib/validation.ts';
import { redactErrorMessage } from './error-masking.ts';
import { checkDocumentLength } from './input-limits.ts';
import { createLimitCheck, limits } from './limits.ts';

/** Maximum number of validation errors reported per document. */
const maxErrors = 20;

/** Parses and validates documents within the size limits, and redacts the error messages. */
export function useDocumentRules(
  schema: GraphQLSchema,
  { introspection }: { introspection: boolean },
): Plugin {
  const checkLimits = createLimitCheck(schema);
  const rules = [...specifiedRules, storableStringsRule];
  if (!introspection) rules.push(NoSchemaIntrospectionCustomRule);

  function redact({ message, nodes, source, positions }: GraphQLError, code: string): GraphQLError {
    const redacted = redactErrorMessage(message, { names: introspection });
    return new GraphQLError(redacted, { nodes, source, positions, extensions: { code } });
  }

  function parseDocument(source: string): DocumentNode {
    try {
      return new MaxTokensParserWLexer(source, { n: limits.tokens }).parseDocument();
    } catch (error) {
      throw error instanceof GraphQLError ? redact(error, 'GRAPHQL_PARSE_FAILED') : error;
    }
  }

  function validateDocument(document: DocumentNode): GraphQLError[] {
    const check = (selected: readonly ValidationRule[]) =>
      validate(schema, document, selected, { maxErrors, hideSuggestions: !introspection }).map((error) =>
        redact(error, 'GRAPHQL_VALIDATION_FAILED'),
      );
    const lengthError = checkDocumentLength(document);
    if (lengthError) return [lengthError];
    // Order matters: the limit checks need well-formed fragments, and they keep full validation from becoming
    // expensive.
    const fragmentErrors = check([UniqueFragmentNamesRule, NoFragmentCyclesRule, NoUnusedFragmentsRule]);
    if (fragmentErrors.length > 0) return fragmentErrors;
    const limitError = checkLimits(document);
    return limitError ? [limitError] : check(rules);
  }

  return {
    onParse: ({ setParseFn }) => setParseFn(parseDocument),
    onValidate: ({ setValidationFn }) => setValidationFn((_schema, document) => validateDocument(document)),
  };
}

/** Rejects string literals that the database cannot store. Variables are validated earlier. */
const storableStringsRule: ValidationRule = (context) => ({
  [Kind.STRING]: (node) => {
    if (!isStorable(node.value)) context.reportError(new GraphQLError(unstorableMessage, { nodes: node }));
  },
});

/**
 * Creates the storage for Yoga's parser cache. It is bounded by the length of the source text, because a parsed
 * document uses about 100 times as much memory.
 */
export function createDocumentCache<Value extends object>(): LRUCache<string, Value> {
  return new LRUCache({
    max: 1000,
    maxSize: 200_000,
    maxEntrySize: 10_000,
    // The cache requires a positive size.
    sizeCalculation: (_value, source) => Math.max(1, source.length),
  });
}
