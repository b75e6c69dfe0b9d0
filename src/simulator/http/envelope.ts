import { gzipSync } from 'node:zlib';
import type { Behaviour } from '../behaviour.ts';
import type { Cluster } from '../engine/cluster.ts';
import type { ApiError, HttpError } from '../errors.ts';
import type { SimulatorResponse } from './message.ts';

export type Format = 'json' | 'extjs';

/** A handler's response data, optionally with a total row count or pre-serialized JSON. */
export class ApiResult {
  readonly data: unknown;
  readonly total: number | undefined;
  readonly text: string | undefined;

  constructor(data: unknown, extra: { readonly total?: number; readonly text?: string } = {}) {
    this.data = data;
    this.total = extra.total;
    this.text = extra.text;
  }
}

const jsonType = ['Content-Type', 'application/json;charset=UTF-8'] as const;

/** Wraps the result of an API handler in an HTTP 200 response. */
export function wrapResult(result: unknown, format: Format, { clock, order }: Cluster): SimulatorResponse {
  const now = clock.now();
  if (result instanceof Download) return wrapDownload(result, now);
  const apiResult = result instanceof ApiResult ? result : new ApiResult(result ?? null);
  const data = apiResult.text ?? order.stringify(apiResult.data ?? null);
  const total = apiResult.total === undefined ? '' : `,"total":${apiResult.total}`;
  const success = format === 'extjs' ? ',"success":1' : '';
  return compose({
    status: 200,
    reason: 'OK',
    body: `{"data":${data}${total}${success}}`,
    extra: [jsonType],
    now,
  });
}

/** The size in bytes above which a download is compressed, regardless of Accept-Encoding. */
const compressedFrom = 1024;

function wrapDownload({ text, type, fileName }: Download, now: number): SimulatorResponse {
  const encoded = Buffer.byteLength(text) > compressedFrom ? gzipSync(text) : undefined;
  const disposition = ['Content-Disposition', `attachment; filename="${fileName}"`] as const;
  const encoding = encoded === undefined ? [] : [['Content-Encoding', 'gzip'] as const];
  return compose({
    status: 200,
    reason: 'OK',
    body: text,
    encoded,
    extra: [['Content-Type', type], disposition, ...encoding],
    now,
  });
}

/** Builds the response for an API error in the format of the Proxmox version. */
export function wrapApiError(
  error: ApiError,
  format: Format,
  { behaviour: version, clock, order }: Pick<Cluster, 'behaviour' | 'clock' | 'order'>,
): SimulatorResponse {
  const now = clock.now();
  const [firstLine = ''] = error.message.split('\n');
  // Only the "not implemented" message has no trailing newline.
  const message = error.status === 501 || error.message.endsWith('\n') ? error.message : `${error.message}\n`;
  const errors = error.errors ? { errors: error.errors } : {};
  if (format === 'extjs') {
    const body = order.stringify({
      data: null,
      ...errors,
      message,
      status: String(error.status),
      success: 0,
    });
    return compose({ status: 200, reason: 'OK', body, extra: [jsonType], now });
  }
  const body = order.stringify({ data: null, ...errors, ...(version.messageInBody ? { message } : {}) });
  return compose({ status: error.status, reason: firstLine, body, extra: [jsonType], now });
}

/** Builds the response for an HTTP-layer error: plain text or empty, without a content type. */
export function wrapHttpError(error: HttpError, version: Behaviour, now: number): SimulatorResponse {
  const body = version.messageInBody ? error.body : '';
  const [reason = ''] = error.message.split('\n');
  return compose({ status: error.status, reason, body, now });
}

interface Parts {
  readonly status: number;
  readonly reason: string;
  readonly body: string;
  /** The compressed body, if any. */
  readonly encoded?: Uint8Array | undefined;
  /** Entity headers, such as Content-Type. */
  readonly extra?: readonly (readonly [string, string])[];
  /** The current time in epoch milliseconds. */
  readonly now: number;
}

function compose({ status, reason, body, encoded, extra = [], now }: Parts): SimulatorResponse {
  const date = new Date(now).toUTCString();
  const length = encoded?.byteLength ?? Buffer.byteLength(body);
  const headers: (readonly [string, string])[] = [
    ['Cache-Control', 'max-age=0'],
    ...(status >= 400 ? [['Connection', 'close'] as const] : []),
    ['Date', date],
    ['Pragma', 'no-cache'],
    ['Server', 'pve-api-daemon/3.0'],
    // Proxmox omits Content-Length if the body is empty.
    ...(length > 0 ? [['Content-Length', String(length)] as const] : []),
    ...extra,
    ['Expires', date],
  ];
  return { status, reason, headers, body, ...(encoded ? { encoded } : {}) };
}

/** A handler result that is sent as a file instead of JSON. */
export class Download {
  readonly text: string;
  readonly type: string;
  readonly fileName: string;

  constructor({ text, type, fileName }: Pick<Download, 'text' | 'type' | 'fileName'>) {
    this.text = text;
    this.type = type;
    this.fileName = fileName;
  }
}
