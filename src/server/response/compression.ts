import { brotliCompressSync, constants, gzipSync } from 'node:zlib';
import Negotiator from 'negotiator';
import type { Reply } from './reply.ts';

/** Ways to send an answer in fewer bytes, the better one first. */
const encodings = ['br', 'gzip'] as const;
export type ContentEncoding = (typeof encodings)[number];

/** Shorter answers go into one packet as they are, characters. */
const minCompressibleLength = 1400;

/** The fastest that make a page of templates ten times smaller: 0.3 to 0.6 ms for 165 kB. */
const compressors: Readonly<Record<ContentEncoding, (body: Buffer) => Buffer>> = {
  br: (body) =>
    brotliCompressSync(body, {
      params: { [constants.BROTLI_PARAM_QUALITY]: 2, [constants.BROTLI_PARAM_SIZE_HINT]: body.length },
    }),
  gzip: (body) => gzipSync(body, { level: 1 }),
};

/** Whether an answer is compressed for those who take that. */
export function isCompressible({ headers, body }: Reply): boolean {
  return (
    body.length >= minCompressibleLength &&
    headers['content-encoding'] === undefined &&
    /\bjson\b/.test(headers['content-type'] ?? '')
  );
}

/** Adds the `preferred` option of negotiator 1.0, which `@types/negotiator` lacks. */
interface EncodingNegotiator {
  encoding(available: string[], options: { preferred: string[] }): string | undefined;
}

/** The best encoding that a client takes, by its header Accept-Encoding; undefined for none. */
export function negotiateEncoding(accepted: string | string[] | undefined): ContentEncoding | undefined {
  if (accepted === undefined) return undefined;
  const negotiator: EncodingNegotiator = new Negotiator({ headers: { 'accept-encoding': String(accepted) } });
  const available = [...encodings, 'identity'];
  const best = negotiator.encoding(available, { preferred: available });
  return encodings.find((encoding) => encoding === best);
}

/**
 * The headers of a compressible answer in an encoding. Its ETag becomes a weak one: the bytes are others, what they say is
 * the same.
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

/** Compresses a body. */
export function compressBody(body: Buffer | string, encoding: ContentEncoding): Buffer {
  return compressors[encoding](Buffer.from(body));
}
