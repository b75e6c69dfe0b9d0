import {
  defaultExtractPersistedOperationId,
  usePersistedOperations,
} from '@graphql-yoga/plugin-persisted-operations';
import type { GraphQLParams, Plugin } from 'graphql-yoga';
import type { PersistedOperations } from '../../../config/config.ts';
import { refuse } from './refuse.ts';

/**
 * Lets clients send the ID of a persisted operation, as `documentId` or Apollo's `extensions.persistedQuery`. With
 * `only`, other operations are rejected, but the full text of a persisted operation is still accepted.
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
      keyNotFound: () => refuse(400, 'The request has no operation. Send "query" or "documentId".'),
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
