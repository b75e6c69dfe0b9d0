import { HubError } from '../lib/hub-error.ts';
import type { HttpMethod } from './http/transport.ts';

export interface ProxmoxErrorOptions {
  failure: FailureClass;
  clusterId: string;
  method: HttpMethod;
  /** Without the query. */
  path: string;
  /** HTTP status; undefined when no answer came. */
  status?: number;
  /** The server's own words, or what the connection said. */
  serverMessage: string;
  /** Per parameter, why the server refused it. */
  parameterErrors?: Readonly<Record<string, string>>;
  /** A sentence that says what to do, where we know it. */
  advice?: string;
}

/**
 * A request to Proxmox that did not succeed. `code` is from the closed list of failures, `retryable` says what may be
 * done next. Neither the message nor any field holds a password, ticket or token.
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
  readonly parameterErrors: Readonly<Record<string, string>>;

  constructor(options: ProxmoxErrorOptions) {
    super(options.failure.code, formatMessage(options));
    this.retryable = options.failure.retryable;
    this.clusterId = options.clusterId;
    this.method = options.method;
    this.path = options.path;
    this.node = parseNodeName(options.path);
    this.status = options.status;
    this.serverMessage = options.serverMessage;
    this.parameterErrors = options.parameterErrors ?? {};
  }
}

/** Whether `error` is a ProxmoxError with one of these codes. */
export function isProxmoxError(error: unknown, ...codes: ProxmoxErrorCode[]): error is ProxmoxError {
  return error instanceof ProxmoxError && (codes.length === 0 || codes.includes(error.code));
}

function formatMessage({
  clusterId,
  method,
  path,
  status,
  serverMessage,
  advice,
}: ProxmoxErrorOptions): string {
  const answer = status === undefined ? serverMessage : `${status} ${serverMessage}`.trimEnd();
  const sentence = `Cluster ${clusterId}, ${method} ${decodePath(path)}: ${answer}`;
  return advice === undefined ? sentence : `${sentence}${/[.!]$/.test(sentence) ? '' : '.'} ${advice}`;
}

/** Ids of tasks and names of users as Proxmox shows them, so that they can be searched for. */
function decodePath(path: string): string {
  return path.replaceAll('%3A', ':').replaceAll('%40', '@');
}

function parseNodeName(path: string): string | undefined {
  const node = /^\/nodes\/([^/]+)/.exec(path)?.[1];
  return node === undefined ? undefined : decodeURIComponent(node);
}

/** Everything that can go wrong with a request or a task, as words for programs. The list is closed. */
export const proxmoxErrorCodes = [
  // No answer from the cluster
  'UNREACHABLE',
  'TLS_UNTRUSTED',
  'TIMEOUT',
  'OUTCOME_UNKNOWN',
  'MALFORMED_ANSWER',
  'ANSWER_TOO_LARGE',
  // It is configured twice
  'SAME_CLUSTER',
  // Who we are and what we may do
  'UNAUTHENTICATED',
  'FORBIDDEN',
  'POOL_NOT_FOUND',
  // What we asked
  'PARAMETER',
  'PARAMETER_UNSUPPORTED',
  'NOT_IMPLEMENTED',
  'REQUEST_REFUSED',
  'TARGET_IS_LOCAL',
  // The cluster's state
  'NO_QUORUM',
  'NODE_UNREACHABLE',
  'NODE_UNKNOWN',
  'WORKER_NOT_STARTED',
  'SERVER_ERROR',
  // Locks
  'LOCKED',
  'LOCK_TIMEOUT',
  'STORAGE_LOCK_TIMEOUT',
  // Guests
  'GUEST_NOT_FOUND',
  'VMID_TAKEN',
  'NO_FREE_VMID',
  'DIGEST_MISMATCH',
  'STATE_CHANGED',
  'RUNNING',
  'ALREADY_RUNNING',
  'PROTECTED',
  'HAS_SNAPSHOTS',
  'SNAPSHOT_NOT_FOUND',
  'HA_MANAGED',
  'REPLICATION_JOB',
  // Templates and clones
  'ALREADY_TEMPLATE',
  'TEMPLATE_UNSUPPORTED',
  'BASE_IN_USE',
  'LINKED_CLONE_UNSUPPORTED',
  'FULL_CLONE_UNSUPPORTED',
  'TARGET_NEEDS_SHARED',
  // Storages
  'STORAGE_UNAVAILABLE',
  'STORAGE_FULL',
  'VOLUME_EXISTS',
  // Tasks
  'MIGRATION_ABORTED',
  'MIGRATION_PROBLEMS',
  'LOCAL_CDROM',
  'TRANSFER_UNSUPPORTED',
  'SSH_BROKEN',
  'INTERRUPTED',
  'TASK_FAILED',
  'TASK_UNEXPECTED',
  'TASK_NOT_FOUND',
] as const;

export type ProxmoxErrorCode = (typeof proxmoxErrorCodes)[number];

/**
 * What may be done with the same request:
 * - `safe`: send it again after a pause; it did nothing, or doing it twice does no harm.
 * - `unknown-outcome`: it may have been executed; look at the cluster before anything else.
 * - `never`: the same request will fail again; something has to change first.
 */
export type Retryable = 'safe' | 'unknown-outcome' | 'never';

export interface FailureClass {
  code: ProxmoxErrorCode;
  retryable: Retryable;
}

/** What to do about a connection that failed with a code of the system, with the command that does it. */
export function getConnectionHint(code: string, clusterId: string): string | undefined {
  if (code === 'FINGERPRINT_MISMATCH')
    return `Compare with "pvenode cert info" on the node; if it was renewed: hub cluster pin ${clusterId} --replace`;
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return `Use a host name or address that the certificate names, or pin its fingerprint: hub cluster pin ${clusterId}`;
  if (/CERT|ISSUER|LEAF_SIGNATURE/.test(code))
    return `Pin its fingerprint: hub cluster pin ${clusterId}, or give the cluster's CA (/etc/pve/pve-root-ca.pem) as ca_file`;
  if (/^(ENOTFOUND|EAI_AGAIN)$/.test(code))
    return `Correct the host of cluster ${clusterId} in the clusters file, then: hub cluster probe ${clusterId}`;
  if (/^(ECONNREFUSED|EHOSTUNREACH|ENETUNREACH|ETIMEDOUT)$/.test(code))
    return `Is a node of cluster ${clusterId} on there, and the port right? hub cluster probe ${clusterId}`;
  return undefined;
}

/** What to do about a credential that was refused. */
export function getCredentialsHint(clusterId: string): string {
  return `Correct user, password or token of cluster ${clusterId}, then: hub doctor --cluster ${clusterId}`;
}
