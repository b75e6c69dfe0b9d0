/** Downloads checksum files, signatures and keys. Images are downloaded by Proxmox, never by this server. */
import { once } from 'node:events';
import { Agent } from 'node:https';
import { isIP } from 'node:net';
import { z } from 'zod';
import { createAddressRule, createCheckedLookup, type AddressRule } from '../../../lib/address-rule.ts';
import { describeError } from '../../../lib/hub-error.ts';
import { openProxyTunnel } from '../../../lib/proxy.ts';
import { isRemoteHttp } from '../../families/index.ts';
import { DiscoveryError } from './errors.ts';

/**
 * Returns the content of a small file.
 *
 * @throws {DiscoveryError} `IMAGE_NOT_FOUND` for HTTP 404 and 410, and `MIRROR_UNREACHABLE` for any other
 * failure. If `signal` is aborted, its reason is thrown instead.
 */
export type Downloader = (url: string, signal?: AbortSignal) => Promise<Uint8Array>;

/** The size limit for checksum files, signatures and keys. Real ones are smaller than 100 KiB. */
export const maxFileBytes = 4 * 2 ** 20;

const maxRedirects = 5;
const redirectStatuses = new Set([301, 302, 303, 307, 308]);
const responseSchema = z.object({
  statusCode: z.number(),
  headers: z.object({ location: z.string().optional() }),
});

interface Limits {
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
  readonly isPublic: AddressRule;
}

/**
 * Returns a downloader that verifies certificates and applies `HTTPS_PROXY` and `NO_PROXY` to HTTPS requests.
 *
 * @param options.timeoutMs - Time limit for one file, including redirects, in milliseconds.
 * @param options.isPublic - Identifies public addresses, which may redirect only to other public addresses.
 */
export function createDownloader({
  timeoutMs = 30_000,
  isPublic = createAddressRule([]),
}: Partial<Omit<Limits, 'signal'>> = {}): Downloader {
  return async (url, signal) => {
    const deadline = AbortSignal.timeout(timeoutMs);
    const limits = { timeoutMs, isPublic, signal: AbortSignal.any(signal ? [signal, deadline] : [deadline]) };
    try {
      return await followRedirects(url, limits);
    } catch (error) {
      signal?.throwIfAborted();
      if (error instanceof DiscoveryError) throw error;
      const reason = deadline.aborted ? `it took longer than ${timeoutMs / 1000} s` : describeError(error);
      throw createFailure(url, reason, error);
    }
  };
}

/** Returns the error for a response whose status is neither 200 nor a redirect. */
export function createStatusError(url: string, status: number): DiscoveryError {
  if (status !== 404 && status !== 410) return createFailure(url, `the server returned HTTP ${status}`);
  return new DiscoveryError(
    'IMAGE_NOT_FOUND',
    `Cannot download ${url}: the server does not have this file (HTTP ${status}). Check the URLs of the family's source, or try again when the mirror is up to date.`,
  );
}

function createFailure(url: string, reason: string, cause?: unknown): DiscoveryError {
  return new DiscoveryError(
    'MIRROR_UNREACHABLE',
    `Cannot download ${url}: ${reason}. Check the URL and this server's network access, or use another mirror.`,
    { cause },
  );
}

/** Messages name only the first URL, because a redirect target may contain an access token. */
async function followRedirects(url: string, limits: Limits): Promise<Uint8Array> {
  let current = new URL(url);
  let mustBePublic = false;
  for (let redirects = 0; redirects <= maxRedirects; redirects += 1) {
    const { status, location, body, wasPublic } = await request(current, mustBePublic, limits);
    if (body !== undefined) return body;
    if (!redirectStatuses.has(status) || location === undefined) throw createStatusError(url, status);
    const next = URL.parse(location, current.href);
    if (next === null || !isSafeRedirect(current, next))
      throw createFailure(url, 'the server redirects to an address that does not use HTTPS');
    current = next;
    mustBePublic ||= wasPublic;
  }
  throw createFailure(url, `the server redirects more than ${maxRedirects} times`);
}

/** Returns whether the target of a redirect is protected in transit at least as well as its source. */
function isSafeRedirect(from: URL, to: URL): boolean {
  if (to.protocol === 'https:') return true;
  if (to.protocol !== 'http:' || from.protocol !== 'http:') return false;
  return isRemoteHttp(from.href) || !isRemoteHttp(to.href);
}

interface Reply {
  readonly status: number;
  readonly wasPublic: boolean;
  readonly location?: string;
  readonly body?: Uint8Array;
}

/** Sends one GET request. Reads the body only if the status is 200. */
async function request(url: URL, mustBePublic: boolean, limits: Limits): Promise<Reply> {
  // Loaded on demand, because every command that uses the API imports this module.
  const { default: got } = await import('got');
  limits.signal.throwIfAborted();
  const target = { host: url.hostname.replaceAll(/[[\]]/g, ''), port: Number(url.port || 443) };
  const check = (address: string) => {
    if (mustBePublic && !limits.isPublic(address, target.host))
      throw new Error('the server redirects from a public to a private address');
  };
  if (isIP(target.host)) check(target.host);
  const socket = url.protocol === 'https:' ? await openProxyTunnel(target, limits) : undefined;
  const stream = got.stream(url, {
    // A pooled connection would bypass the DNS lookup.
    agent: { http: false, https: new Agent({ socket, rejectUnauthorized: true }) },
    dnsLookup: createCheckedLookup(check),
    headers: { 'user-agent': 'template-hub' },
    // A signature covers the exact bytes of the file.
    decompress: false,
    followRedirect: false,
    throwHttpErrors: false,
    signal: limits.signal,
  });
  // A malformed body can fail the stream before it has a reader, which would crash the process. The reader still
  // gets the error.
  stream.on('error', () => undefined);
  try {
    const event: unknown[] = await once(stream, 'response');
    const { statusCode: status, headers } = responseSchema.parse(event[0]);
    // Only the proxy knows the address of a host name behind it, so such a host counts as public.
    const address = (socket ? target.host : stream.ip) ?? '';
    const wasPublic = !isIP(address) || limits.isPublic(address, target.host);
    const body = status === 200 ? await readBody(stream) : undefined;
    return { status, wasPublic, location: headers.location, body };
  } finally {
    stream.destroy();
    socket?.destroy();
  }
}

async function readBody(stream: AsyncIterable<Uint8Array>): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of stream) {
    bytes += chunk.length;
    if (bytes > maxFileBytes)
      throw new Error(`it is larger than ${maxFileBytes / 2 ** 20} MiB, so it is not a checksum file or key`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}
