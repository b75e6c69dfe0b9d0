import {
  defaultExtractPersistedOperationId,
  usePersistedOperations,
} from '@graphql-yoga/plugin-persisted-operations';
import { GraphQLError, parse, validate, type GraphQLSchema } from 'graphql';
import type { GraphQLParams, Plugin } from 'graphql-yoga';
import type { PersistedOperations } from '../../config/config.ts';
import { HubError } from '../../lib/hub-error.ts';
import { badRequestError } from './request-validation.ts';

/**
 * Creates the Yoga plugins for persisted operations. Clients send an operation ID in `documentId` or in
 * Apollo's `extensions.persistedQuery`. If `persisted.only` is set, a request must contain either the ID or
 * the exact text of a persisted operation.
 */
export function createPersistedOperationPlugins(persisted: PersistedOperations | undefined): Plugin[] {
  const idsByText = new Map([...(persisted?.documents ?? [])].map(([id, text]) => [text, id]));
  const replaceTextWithId: Plugin = {
    onParams({ params, setParams }) {
      const byId = { ...params, query: undefined, documentId: idsByText.get(params.query ?? '') };
      if (byId.documentId !== undefined) setParams(byId);
    },
  };
  const http = { spec: true, status: 400 };
  const lookUpId = usePersistedOperations({
    allowArbitraryOperations: !persisted?.only,
    getPersistedOperation: (id) => persisted?.documents.get(id) ?? null,
    extractPersistedOperationId: (params, request, context) =>
      readDocumentId(params, request) ?? defaultExtractPersistedOperationId(params, request, context),
    customErrors: {
      keyNotFound: () =>
        badRequestError(
          400,
          'The request does not specify a GraphQL operation. Send "query" or "documentId".',
        ),
      notFound: {
        message: 'No persisted operation has this ID.',
        extensions: { code: 'PERSISTED_QUERY_NOT_FOUND', http },
      },
      persistedQueryOnly: {
        message: 'This server executes only persisted operations. Send "documentId".',
        extensions: { code: 'PERSISTED_QUERY_ONLY', http },
      },
    },
  });
  return persisted?.only ? [replaceTextWithId, lookUpId] : [lookUpId];
}

function readDocumentId(params: GraphQLParams, { method, url }: Request): string | null {
  if ('documentId' in params && typeof params.documentId === 'string') return params.documentId;
  return method === 'GET' ? new URL(url).searchParams.get('documentId') : null;
}

class PersistedOperationsError extends HubError {
  constructor(issues: readonly string[]) {
    super(
      'PERSISTED_OPERATIONS_INVALID',
      `PERSISTED_OPERATIONS contains operations that do not match the schema (schema.graphql):\n${issues.map((issue) => `  ${issue}`).join('\n')}`,
    );
  }
}

/**
 * Validates every persisted operation against the schema.
 *
 * @throws {PersistedOperationsError} `PERSISTED_OPERATIONS_INVALID`, listing all issues.
 */
export function validatePersistedOperations(
  schema: GraphQLSchema,
  persisted: PersistedOperations | undefined,
): void {
  const issues = [...(persisted?.documents ?? [])].flatMap(([name, document]) =>
    listValidationErrors(schema, document).map((issue) => `${name}: ${issue}`),
  );
  if (issues.length > 0) throw new PersistedOperationsError(issues);
}

function listValidationErrors(schema: GraphQLSchema, document: string): string[] {
  try {
    return validate(schema, parse(document)).map(({ message }) => message);
  } catch (error) {
    if (error instanceof GraphQLError) return [error.message];
    throw error;
  }
}
