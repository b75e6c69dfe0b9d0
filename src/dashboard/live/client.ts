import { parse, print } from '@0no-co/graphql.web';
import { Client, createRequest, fetchExchange, type AnyVariables, type CombinedError } from '@urql/core';
import type { TadaDocumentNode } from 'gql.tada';
import { outcomeRules, type RuleInput } from './outcome-rules.ts';
import { combineOutcomes, type Outcome } from './outcome.ts';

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

/** The mutations that change nothing, although they have no `dryRun`. */
const checks = new Set(['checkFamilySource', 'diagnoseCluster', 'planLinks']);

/**
 * Sends a mutation whose root field has the alias `payload`, and returns that field together with its outcome. The
 * document need not select errors, warnings or runs.
 *
 * @throws {RequestError} If the request fails or the response contains errors. The code is `OUTCOME_UNKNOWN` if the
 * mutation may have taken effect.
 */
export async function mutate<Payload, Input>(
  document: TadaDocumentNode<{ payload: Payload }, { input: Input }>,
  input: NoInfer<Input>,
): Promise<Payload & Outcome> {
  const source = print(document);
  const [opening = '', name = ''] = /payload: (\w+)[^{]*\{/.exec(source) ?? [];
  const rule = outcomeRules[name];
  const fields = `userErrors { code field message commands } ${rule ? '...Outcome' : ''}`;
  const complete: TadaDocumentNode<{ payload: Payload & Outcome }, { input: Input }> = parse(
    `${source.replace(opening, `$& ${fields}`)} ${rule ? print(rule.fragment) : ''}`,
  );
  const options: RuleInput = Object(input);
  const { payload } = await send(complete, { input }).catch((error: unknown) => {
    throw options.dryRun || checks.has(name) ? error : markUnknownOutcome(error);
  });
  const outcome = combineOutcomes({ userErrors: payload.userErrors, ...rule?.read(payload, options) });
  return { ...payload, ...outcome };
}

function markUnknownOutcome(cause: unknown): unknown {
  if (!(cause instanceof RequestError)) return cause;
  const advice = 'the outcome is unknown. Check whether the action took effect before you try again.';
  if (cause.code === 'SERVER_UNAVAILABLE')
    return new RequestError('OUTCOME_UNKNOWN', `The server did not respond, so ${advice}`, { cause });
  if (cause.code === 'INTERNAL_SERVER_ERROR')
    return new RequestError('OUTCOME_UNKNOWN', `${cause.message}\nAfter this error, ${advice}`, { cause });
  return cause;
}

export const unreachableMessage = 'Cannot reach the server.';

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
    return new RequestError('SERVER_UNAVAILABLE', unreachableMessage, { cause });
  const { status, statusText } = response;
  const message = first?.message ?? `${status} ${statusText}`;
  if (status === 401) return new RequestError('SIGNED_OUT', message, { cause });
  // Without a GraphQL error or a 4xx status, the response was truncated or came from a proxy.
  if (!first && (status < 400 || status >= 500))
    return new RequestError('SERVER_UNAVAILABLE', unreachableMessage, { cause });
  const code = first?.extensions['code'];
  return new RequestError(typeof code === 'string' ? code : 'UNKNOWN', message, { cause });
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
