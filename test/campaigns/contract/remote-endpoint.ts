import type { RecordedLine, RecordedRequest } from './line-formats.ts';

/** The `target-endpoint` parameter of `remote_migrate`. */
export interface RecordedEndpoint {
  readonly host: string;
  readonly token: { readonly user: string; readonly id: string } | undefined;
  readonly fingerprint: string | undefined;
}

/** Returns whether a request is a remote migration. */
export function isRemote({ path }: Pick<RecordedRequest, 'path'>): boolean {
  return /\/remote_migrate(?:\?|$)/.test(path);
}

/** Parses the target endpoint of a remote migration. Returns undefined for other requests. */
export function readEndpoint(request: RecordedRequest): RecordedEndpoint | undefined {
  const text = isRemote(request) ? new URLSearchParams(request.body ?? '').get('target-endpoint') : null;
  if (text === null) return undefined;
  const find = (key: string): string | undefined => new RegExp(`(?:^|,)${key}=([^,]+)`).exec(text)?.[1];
  const [, user, id] = /([^=!]+@[^=!]+)!([^=]+)=/.exec(find('apitoken') ?? '') ?? [];
  const token = user === undefined || id === undefined ? undefined : { user, id };
  return { host: find('host') ?? '', token, fingerprint: find('fingerprint') };
}

/** Placeholder for redacted secrets in recordings. */
const SECRET = '<uuid>';

/**
 * Returns the request body with the redacted token secret restored. If Proxmox rejected the secret, the
 * placeholder remains so that the simulator rejects it too.
 */
export async function fillSecret(
  { request, response }: RecordedLine,
  findSecret: (token: { user: string; id: string }, host: string) => Promise<string>,
): Promise<string | null> {
  const endpoint = readEndpoint(request);
  const isRejected = response.reason.startsWith('401 Authentication failed');
  if (endpoint?.token === undefined || isRejected || !request.body?.includes(SECRET)) return request.body;
  return request.body.replace(SECRET, await findSecret(endpoint.token, endpoint.host));
}
