import { promisify } from 'node:util';
import { gunzip } from 'node:zlib';
import { z } from 'zod';
import { parseJson } from '../../lib/json.ts';
import { sortKeys } from '../lenient-schemas.ts';
import { TransportError, type TransportResponse } from './transport.ts';

const envelope = z.looseObject({ data: z.unknown() });
const failure = z.looseObject({
  message: z.string().nullish(),
  errors: z.record(z.string(), z.coerce.string()).nullish(),
});

/** Parses Proxmox's `{ data }` envelope. Returns undefined if the body has a different format. */
export function parseEnvelope(body: string): { data: unknown } | undefined {
  const parsed = envelope.safeParse(parseJson(body));
  return parsed.success ? { data: parsed.data.data } : undefined;
}

/**
 * Extracts the error message, whose location depends on the Proxmox version: the `message` field, a
 * plain-text body, or the reason phrase. Appends any parameter errors.
 */
export function parseErrorBody({ body, reason }: Pick<TransportResponse, 'body' | 'reason'>) {
  const beginning = body.slice(0, responseLimits.failureCharacters);
  const parsed = failure.safeParse(parseJson(beginning));
  const { message, errors } = parsed.success ? parsed.data : {};
  const parameterErrors = Object.fromEntries(
    Object.entries(sortKeys(errors ?? {})).map(([parameter, detail]) => [parameter, truncate(detail.trim())]),
  );
  const general = message?.trim() || plainText(beginning) || reason.trim();
  const combined = [general, flatten(parameterErrors)].filter(Boolean).join(' ');
  return { message: truncate(combined), parameterErrors };
}

function flatten(errors: Readonly<Record<string, string>>): string {
  return Object.entries(errors)
    .map(([parameter, detail]) => `${parameter}: ${detail.replace(/\s*\n\s*/g, '; ')}`)
    .join(', ');
}

/** Returns the body if it is plain text, or an empty string if it is JSON or an HTML error page. */
function plainText(body: string): string {
  const text = body.trim();
  return text.startsWith('{') || text.startsWith('<') ? '' : text;
}

const unzip = promisify(gunzip);

/**
 * Decompresses a body and decodes it as UTF-8.
 *
 * @throws {TransportError} If the result is too large or the encoding is invalid.
 */
export async function decodeBody(body: Uint8Array, encoding: string | undefined): Promise<string> {
  if (body.byteLength === 0 || encoding === undefined || encoding === 'identity')
    return Buffer.from(body).toString('utf8');
  if (encoding !== 'gzip' && encoding !== 'x-gzip')
    throw decodingError(`the response uses the unsupported encoding "${encoding}"`);
  try {
    return (await unzip(body, { maxOutputLength: responseLimits.bytes })).toString('utf8');
  } catch (error) {
    const isLarge = error instanceof Error && 'code' in error && error.code === 'ERR_BUFFER_TOO_LARGE';
    throw isLarge ? responseTooLargeError() : decodingError('the response cannot be decompressed');
  }
}

function decodingError(message: string): TransportError {
  return new TransportError({ phase: 'exchange', code: 'BROKEN', message: message.slice(0, 100) });
}

/** Limits that stop a malicious or broken server from exhausting memory. Real responses are far smaller. */
export const responseLimits = {
  /** Maximum body size, both before and after decompression. Large enough for 100,000 rows. */
  bytes: 48 * 1024 ** 2,
  rows: 100_000,
  /** Maximum total number of JSON objects, arrays and members. */
  values: 4_000_000,
  /** Maximum number of characters to parse from an error response. */
  failureCharacters: 65_536,
  /** Maximum number of characters of a Proxmox message to include in an error. */
  messageCharacters: 2000,
} as const;

export function responseTooLargeError(): TransportError {
  const megabytes = responseLimits.bytes / 1024 ** 2;
  return new TransportError({
    phase: 'exchange',
    code: 'RESPONSE_TOO_LARGE',
    message: `the response exceeds the limit of ${megabytes} MiB. Check that the host and port belong to a Proxmox VE node`,
  });
}

/**
 * Returns an error message if a body has too many JSON values. Runs before parsing, because compact JSON can
 * use far more memory once parsed.
 */
export function checkValueLimit(body: string): string | undefined {
  if (body.length < responseLimits.values) return undefined;
  let values = 0;
  for (let index = 0; index < body.length; index += 1) {
    const character = body.charCodeAt(index);
    if (character === comma || character === brace || character === bracket) values += 1;
  }
  if (values <= responseLimits.values) return undefined;
  return `the response exceeds the limit of ${responseLimits.values.toLocaleString('en')} values`;
}

/** Returns an error message if a response has too many rows. */
export function checkRowLimit(data: unknown): string | undefined {
  if (!Array.isArray(data) || data.length <= responseLimits.rows) return undefined;
  const [rows, limit] = [data.length, responseLimits.rows].map((count) => count.toLocaleString('en'));
  return `the response has ${rows} rows, which exceeds the limit of ${limit}`;
}

/** Shortens an overlong string and appends an ellipsis. */
export function truncate(text: string, characters: number = responseLimits.messageCharacters): string {
  return text.length <= characters ? text : `${text.slice(0, characters)}…`;
}

const comma = 44;
const bracket = 91;
const brace = 123;
