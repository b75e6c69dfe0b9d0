/** The web servers that simulated nodes download from. */
import { get as getHttp, type IncomingMessage, STATUS_CODES } from 'node:http';
import { get as getHttps } from 'node:https';
import { buffer } from 'node:stream/consumers';
import { z } from 'zod';
import { isLoopbackAddress } from '../lib/address-rule.ts';
import { HubError } from '../lib/hub-error.ts';

export interface WebRequest {
  readonly method: 'GET' | 'HEAD';
  readonly verifyCertificates: boolean;
  readonly signal?: AbortSignal | undefined;
}

export interface WebResponse {
  readonly status: number;
  readonly body: Uint8Array;
  /** The HTTP reason phrase. Defaults to the standard phrase. */
  readonly reason?: string | undefined;
  readonly contentType?: string | undefined;
  /** The target of a redirect, which the node follows. */
  readonly location?: string | undefined;
  /** The size in bytes of the file that `body` stands for. Defaults to the length of `body`. */
  readonly size?: number | undefined;
}

/**
 * Serves a node's request. A rejection simulates an unknown host, unless the error's `code` is
 * `ECONNREFUSED` or names a certificate error.
 */
export type Download = (url: string, request: WebRequest) => Promise<WebResponse>;

/** Sends a real request to a loopback address. All other hosts are unknown. */
export const downloadFromLoopback: Download = async (url, { method, verifyCertificates, signal }) => {
  const { hostname, protocol } = new URL(url);
  if (hostname !== 'localhost' && !isLoopbackAddress(hostname.replace(/^\[|\]$/g, '')))
    throw new HubError('ENOTFOUND', `The simulator downloads only from loopback, not from ${hostname}.`);
  const options = { method, signal, agent: false, rejectUnauthorized: verifyCertificates };
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    (protocol === 'https:' ? getHttps : getHttp)(url, options, resolve).on('error', reject);
  });
  const { statusCode: status = 0, statusMessage: reason, headers } = response;
  const { 'content-type': contentType, 'content-length': length, location } = headers;
  const body = await buffer(response);
  return { status, reason, contentType, location, body, size: Number(length ?? body.length) };
};

export type WebFailure = 'unknown-host' | 'refused' | 'untrusted';

/** One request of a download, with the response or the reason why there is none. */
export interface Hop {
  readonly url: URL;
  readonly result: (WebResponse & { readonly reason: string; readonly size: number }) | WebFailure;
}

const maxRedirects = 20;

/** Requests a URL and follows its redirects. Rejects only if the signal aborts. */
export async function visit(
  download: Download,
  url: string,
  request: WebRequest,
): Promise<{ readonly redirects: readonly Hop[]; readonly last: Hop }> {
  const { signal } = request;
  const aborted = Promise.withResolvers<WebFailure>();
  signal?.addEventListener('abort', () => aborted.resolve('refused'));
  const redirects: Hop[] = [];
  for (let target = URL.parse(url) ?? new URL('http://invalid'); ;) {
    const result = await Promise.race([send(download, target, request), aborted.promise]);
    signal?.throwIfAborted();
    const last = { url: target, result };
    const location = typeof result === 'string' ? undefined : result.location;
    const next = location === undefined ? null : URL.parse(location, target.href);
    if (!next || redirects.length === maxRedirects) return { redirects, last };
    redirects.push(last);
    target = next;
  }
}

async function send(download: Download, url: URL, request: WebRequest): Promise<Hop['result']> {
  try {
    const response = await download(url.href, request);
    const { status, body, reason = STATUS_CODES[status] ?? '', size = body.length } = response;
    return { ...response, reason, size };
  } catch (error) {
    const code = z.object({ code: z.string() }).safeParse(error).data?.code ?? '';
    if (code.startsWith('ECONN')) return 'refused';
    return /CERT|SIGNATURE/.test(code) ? 'untrusted' : 'unknown-host';
  }
}

export function readPort({ port, protocol }: URL): string {
  return port || (protocol === 'https:' ? '443' : '80');
}
