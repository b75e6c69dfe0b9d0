import type { ZodType } from 'zod';
import { HubError } from '../../lib/hub-error.ts';
import type { ProxmoxErrorCode } from '../errors.ts';
import type { HttpMethod } from './transport.ts';

/** A parameter as Proxmox takes it: booleans become 1 or 0, lists are joined by commas, undefined is not sent. */
export type ParameterValue = string | number | boolean | readonly string[] | undefined;

export type Parameters = Readonly<Record<string, ParameterValue>>;

/** Options of every endpoint. */
export interface CallOptions {
  signal?: AbortSignal;
  /** Milliseconds to wait for the answer, in place of the client's own limit. */
  timeoutMs?: number;
}

/** One request to the API and the shape of its answer. */
export interface Call<Result> extends CallOptions {
  method: HttpMethod;
  /** Below `/api2/json`, with a slash first; parts made by `buildPath`. */
  path: string;
  parameters?: Parameters;
  /** Texts among the parameters that must not appear in errors. */
  secrets?: readonly string[];
  /** Checks and cleans the `data` of the answer. */
  schema: ZodType<Result>;
  /** Asked at the last moment before it is sent; what it throws holds the request back. */
  beforeSending?: () => void;
  /** Failures of this very call that are worth another try, besides those of the connection. */
  retryOn?: readonly ProxmoxErrorCode[];
}

/**
 * Joins path parts, each percent-encoded: `pathOf('nodes', 'pve1', 'qemu')` is `/nodes/pve1/qemu`.
 * Throws a HubError with code BAD_PATH for an empty part, `.` or `..`: they would name something else.
 */
export function buildPath(...parts: readonly (string | number)[]): string {
  return parts.map((part) => `/${encodePart(String(part))}`).join('');
}

function encodePart(part: string): string {
  if (/^\.{0,2}$/.test(part))
    throw new HubError('BAD_PATH', `"${part}" cannot be part of a path of the Proxmox API.`);
  return encodeURIComponent(part);
}

/**
 * Parameters as a form, in the order given. Booleans become 1 and 0: not every version takes `true`. Undefined and
 * null are left out.
 */
export function encodeForm(parameters: Parameters = {}): string {
  return Object.entries(parameters)
    .flatMap(([key, value]) => {
      const written = encodeValue(value);
      return written === undefined ? [] : [`${encodeURIComponent(key)}=${encodeURIComponent(written)}`];
    })
    .join('&');
}

function encodeValue(value: ParameterValue): string | undefined {
  if (value === undefined) return undefined;
  if (typeof value === 'boolean') return value ? '1' : '0';
  if (typeof value === 'object') return value.join(',');
  return String(value);
}
