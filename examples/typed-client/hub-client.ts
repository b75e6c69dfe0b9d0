import { initGraphQLTada, type TadaDocumentNode } from 'gql.tada';
import { print } from 'graphql';
import { createClient } from 'graphql-sse';
import { z } from 'zod';
import type { Introspection } from './generated/introspection.ts';

/** Parses a GraphQL document and infers its variable and result types. */
export const graphql = initGraphQLTada<{
  introspection: Introspection;
  /** BigInt values are numbers within the safe integer range, and strings beyond it. */
  scalars: { DateTime: string; BigInt: number | string };
}>();

/** Connection settings. */
export interface HubAddress {
  /** Base URL, such as `http://127.0.0.1:8080`. */
  readonly url: string;
  /** API token, if the server requires authentication. */
  readonly token?: string;
}

/** A typed GraphQL client for Template Hub. */
export interface HubClient {
  /**
   * Sends a query or a mutation.
   *
   * @throws {HubResponseError} if the response has errors. Mutations return correctable errors in `userErrors`.
   */
  request<Result, Variables>(
    document: TadaDocumentNode<Result, Variables>,
    variables: Variables,
  ): Promise<Result>;
  /** Yields the current state and then each update. Leaving the loop ends the subscription. */
  watch<Result, Variables extends Record<string, unknown>>(
    document: TadaDocumentNode<Result, Variables>,
    variables: Variables,
  ): AsyncIterable<Result>;
}

/** A GraphQL error response. `codes` contains each error's `extensions.code`. */
export class HubResponseError extends Error {
  readonly codes: readonly string[];

  constructor(errors: readonly HubError[]) {
    super(errors.map(({ message }) => message).join('; '));
    this.codes = errors.map(({ extensions }) => extensions.code);
  }
}

const hubError = z.object({ message: z.string(), extensions: z.object({ code: z.string() }) });
type HubError = z.output<typeof hubError>;
const failure = z.object({ errors: z.array(hubError).min(1) });

/** Creates a client that uses fetch for requests and server-sent events for subscriptions. */
export function createHubClient({ url, token }: HubAddress): HubClient {
  const endpoint = `${url}/graphql`;
  const headers: Record<string, string> = token === undefined ? {} : { authorization: `Bearer ${token}` };
  return {
    request: async (document, variables) => {
      const response = await fetch(endpoint, {
        method: 'POST',
        headers: { ...headers, 'content-type': 'application/json' },
        body: JSON.stringify({ query: print(document), variables }),
      });
      return readResult(document, await response.json());
    },
    watch: async function* (document, variables) {
      const client = createClient({ url: endpoint, headers });
      try {
        const results = client.iterate({ query: print(document), variables });
        for await (const result of results) yield readResult(document, result);
      } finally {
        client.dispose();
      }
    },
  };
}

/** Returns the data of a response. The document is used only to infer the result type. */
function readResult<Result, Variables>(
  _document: TadaDocumentNode<Result, Variables>,
  body: unknown,
): Result {
  const failed = failure.safeParse(body);
  if (failed.success) throw new HubResponseError(failed.data.errors);
  const { data } = z.object({ data: z.looseObject({}) }).parse(body);
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the GraphQL schema guarantees the result's shape
  return data as Result;
}
