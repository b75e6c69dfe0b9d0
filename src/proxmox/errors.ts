import type { proxmoxErrorCodes } from '../domain/problem-codes.ts';
import { reloadHint } from '../domain/reload.ts';
import { HubError } from '../lib/hub-error.ts';
import { toSingleLine } from '../telemetry/printable.ts';
import type { HttpMethod } from './http/transport.ts';

export interface ProxmoxErrorOptions {
  failure: FailureClass;
  clusterId: string;
  method: HttpMethod;
  /** The request path, without the query string. */
  path: string;
  /** HTTP status; undefined if there was no response. */
  status?: number;
  /** The error message from Proxmox or the network layer. */
  serverMessage: string;
  /** If no host responded, the part of `serverMessage` about each one. */
  hostMessages?: readonly string[];
  /** A suggested fix, appended to the message. */
  advice?: string;
  /** The delay that the response's Retry-After header requests, in milliseconds. */
  retryAfterMs?: number;
  /** Whether a host refused the connection, as it does while its API is stopped. Default: false. */
  isConnectionRefused?: boolean;
}

/**
 * A failed Proxmox request. `retryable` indicates whether it is safe to resend. No field contains a password,
 * ticket or token.
 */
export class ProxmoxError extends HubError {
  declare readonly code: ProxmoxErrorCode;
  readonly retryable: Retryable;
  readonly clusterId: string;
  readonly method: HttpMethod;
  readonly path: string;
  readonly node: string | undefined;
  readonly status: number | undefined;
  readonly serverMessage: string;
  /** The message with one line for each host that did not respond, and one for the advice. */
  readonly messageByHost: string;
  readonly retryAfterMs: number | undefined;
  readonly isConnectionRefused: boolean;

  constructor(options: ProxmoxErrorOptions) {
    super(options.failure.code, formatMessage(options));
    this.retryable = options.failure.retryable;
    this.clusterId = options.clusterId;
    this.method = options.method;
    this.path = options.path;
    this.node = parseNodeName(options.path);
    this.status = options.status;
    this.serverMessage = options.serverMessage;
    this.messageByHost = formatMessageByHost(options);
    this.retryAfterMs = options.retryAfterMs;
    this.isConnectionRefused = options.isConnectionRefused ?? false;
  }
}

/** Checks whether `error` is a `ProxmoxError` and, if codes are given, has one of them. */
export function isProxmoxError(error: unknown, ...codes: ProxmoxErrorCode[]): error is ProxmoxError {
  return error instanceof ProxmoxError && (codes.length === 0 || codes.includes(error.code));
}

/** Awaits a request, returning undefined if it fails with a `ProxmoxError` (one of `codes`, if given). */
export async function ignoreProxmoxError<Result>(
  request: Promise<Result>,
  ...codes: ProxmoxErrorCode[]
): Promise<Result | undefined> {
  try {
    return await request;
  } catch (error) {
    if (isProxmoxError(error, ...codes)) return undefined;
    throw error;
  }
}

/** Returns the minimum delay in milliseconds that the server requested before a retry, or 0. */
export function getRetryAfterMs(error: unknown): number {
  return isProxmoxError(error) ? (error.retryAfterMs ?? 0) : 0;
}

function formatRequest({ clusterId, method, path }: ProxmoxErrorOptions): string {
  return `Cluster ${clusterId}, ${method} ${decodePath(path)}:`;
}

function formatMessageByHost(options: ProxmoxErrorOptions): string {
  const { hostMessages, advice = [] } = options;
  if (hostMessages === undefined) return formatMessage(options);
  return [formatRequest(options), hostMessages.map((line) => toSingleLine(line)), advice].flat().join('\n');
}

function formatMessage(options: ProxmoxErrorOptions): string {
  const { status, serverMessage, advice } = options;
  const detail = status === undefined ? serverMessage : `${status} ${serverMessage}`;
  const message = `${formatRequest(options)} ${toSingleLine(detail)}`;
  return advice === undefined ? message : `${message}${/[.!]$/.test(message) ? '' : '.'} ${advice}`;
}

/** Decodes `:` and `@` in a path, so that UPIDs and user names appear as they do in Proxmox. */
function decodePath(path: string): string {
  return path.replaceAll('%3A', ':').replaceAll('%40', '@');
}

function parseNodeName(path: string): string | undefined {
  const node = /^\/nodes\/([^/]+)/.exec(path)?.[1];
  return node === undefined ? undefined : decodeURIComponent(node);
}

export type ProxmoxErrorCode = (typeof proxmoxErrorCodes)[number];

/**
 * Whether a failed request can be retried.
 *
 * `safe`: the request had no effect or is idempotent. Retry after a delay.
 *
 * `unknown-outcome`: the request may have been executed. Check the cluster first.
 *
 * `never`: the request will fail again until the cause is fixed.
 */
export type Retryable = 'safe' | 'unknown-outcome' | 'never';

export interface FailureClass {
  code: ProxmoxErrorCode;
  retryable: Retryable;
}

/** Lists the tags that the message of a `FORBIDDEN` error names (`assert_tag_permissions` in pve-guest-common). */
export function listRefusedTags(message: string): string[] {
  return [...message.matchAll(/\btag '([^']+)'/g)].flatMap(([, tag]) => tag ?? []);
}

/** Suggests a fix for a network or TLS error code. */
export function getConnectionHint(code: string, clusterId: string): string | undefined {
  if (code === 'PROXY_FAILED') return 'Check HTTPS_PROXY, or add the host to NO_PROXY to connect directly.';
  if (code === 'FINGERPRINT_MISMATCH')
    return `Compare the fingerprint with "pvenode cert info" on the node. If the certificate was renewed, run: template-hub cluster pin ${clusterId} --replace`;
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return `Use a host name or address listed in the certificate, or pin its fingerprint: template-hub cluster pin ${clusterId}`;
  if (/CERT|ISSUER|LEAF_SIGNATURE/.test(code))
    return `Set ca_file to the cluster's CA (/etc/pve/pve-root-ca.pem), or pin the certificate fingerprint: template-hub cluster pin ${clusterId}`;
  if (/^(ENOTFOUND|EAI_AGAIN)$/.test(code))
    return `Correct the host of cluster ${clusterId} in the clusters file, then run: template-hub cluster probe ${clusterId}`;
  if (/^(ECONNREFUSED|EHOSTUNREACH|ENETUNREACH|ETIMEDOUT)$/.test(code))
    return `Check that the node is running and that the host and port are correct, then run: template-hub cluster probe ${clusterId}`;
  return undefined;
}

/** Suggests a fix for rejected credentials. */
export function getCredentialsHint(clusterId: string): string {
  return `If the token or its user has expired, extend it in Proxmox. Otherwise, correct the token or password of cluster ${clusterId} in the clusters file or its secret variable, or run "template-hub init" with a new token in PVE_TOKEN. ${reloadHint}`;
}
