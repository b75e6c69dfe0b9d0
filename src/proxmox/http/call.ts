import type { ZodType } from 'zod';
import { HubError } from '../../lib/hub-error.ts';
import type { ProxmoxErrorCode } from '../errors.ts';
import type { HttpMethod } from './transport.ts';

/** A request parameter. Booleans are sent as 1 or 0, arrays are comma-separated, and undefined is omitted. */
export type ParameterValue = string | number | boolean | readonly string[] | undefined;

export type Parameters = Readonly<Record<string, ParameterValue>>;

/** Options accepted by every endpoint function. */
export interface CallOptions {
  signal?: AbortSignal;
  /** Overrides the client's response timeout. */
  timeoutMs?: number;
}

/** An API request and its response schema. */
export interface Call<Result> extends CallOptions {
  method: HttpMethod;
  /** The request path below `/api2/json`, with a leading slash. Use `buildPath` for variable segments. */
  path: string;
  parameters?: Parameters;
  /** A file to send after the parameters, as `multipart/form-data`. */
  file?: File;
  /** Parameter values to redact from errors. */
  secrets?: readonly string[];
  /** Validates and normalizes the response's `data` field. */
  schema: ZodType<Result>;
  /** Called immediately before the request is sent. If the callback throws, the request is cancelled. */
  beforeSending?: () => void;
  /** Error codes to retry in addition to connection errors. */
  retryOn?: readonly ProxmoxErrorCode[];
}

export function get<Result>(
  path: string,
  schema: ZodType<Result>,
  options?: CallOptions & Pick<Call<Result>, 'parameters' | 'retryOn'>,
): Call<Result> {
  return { method: 'GET', path, schema, ...options };
}

/**
 * Percent-encodes and joins path segments: `buildPath('nodes', 'pve1')` returns `/nodes/pve1`.
 *
 * @throws {HubError} `BAD_PATH` if a segment is empty, `.` or `..`, which would address a different resource.
 */
export function buildPath(...parts: readonly (string | number)[]): string {
  return parts.map((part) => `/${encodePart(String(part))}`).join('');
}

function encodePart(part: string): string {
  if (/^\.{0,2}$/.test(part))
    throw new HubError('BAD_PATH', `"${part}" is not a valid segment of a Proxmox API path.`);
  return encodeURIComponent(part);
}

/**
 * Form-encodes parameters in order, omitting undefined values. Booleans become 1 or 0, because some Proxmox
 * versions reject `true`.
 */
export function encodeForm(parameters: Parameters = {}): string {
  return Object.entries(parameters)
    .flatMap(([key, value]) =>
      value === undefined ? [] : [`${encodeURIComponent(key)}=${encodeURIComponent(encodeValue(value))}`],
    )
    .join('&');
}

function encodeValue(value: NonNullable<ParameterValue>): string {
  if (typeof value === 'boolean') return value ? '1' : '0';
  if (typeof value === 'object') return value.join(',');
  return String(value);
}

/**
 * Encodes an upload as `multipart/form-data`. Proxmox requires the parameters in a fixed order, followed by the
 * file in a part named `filename`, and rejects a chunked body.
 */
export async function encodeUpload(
  parameters: Parameters,
  file: File,
): Promise<{ type: string; body: Uint8Array }> {
  const form = new FormData();
  for (const [key, value] of Object.entries(parameters))
    if (value !== undefined) form.append(key, encodeValue(value));
  form.append('filename', file);
  const encoded = new Response(form);
  return { type: encoded.headers.get('content-type') ?? '', body: await encoded.bytes() };
}
