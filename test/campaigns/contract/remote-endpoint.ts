import type { RecordedLine, RecordedRequest } from './line-formats.ts';

/** Where a request sends a guest: the parameter `target-endpoint` of `remote_migrate`. */
export interface RecordedEndpoint {
  readonly host: string;
  readonly token: { readonly user: string; readonly id: string } | undefined;
  readonly fingerprint: string | undefined;
}

/** Whether a request sends a guest to another installation. */
export function isRemote({ path }: Pick<RecordedRequest, 'path'>): boolean {
  return /\/remote_migrate(?:\?|$)/.test(path);
}

/** Reads the endpoint of such a request; undefined for all others. */
export function readEndpoint(request: RecordedRequest): RecordedEndpoint | undefined {
  const text = isRemote(request) ? new URLSearchParams(request.body ?? '').get('target-endpoint') : null;
  if (text === null) return undefined;
  const find = (key: string): string | undefined => new RegExp(`(?:^|,)${key}=([^,]+)`).exec(text)?.[1];
  const [, user, id] = /([^=!]+@[^=!]+)!([^=]+)=/.exec(find('apitoken') ?? '') ?? [];
  const token = user === undefined || id === undefined ? undefined : { user, id };
  return { host: find('host') ?? '', token, fingerprint: find('fingerprint') };
}

/** The word that stands for a secret in a recording. */
const SECRET = '<uuid>';

/**
 * The body with the secret of the endpoint's token, which recordings leave out. One that the real server refused stays
 * out: it is wrong here, too.
 */
export async function fillSecret(
  { request, response }: RecordedLine,
  findSecret: (token: { user: string; id: string }, host: string) => Promise<string>,
): Promise<string | null> {
  const endpoint = readEndpoint(request);
  const isRefused = response.reason.startsWith('401 Authentication failed');
  if (endpoint?.token === undefined || isRefused || !request.body?.includes(SECRET)) return request.body;
  return request.body.replace(SECRET, await findSecret(endpoint.token, endpoint.host));
}
