import { promisify } from 'node:util';
import { gunzip } from 'node:zlib';
import { z } from 'zod';
import { TransportError, type TransportResponse } from './transport.ts';

/** The server's words about a failure. */
export interface ErrorBody {
  message: string;
  parameterErrors: Readonly<Record<string, string>>;
}

const envelope = z.looseObject({ data: z.unknown() });
const failure = z.looseObject({
  message: z.string().nullish(),
  errors: z.record(z.string(), z.coerce.string()).nullish(),
});

/** The `data` of a good answer, wrapped so that null is told from nothing. Undefined when it is not Proxmox's JSON. */
export function parseEnvelope(body: string): { data: unknown } | undefined {
  const parsed = envelope.safeParse(parseJson(body));
  return parsed.success ? { data: parsed.data.data } : undefined;
}

/**
 * The server's words, from wherever its version puts them: `message`, then `errors`, then a body of plain text, then the
 * reason phrase.
 */
export function parseErrorBody({ body, reason }: Pick<TransportResponse, 'body' | 'reason'>): ErrorBody {
  const beginning = body.slice(0, responseLimits.failureCharacters);
  const parsed = failure.safeParse(parseJson(beginning));
  const { message, errors } = parsed.success ? parsed.data : {};
  const parameterErrors = Object.fromEntries(
    Object.entries(errors ?? {}).map(([parameter, why]) => [parameter, truncate(why.trim())]),
  );
  const general = message?.trim() || plainText(beginning) || reason.trim();
  const words = [general, flatten(parameterErrors)].filter(Boolean).join(' ');
  return { message: truncate(words), parameterErrors };
}

function flatten(errors: Readonly<Record<string, string>>): string {
  return Object.entries(errors)
    .map(([parameter, why]) => `${parameter}: ${why.replace(/\s*\n\s*/g, '; ')}`)
    .join(', ');
}

/** Text that the HTTP layer sends in place of JSON; a page of some proxy on the way is none. */
function plainText(body: string): string {
  const text = body.trim();
  return text.startsWith('{') || text.startsWith('<') ? '' : text;
}

function parseJson(body: string): unknown {
  try {
    return JSON.parse(body);
  } catch (error) {
    // The parser's text quotes the body, which may hold a ticket: what is not JSON is simply no answer.
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

const unzip = promisify(gunzip);

/** The text of a body. Throws a TransportError when it grows beyond all measure, or is not compressed as it says. */
export async function decodeBody(body: Uint8Array, encoding: string | undefined): Promise<string> {
  if (body.byteLength === 0 || encoding === undefined || encoding === 'identity')
    return Buffer.from(body).toString('utf8');
  if (encoding !== 'gzip' && encoding !== 'x-gzip')
    throw decodingError(`the answer is compressed by "${encoding}"`);
  try {
    return (await unzip(body, { maxOutputLength: responseLimits.bytes })).toString('utf8');
  } catch (error) {
    const isLarge = error instanceof Error && 'code' in error && error.code === 'ERR_BUFFER_TOO_LARGE';
    throw isLarge ? responseTooLargeError() : decodingError('the answer cannot be decompressed');
  }
}

function decodingError(message: string): TransportError {
  return new TransportError({ phase: 'exchange', code: 'BROKEN', message: message.slice(0, 100) });
}

/** What an answer may hold at most. Real ones are far below; a hostile or broken server must not fill our memory. */
export const responseLimits = {
  /** On the way, and again after decompression: a hundred thousand rows fit in. */
  bytes: 48 * 1024 ** 2,
  rows: 100_000,
  /** Objects, lists and their members. */
  values: 4_000_000,
  /** Of a failed answer; the rest is not looked at. */
  failureCharacters: 65_536,
  /** Of the server's words in an error. */
  messageCharacters: 2000,
} as const;

/** The answer is larger than any of Proxmox is. */
export function responseTooLargeError(): TransportError {
  const megabytes = responseLimits.bytes / 1024 ** 2;
  return new TransportError({
    phase: 'exchange',
    code: 'ANSWER_TOO_LARGE',
    message: `the answer is larger than ${megabytes} MiB and was not read to its end; is host and port that of a Proxmox VE node?`,
  });
}

/** Why a good answer is too much to be read, by its text: JSON of few bytes may become very many values. Pure. */
export function checkValueLimit(body: string): string | undefined {
  if (body.length < responseLimits.values) return undefined;
  let values = 0;
  for (let index = 0; index < body.length; index += 1) {
    const character = body.charCodeAt(index);
    if (character === comma || character === brace || character === bracket) values += 1;
  }
  if (values <= responseLimits.values) return undefined;
  return `the answer holds more than ${responseLimits.values.toLocaleString('en')} values and is not read`;
}

/** Why the data of an answer is too much. Pure. */
export function checkRowLimit(data: unknown): string | undefined {
  if (!Array.isArray(data) || data.length <= responseLimits.rows) return undefined;
  const [rows, most] = [data.length, responseLimits.rows].map((count) => count.toLocaleString('en'));
  return `the list has ${rows} rows; Template Hub reads at most ${most}, and takes none of them`;
}

/** At most so many characters, marked where something is left out. */
export function truncate(text: string, characters: number = responseLimits.messageCharacters): string {
  return text.length <= characters ? text : `${text.slice(0, characters)}…`;
}

const comma = 44;
const bracket = 91;
const brace = 123;
