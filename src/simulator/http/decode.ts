import { unescape } from 'node:querystring';
import { z } from 'zod';
import type { RawParameters, RawValue } from '../api/call.ts';
import type { Behaviour } from '../behaviour.ts';
import { ApiError, HttpError } from '../errors.ts';
import type { RawRequest } from './message.ts';

const methods = ['GET', 'POST', 'PUT', 'DELETE'];
const formType = 'application/x-www-form-urlencoded';

/** Rejects unsupported HTTP methods. */
export function checkMethod(method: string): void {
  if (!methods.includes(method)) throw new HttpError(501, `method '${method}' not available`);
}

/** A parsed API URL, such as `/api2/json/nodes/pve1/qemu?full=1`. */
export interface Address {
  /** The response format named in the URL, such as `json` in `/api2/json`. */
  readonly format: string | undefined;
  /** The decoded path segments that follow `/api2/<format>`. */
  readonly segments: readonly string[];
  /** The request path as it appears in error messages. */
  readonly path: string;
  readonly query: URLSearchParams;
}

/** Parses a request target. Returns undefined if it is outside /api2. */
export function parseAddress(target: string): Address | undefined {
  const [path, query] = splitOnce(target, '?');
  if (!path.startsWith('/api2')) return undefined;
  const match = /^\/api2\/+([a-z][a-z0-9]+)(\/.*)?$/.exec(path);
  const segments = (match?.[2] ?? '')
    .split('/')
    .filter((part) => part !== '')
    .map((part) => unescape(part));
  return { format: match?.[1], segments, path: `/${segments.join('/')}`, query: new URLSearchParams(query) };
}

/** Rejects any Transfer-Encoding, including chunked. */
export function checkTransfer({ headers }: RawRequest): void {
  const encoding = headers?.['transfer-encoding'];
  if (encoding === undefined || encoding === '') return;
  const isChunked = encoding.toLowerCase() === 'chunked';
  const text = isChunked
    ? 'chunked transfer encoding not supported'
    : `Unknown transfer encoding '${encoding}'`;
  throw new HttpError(501, text, text);
}

/** Validates the method, size and content type of a request body before it is read. */
export function checkBody(request: RawRequest, behaviour: Behaviour): void {
  const { method, headers } = request;
  const length = measureBody(request);
  if (length === 0) return;
  if (method !== 'POST' && method !== 'PUT') {
    const text = `Unexpected content for method '${method}'`;
    throw new HttpError(501, text, text);
  }
  if (length > behaviour.bodyLimit) throw new HttpError(501, 'for data too large', 'for data too large');
  const type = headers?.['content-type'];
  if (type !== undefined && readType(type) !== formType && readType(type) !== 'application/json') {
    const text = `upload 'Content-Type '${type}' not implemented`;
    throw new HttpError(506, text, text);
  }
}

function measureBody({ body, headers }: RawRequest): number {
  return body === undefined ? Number(headers?.['content-length'] ?? 0) || 0 : Buffer.byteLength(body);
}

/** Returns the request body, reading it from the socket if necessary. */
export async function receiveBody({ body, receive }: RawRequest): Promise<Buffer> {
  const received = body ?? (await receive?.()) ?? '';
  return typeof received === 'string'
    ? Buffer.from(received)
    : Buffer.from(received.buffer, received.byteOffset, received.length);
}

/** Merges body and query parameters. Query parameters take precedence. */
export async function readParameters(
  request: RawRequest,
  address: Address,
  behaviour: Behaviour,
): Promise<RawParameters> {
  const body = (await receiveBody(request)).toString();
  const { headers } = request;
  const values = new Map<string, RawValue>();
  if (body !== '') {
    const isJson = readType(headers?.['content-type'] ?? '') === 'application/json';
    for (const [name, value] of isJson ? readJson(body, behaviour) : readForm(new URLSearchParams(body))) {
      values.set(name, value);
    }
  }
  for (const [name, value] of readForm(address.query)) values.set(name, value);
  values.delete('_dc');
  return values;
}

function readForm(form: URLSearchParams): Map<string, RawValue> {
  const values = new Map<string, RawValue>();
  for (const name of new Set(form.keys())) {
    const all = form.getAll(name);
    values.set(name, all.length > 1 ? all : (all[0] ?? ''));
  }
  return values;
}

const jsonSchema = z.record(
  z.string(),
  z.union([
    z.string(),
    z.number(),
    z.boolean(),
    z.null(),
    z.array(z.union([z.string(), z.number()]).transform(String)),
  ]),
);

function readJson(body: string, behaviour: Behaviour): Map<string, RawValue> {
  let parsed: unknown;
  try {
    parsed = JSON.parse(body);
  } catch (error) {
    throw describeBrokenJson(body, behaviour, error);
  }
  const checked = jsonSchema.safeParse(parsed);
  if (!checked.success) throw new ApiError(400, 'Parameter verification failed.', {});
  return new Map(
    Object.entries(checked.data).flatMap(([key, value]) => (value === null ? [] : [[key, value] as const])),
  );
}

/** Creates the error that Proxmox returns for a malformed JSON request body. */
function describeBrokenJson(body: string, { brokenJson }: Behaviour, cause: unknown): HttpError {
  const position = Number(/position (\d+)/.exec(cause instanceof Error ? cause.message : '')?.[1] ?? 0);
  const offset = Math.min(position, body.length);
  const rest = body.slice(offset, offset + 20) || '(end of string)';
  const expected =
    body[offset - 1] === '{' || body[offset - 1] === ',' ? `'"' expected` : 'malformed JSON string';
  const location = `at /usr/share/perl5/PVE/APIServer/AnyEvent.pm line ${brokenJson.line}.`;
  const text = `${expected}, at character offset ${offset} (before "${rest}") ${location}\n`;
  return new HttpError(brokenJson.status, text.trimEnd(), text);
}

function readType(header: string): string {
  return (header.split(';')[0] ?? '').trim().toLowerCase();
}

function splitOnce(text: string, separator: string): [string, string] {
  const at = text.indexOf(separator);
  return at < 0 ? [text, ''] : [text.slice(0, at), text.slice(at + 1)];
}
