import { parse, print } from '@0no-co/graphql.web';
import { Client, createRequest, fetchExchange, type AnyVariables, type CombinedError } from '@urql/core';
import type { TadaDocumentNode } from 'gql.tada';

/**
 * The GraphQL client. Short queries use GET, so the browser caches their responses and revalidates them with
 * If-None-Match.
 */
const client = new Client({
  // The browser resolves this URL against the document's base path.
  url: 'graphql',
  exchanges: [fetchExchange],
  fetchOptions: { headers: { accept: 'application/json' } },
  fetch: fetchWithReason,
});

/** Returns the reason in a response of the form `{"error": "…"}`, with which the server refuses a request. */
export async function readRefusal(response: Response): Promise<string | undefined> {
  const body: unknown = await response.json().catch(() => undefined);
  const reason: unknown = Object(body).error;
  return typeof reason === 'string' ? reason : undefined;
}

/** Presents the reason for a refusal as a GraphQL error, because urql discards every other body. */
async function fetchWithReason(url: RequestInfo | URL, options?: RequestInit): Promise<Response> {
  const response = await fetch(url, options);
  const { status } = response;
  const message = status >= 400 && status < 500 && (await readRefusal(response.clone()));
  return message ? Response.json({ errors: [{ message }] }, { status }) : response;
}

let requestCount = 0;

/**
 * Sends a query or mutation.
 *
 * @throws {RequestError} If the request fails or the response contains errors.
 */
export async function send<Data, Variables extends AnyVariables>(
  document: TadaDocumentNode<Data, Variables>,
  variables: Variables,
): Promise<Data> {
  // A unique key prevents urql from reusing a request in flight, whose response may predate a change.
  const request = { ...createRequest<Data, Variables>(document, variables), key: ++requestCount };
  const isMutation = document.definitions
    .flatMap((node): string[] => ('operation' in node ? [node.operation] : []))
    .includes('mutation');
  const { data, error } = await (
    isMutation ? client.executeMutation(request) : client.executeQuery(request)
  ).toPromise();
  if (error) throw toRequestError(error);
  if (!data) throw new RequestError('UNKNOWN', 'The server returned no data.');
  return data;
}

/** An error that the user can correct, and the path of the input field it refers to. */
export interface FieldError {
  readonly field: readonly string[] | null;
  readonly message: string;
  readonly commands?: readonly string[];
}

type WithErrors<Payload> = Payload & { readonly userErrors: readonly FieldError[] };

/**
 * Sends a mutation whose root field has the alias `payload`, and returns that field with its `userErrors`, which
 * the document need not select.
 *
 * @throws {RequestError} If the request fails or the response contains errors.
 */
export async function mutate<Payload, Input>(
  document: TadaDocumentNode<{ payload: Payload }, { input: Input }>,
  input: NoInfer<Input>,
): Promise<WithErrors<Payload>> {
  const withErrors: TadaDocumentNode<{ payload: WithErrors<Payload> }, { input: Input }> = parse(
    print(document).replace(/payload:[^{]*\{/, '$& userErrors { field message commands }'),
  );
  return (await send(withErrors, { input })).payload;
}

/** A failed GraphQL request. */
export class RequestError extends Error {
  /** The response's `extensions.code`, or a client code such as `SERVER_UNAVAILABLE` or `SIGNED_OUT`. */
  readonly code: string;

  constructor(code: string, message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = 'RequestError';
    this.code = code;
  }
}

function toRequestError(cause: CombinedError): RequestError {
  const {
    response,
    graphQLErrors: [first],
  } = cause;
  if (!(response instanceof Response))
    return new RequestError('SERVER_UNAVAILABLE', cause.message, { cause });
  const { status, statusText } = response;
  const message = first?.message ?? `${status} ${statusText}`;
  if (status === 401) return new RequestError('SIGNED_OUT', message, { cause });
  // Without a GraphQL error or a 4xx status, the response was truncated or came from a proxy.
  const fallback = first || (status >= 400 && status < 500) ? 'UNKNOWN' : 'SERVER_UNAVAILABLE';
  const code = first?.extensions['code'];
  return new RequestError(typeof code === 'string' ? code : fallback, message, { cause });
}

export interface ConnectionPage<Row> {
  readonly nodes: readonly Row[];
  readonly pageInfo: { readonly hasNextPage: boolean; readonly endCursor: string | null };
}

/** Fetches all pages of a list. If `maxRows` is reached first, stops and sets `isComplete` to false. */
export async function collectPages<Row>(
  fetchPage: (after: string | null) => Promise<ConnectionPage<Row>>,
  maxRows: number,
): Promise<{ rows: Row[]; isComplete: boolean }> {
  const rows: Row[] = [];
  for (let after: string | null = null; ;) {
    const { nodes, pageInfo } = await fetchPage(after);
    rows.push(...nodes);
    if (!pageInfo.hasNextPage) return { rows, isComplete: true };
    if (rows.length >= maxRows) return { rows, isComplete: false };
    after = pageInfo.endCursor;
  }
}
