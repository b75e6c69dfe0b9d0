import { print } from '@0no-co/graphql.web';
import type { TadaDocumentNode } from 'gql.tada';

/** Longest URL that is sent, characters; longer questions go by POST. */
const maxUrlLength = 6000;

/** What the server answers to a document, by its schema. */
interface GraphqlResponse<Data> {
  readonly data?: Data | null;
  readonly errors?: readonly ResponseError[];
}

/**
 * Asks a query, or has a mutation done. Questions that fit go by GET: the browser then keeps the answers, and asks with
 * If-None-Match.
 *
 * @throws {Fault} when there is no answer, or only a part of one.
 */
export async function send<Data, Variables>(
  document: TadaDocumentNode<Data, Variables>,
  variables: Variables,
): Promise<Data> {
  const query = print(document);
  const parameters = new URLSearchParams({ query, variables: JSON.stringify(variables) });
  const url = `/graphql?${parameters}`;
  const isShort = query.startsWith('query') && url.length < maxUrlLength;
  const { response, answer } = await (isShort ? fetchGraphql<Data>(url) : post<Data>({ query, variables }));
  if (answer.errors || !answer.data) throw toRequestError(response, answer.errors);
  return answer.data;
}

function post<Data>(body: object) {
  const headers = { 'content-type': 'application/json' };
  return fetchGraphql<Data>('/graphql', { method: 'POST', headers, body: JSON.stringify(body) });
}

async function fetchGraphql<Data>(url: string, options?: RequestInit) {
  try {
    const response = await fetch(url, options);
    const answer: GraphqlResponse<Data> = await response.json();
    return { response, answer };
  } catch (error) {
    throw new RequestError('SERVER_AWAY', String(error));
  }
}

/** Why a question was not answered. */
export class RequestError extends Error {
  /** A word for programs: `extensions.code` of the answer, or SERVER_AWAY, or SIGNED_OUT. */
  readonly code: string;

  constructor(code: string, message: string) {
    super(message);
    this.name = 'Fault';
    this.code = code;
  }
}

/** An error in an answer, as far as it is used. */
export interface ResponseError {
  readonly message: string;
  readonly extensions?: { readonly code?: string };
}

/** Why an answer is none. */
function toRequestError(
  { status, statusText }: Response,
  errors: readonly ResponseError[] = [],
): RequestError {
  const [first] = errors;
  const code = status === 401 ? 'SIGNED_OUT' : (first?.extensions?.code ?? 'UNKNOWN');
  return new RequestError(code, first?.message ?? `${status} ${statusText}`);
}

/** A page of a connection. */
export interface ConnectionPage<Row> {
  readonly nodes: readonly Row[];
  readonly pageInfo: { readonly hasNextPage: boolean; readonly endCursor: string | null };
}

/** Asks for page after page until there is none left, or `most` rows are there: then it is not complete. */
export async function collectPages<Row>(
  ask: (after: string | null) => Promise<ConnectionPage<Row>>,
  most: number,
): Promise<{ rows: Row[]; isComplete: boolean }> {
  const rows: Row[] = [];
  for (let after: string | null = null; ;) {
    const { nodes, pageInfo } = await ask(after);
    rows.push(...nodes);
    if (!pageInfo.hasNextPage) return { rows, isComplete: true };
    if (rows.length >= most) return { rows, isComplete: false };
    after = pageInfo.endCursor;
  }
}
