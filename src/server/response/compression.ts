import { brotliCompressSync, constants, gzipSync } from 'node:zlib';
import Negotiator from 'negotiator';
import type { Reply } from './reply.ts';

/** Supported encodings, in order of preference. */
const encodings = ['br', 'gzip'] as const;
export type ContentEncoding = (typeof encodings)[number];

/** Minimum body length to compress. Shorter bodies already fit into one packet. */
const minCompressibleLength = 1400;

/**
 * The compression function for each encoding. The settings favor speed: a 165 kB page of templates shrinks to
 * a tenth of its size in 0.3 to 0.6 ms.
 */
const compressors: Readonly<Record<ContentEncoding, (body: Buffer) => Buffer>> = {
  br: (body) =>
    brotliCompressSync(body, {
      params: { [constants.BROTLI_PARAM_QUALITY]: 2, [constants.BROTLI_PARAM_SIZE_HINT]: body.length },
    }),
  gzip: (body) => gzipSync(body, { level: 1 }),
};

/** Checks whether a response is uncompressed JSON that is large enough to compress. */
export function isCompressible({ headers, body }: Reply): boolean {
  return (
    body.length >= minCompressibleLength &&
    headers['content-encoding'] === undefined &&
    /\bjson\b/.test(headers['content-type'] ?? '')
  );
}

/** Typing for the `preferred` option of negotiator 1.0, which is missing from `@types/negotiator`. */
interface EncodingNegotiator {
  encoding(available: string[], options: { preferred: string[] }): string | undefined;
}

/** Selects the best encoding allowed by an `Accept-Encoding` header, or undefined for no compression. */
export function negotiateEncoding(accepted: string | string[] | undefined): ContentEncoding | undefined {
  if (accepted === undefined) return undefined;
  const negotiator: EncodingNegotiator = new Negotiator({ headers: { 'accept-encoding': String(accepted) } });
  const available = [...encodings, 'identity'];
  const best = negotiator.encoding(available, { preferred: available });
  return encodings.find((encoding) => encoding === best);
}

/**
 * Adds the `Vary` and `Content-Encoding` headers. For a compressed response, also marks the ETag as weak,
 * because the ETag was computed from the uncompressed body.
 */
export function withEncodingHeaders(
  headers: Reply['headers'],
  encoding: ContentEncoding | undefined,
): Readonly<Record<string, string>> {
  const { vary, etag } = headers;
  const varied = { ...headers, vary: vary === undefined ? 'Accept-Encoding' : `${vary}, Accept-Encoding` };
  if (!encoding) return varied;
  return { ...varied, 'content-encoding': encoding, ...(etag !== undefined && { etag: `W/${etag}` }) };
}

export function compressBody(body: Buffer | string, encoding: ContentEncoding): Buffer {
  return compressors[encoding](Buffer.from(body));
}
