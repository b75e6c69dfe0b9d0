import { print } from '@0no-co/graphql.web';
import type { TadaDocumentNode } from 'gql.tada';

/** URL length limit for GET requests, in characters. Longer queries are sent with POST. */
const maxUrlLength = 6000;

interface GraphqlResponse<Data> {
  readonly data?: Data | null;
  readonly errors?: readonly ResponseError[];
}

/**
 * Sends a query or mutation. Short queries use GET so that the browser can cache the response and revalidate
 * it with If-None-Match.
 *
 * @throws {RequestError} If the request fails or the response contains errors.
 */
export async function send<Data, Variables>(
  document: TadaDocumentNode<Data, Variables>,
  variables: Variables,
): Promise<Data> {
  const query = print(document);
  const parameters = new URLSearchParams({ query, variables: JSON.stringify(variables) });
  const url = `/graphql?${parameters}`;
  const isShort = query.startsWith('query') && url.length < maxUrlLength;
  const { response, result } = await (isShort ? fetchGraphql<Data>(url) : post<Data>({ query, variables }));
  if (result.errors || !result.data) throw toRequestError(response, result.errors);
  return result.data;
}

function post<Data>(body: object) {
  const headers = { 'content-type': 'application/json' };
  return fetchGraphql<Data>('/graphql', { method: 'POST', headers, body: JSON.stringify(body) });
}

async function fetchGraphql<Data>(url: string, options?: RequestInit) {
  try {
    const response = await fetch(url, options);
    const result: GraphqlResponse<Data> = await response.json();
    return { response, result };
  } catch (error) {
    throw new RequestError('SERVER_UNAVAILABLE', String(error));
  }
}

/** A failed GraphQL request. */
export class RequestError extends Error {
  /** The response's `extensions.code`, or a client code such as `SERVER_UNAVAILABLE` or `SIGNED_OUT`. */
  readonly code: string;

  constructor(code: string, message: string) {
    super(message);
    this.name = 'RequestError';
    this.code = code;
  }
}

export interface ResponseError {
  readonly message: string;
  readonly extensions?: { readonly code?: string };
}

function toRequestError(
  { status, statusText }: Response,
  errors: readonly ResponseError[] = [],
): RequestError {
  const [first] = errors;
  const code = status === 401 ? 'SIGNED_OUT' : (first?.extensions?.code ?? 'UNKNOWN');
  return new RequestError(code, first?.message ?? `${status} ${statusText}`);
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
