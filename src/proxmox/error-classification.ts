import type { Cause } from '../domain/reason.ts';
import type { FailureClass, ProxmoxError, ProxmoxErrorCode, Retryable } from './errors.ts';
import type { HttpMethod, TransportPhase } from './http/transport.ts';
import { findFailureReason, isSpecificReason } from './tasks/failure-reason.ts';

/** The parts of an HTTP error response that determine its classification. */
export interface ErrorResponse {
  method: HttpMethod;
  status: number;
  message: string;
  /** Validation errors by parameter name. */
  parameterErrors?: Readonly<Record<string, string>>;
}

/** Maps an HTTP error response to an error code and retry policy. */
export function classifyFailure({
  method,
  status,
  message,
  parameterErrors = {},
}: ErrorResponse): FailureClass {
  if (status === 400) return classifyParameters(message, parameterErrors);
  if (status === 401) return never('UNAUTHENTICATED');
  if (status === 403)
    return never(/pool '[^']*' does not exist/.test(message) ? 'POOL_NOT_FOUND' : 'FORBIDDEN');
  return classifyOutage({ method, status, message }) ?? classifyServerError({ method, status, message });
}

/** Classifies a temporary failure of a node or of a reverse proxy. Returns undefined for other errors. */
function classifyOutage({ method, status, message }: ErrorResponse): FailureClass | undefined {
  // A proxy sends these statuses instead of forwarding the request.
  if ([408, 425, 429].includes(status)) return { code: 'UNREACHABLE', retryable: 'safe' };
  if (status === 595 || isRequestInitFailure(status, message))
    return { code: 'NODE_UNREACHABLE', retryable: 'safe' };
  if (status > 595 || isHostFailure(status, message)) return classifyLostResponse(method, 'NODE_UNREACHABLE');
  return undefined;
}

/**
 * Checks whether a node rejected a request without executing it because its cluster file system (pmxcfs) is
 * down.
 */
export function isRequestInitFailure(status: number, message: string): boolean {
  return status === 500 && message.includes('RPCEnvironment init request failed');
}

/**
 * Checks whether a host cannot serve requests: its cluster file system is down, or its reverse proxy received
 * no valid response (502–504, or Cloudflare's 520–530). The request may have been executed.
 */
export function isHostFailure(status: number, message: string): boolean {
  if (status === 500)
    return (
      isRequestInitFailure(status, message) ||
      /ipcc_send_rec\S* failed: Connection refused|pve configuration filesystem not mounted/.test(message)
    );
  return (status >= 502 && status <= 504) || (status >= 520 && status <= 530);
}

/** Checks whether pveproxy or a reverse proxy stopped waiting for the response. The request may still be running. */
export function isProxyTimeout({ status }: ProxmoxError): boolean {
  return status === 596 || status === 504;
}

/** Checks whether the node received a request, but could not connect to the other host that the request names. */
export function isRemoteUnreachable({ serverMessage }: ProxmoxError): boolean {
  return classifyMessage(serverMessage)?.code === 'NODE_UNREACHABLE';
}

function classifyServerError({ method, status, message }: ErrorResponse): FailureClass {
  if (/not implemented/.test(message) && status === 501) return never('NOT_IMPLEMENTED');
  if (status !== 500 || /at character offset \d/.test(message)) return never('REQUEST_REFUSED');
  return classifyMessage(message) ?? { code: 'SERVER_ERROR', retryable: method === 'GET' ? 'safe' : 'never' };
}

/** Classifies a request that received no response. */
export function classifyTransportError(
  method: HttpMethod,
  { phase, code }: { phase: TransportPhase; code: string },
): FailureClass {
  if (phase === 'connect') {
    const untrusted = /CERT|FINGERPRINT|ISSUER|LEAF_SIGNATURE/.test(code);
    return untrusted ? never('TLS_UNTRUSTED') : { code: 'UNREACHABLE', retryable: 'safe' };
  }
  if (code === 'RESPONSE_TOO_LARGE') return classifyOversizedResponse(method);
  return classifyLostResponse(method, code === 'TIMEOUT' ? 'TIMEOUT' : 'UNREACHABLE');
}

/** Classifies a response that could not be parsed or validated. */
export function classifyMalformedResponse(method: HttpMethod): FailureClass {
  return { code: 'MALFORMED_RESPONSE', retryable: method === 'GET' ? 'safe' : 'unknown-outcome' };
}

/** Classifies an oversized response. Reads are not retried, because they would return the same data. */
export function classifyOversizedResponse(method: HttpMethod): FailureClass {
  return method === 'GET' ? never('RESPONSE_TOO_LARGE') : classifyLostResponse(method, 'UNREACHABLE');
}

export type TaskOutcome = 'ok' | 'warnings' | 'failed' | 'unknown';

/** Maps a task's exit status to its outcome: `ok`, `warnings`, `failed` or `unknown`. */
export function getTaskOutcome(exitStatus: string): TaskOutcome {
  if (exitStatus === 'OK') return 'ok';
  if (/^WARNINGS: \d+$/.test(exitStatus)) return 'warnings';
  return classifyMessage(exitStatus)?.code === 'TASK_UNEXPECTED' ? 'unknown' : 'failed';
}

/**
 * Classifies a task failure, using the log if the exit status gives no reason. A late migration failure is
 * always `MIGRATION_PROBLEMS`, because the guest has already moved. An unrecognized reason is treated as
 * permanent, unless the sender broke off a ZFS stream; a failure without a reason is retryable.
 */
export function classifyExitStatus(exitStatus: string, logTail: readonly string[] = []): FailureClass {
  const fromStatus = classifyMessage(exitStatus);
  if (fromStatus !== undefined && fromStatus.code !== 'MIGRATION_ABORTED') return fromStatus;
  const line = findFailureReason(exitStatus, logTail);
  const fromLog = classifyMessage(line);
  if (fromLog !== undefined && fromLog.code !== 'MIGRATION_ABORTED') return fromLog;
  const isPermanent = isSpecificReason(line) && !logTail.some((text) => brokenStream.test(text));
  return { code: fromStatus?.code ?? 'TASK_FAILED', retryable: isPermanent ? 'never' : 'safe' };
}

const brokenStream = /cannot receive.*(?:failed to read from|incomplete) stream/;

/** The refusals of a vacant VMID under the datacenter option `next-id` (`PVE::GuestID` in pve-guest-common). */
const forbiddenVmid = /guest ID \d+ (?:was used before|is (?:below the lower|not below the upper) boundary)/;

const parameterRules: readonly (readonly [RegExp, ProxmoxErrorCode, Retryable])[] = [
  [/no such task/, 'TASK_NOT_FOUND', 'unknown-outcome'],
  [/already exists|is already in use/, 'VMID_TAKEN', 'never'],
  [forbiddenVmid, 'VMID_FORBIDDEN', 'never'],
  [/target is local node/, 'TARGET_IS_LOCAL', 'never'],
  [/does not support (?:vm images|container directories)/, 'STORAGE_UNAVAILABLE', 'never'],
];

function classifyParameters(message: string, errors: Readonly<Record<string, string>>): FailureClass {
  const reasons = Object.values(errors);
  for (const [pattern, code, retryable] of parameterRules) {
    if ([...reasons, message].some((reason) => pattern.test(reason))) return { code, retryable };
  }
  const unknown = reasons.filter((reason) => reason.includes('property is not defined in schema'));
  return never(
    reasons.length > 0 && unknown.length === reasons.length ? 'PARAMETER_UNSUPPORTED' : 'PARAMETER',
  );
}

/**
 * Classifies a request whose response was lost. Only reads may be retried, because a write may already have
 * succeeded.
 */
function classifyLostResponse(method: HttpMethod, code: ProxmoxErrorCode): FailureClass {
  if (method === 'GET') return { code, retryable: 'safe' };
  return { code: 'OUTCOME_UNKNOWN', retryable: 'unknown-outcome' };
}

function never(code: ProxmoxErrorCode): FailureClass {
  return { code, retryable: 'never' };
}

interface Rule {
  pattern: RegExp;
  failure: FailureClass;
}

/**
 * Patterns for Proxmox error messages, most specific first. Most are unanchored, because messages may have a
 * prefix (`clone failed: …`) or a suffix (` at <file> line <n>.`).
 */
const rules: readonly Rule[] = [
  // Locks and the cluster's state
  rule('NO_QUORUM', 'safe', /no quorum|\/etc\/pve\/.*permission denied/i),
  rule('LOCKED', 'safe', /\b(?:VM|CT) is locked\b/),
  rule('STORAGE_LOCK_TIMEOUT', 'safe', /can't lock file '[^']*\/pve-storage-|cfs-lock 'storage-[^']*' error/),
  rule('STORAGE_LOCK_TIMEOUT', 'safe', /'storage-[^']*'-locked command timed out/),
  rule(
    'LOCK_TIMEOUT',
    'safe',
    /can't lock file '.*got timeout|got lock request timeout|-locked command timed out/,
  ),
  rule('WORKER_NOT_STARTED', 'safe', /got no worker upid|unable to fork worker|start worker failed/),
  rule('STATE_CHANGED', 'safe', /unexpected state change/),
  rule('NODE_UNKNOWN', 'never', /hostname lookup '[^']*' failed|no such cluster node/),
  rule('NODE_TOO_OLD', 'never', /keeping the guest identity requires|remote tunnel endpoint too old/i),

  // Guests, VMIDs and volume names
  rule('VOLUME_EXISTS', 'never', /logical volume "[^"]*" already exists|dataset already exists/i),
  rule('VOLUME_EXISTS', 'never', /\(17\) File exists|disk image '[^']*' already exists/),
  rule('DIGEST_MISMATCH', 'never', /checksum mismatch(?! or incomplete)|detected modified configuration/),
  rule('VMID_TAKEN', 'never', /config file already exists|\.conf' failed: File exists/),
  rule('VMID_TAKEN', 'never', /\b(?:VM|CT|CT\|VM) \d+ already exists/),
  rule('VMID_FORBIDDEN', 'never', forbiddenVmid),
  rule('NO_FREE_VMID', 'never', /unable to get any free VMID/),
  rule('GUEST_NOT_FOUND', 'never', /configuration file '[^']*' does not exist/i),
  rule('GUEST_NOT_FOUND', 'never', /unable to find configuration file for (?:VM|CT)/),
  rule('ALREADY_RUNNING', 'never', /\b(?:VM|CT) \d+ already running/),
  rule(
    'RUNNING',
    'never',
    /if (?:VM|CT) is running|is running - destroy failed|container is running|running VM without --online/,
  ),
  rule('RUNNING', 'never', /(?:CT|container) (?:\d+ )?is running|can't migrate running/),
  rule('KVM_UNAVAILABLE', 'never', /KVM virtuali[sz]ation configured, but not available/),
  rule('PROTECTED', 'never', /protection mode enabled/),
  rule('HA_MANAGED', 'never', /used in HA resources/),
  rule('REPLICATION_JOB', 'never', /there is a replication job/i),
  rule('SNAPSHOT_NOT_FOUND', 'never', /snapshot '[^']*' does not exist/),

  // Templates and clones
  rule('HAS_SNAPSHOTS', 'never', /contains snapshots|non-migratable snapshot exists/),
  rule('ALREADY_TEMPLATE', 'never', /can't convert a template to a template/),
  rule('TEMPLATE_UNSUPPORTED', 'never', /template feature is not available/i),
  rule(
    'LINKED_CLONE_UNSUPPORTED',
    'never',
    /linked clone feature (?:is not supported|for .* is not available)/i,
  ),
  rule('FULL_CLONE_UNSUPPORTED', 'never', /full clone feature is not supported/i),
  rule('TARGET_NEEDS_SHARED', 'never', /can't clone (?:VM|CT) to node|can't clone to non-shared storage/),
  rule('BASE_IN_USE', 'never', /still in use by linked clone|referenced by linked clone/),

  // Storages. LVM's "running out of space" warning appears whenever it creates a thin volume and must not
  // match.
  rule(
    'STORAGE_FULL',
    'never',
    /no space left|(?:not enough|insufficient) free space|(?:disk|space) quota exceeded/i,
  ),
  rule('STORAGE_FULL', 'never', /(?<!running )out of space|free space in thin pool \S+ reached threshold/i),
  // Proxmox VE 8.4 reports a full storage during a download as "No such file or directory".
  rule('STORAGE_FULL', 'never', /download failed: Cannot write to /),
  rule('STORAGE_UNAVAILABLE', 'never', /no such (?:logical volume|volume group)|volume group \S+ not found/i),
  rule('STORAGE_UNAVAILABLE', 'safe', /storage '[^']*' is not online|connection check for storage/),
  rule(
    'STORAGE_UNAVAILABLE',
    'never',
    /storage '[^']*' (?:is not available on node|is disabled|does not exist)/,
  ),
  rule(
    'STORAGE_UNAVAILABLE',
    'never',
    /storage '[^']*' does not support (?:vm images|CT rootdirs|container|content-type)/i,
  ),
  rule('STORAGE_UNAVAILABLE', 'never', /content type '[^']*' is not available (?:or configured )?on storage/),
  rule('LOCAL_CDROM', 'never', /local cdrom/),
  rule(
    'TRANSFER_UNSUPPORTED',
    'never',
    /cannot migrate from storage type|unsupported format '[^']*' for storage/,
  ),
  rule('TRANSFER_UNSUPPORTED', 'never', /can't migrate '[^']*' (?:as it's a clone of|- storage type)/),
  rule('LOCAL_DEVICE', 'never', /uses local devices|missing mapped devices/),
  rule('SSH_BROKEN', 'never', /can't connect to destination address using public key/i),

  // Remote migration errors, as reported by the source cluster
  rule('TLS_UNTRUSTED', 'never', /fingerprint '[^']*' not verified/),
  rule('NODE_UNREACHABLE', 'safe', /^(?:500 )?can't connect to \S+:\d+ \(/i),
  rule('INTERRUPTED', 'safe', /failed to decode tunnel reply|(?:reading from|writing to) tunnel failed/),
  rule('FORBIDDEN', 'never', /^(?:500 )?401 (?:authentication failed|no ticket)/i),
  rule('PARAMETER', 'never', /vm \d+ - unable to parse value of '/),

  // Parameters and permissions
  rule('FORBIDDEN', 'never', /permission check failed/i),
  rule('PARAMETER', 'never', /not allowed for linked clones|no options specified|validation error/),
  rule('FORBIDDEN', 'never', /only root can \w+ '/),

  // Tasks
  rule('MIGRATION_PROBLEMS', 'unknown-outcome', /migration problems/),
  rule('MIGRATION_ABORTED', 'safe', /migration aborted/),
  rule('INTERRUPTED', 'safe', /interrupted by signal|received interrupt/),
  rule('TASK_UNEXPECTED', 'unknown-outcome', /unexpected status|unable to get last line from task log/),
  rule('TASK_UNEXPECTED', 'unknown-outcome', /unable to open file - |unable to read tail/),
  rule('TASK_NOT_FOUND', 'unknown-outcome', /no such task/),
];

function classifyMessage(text: string): FailureClass | undefined {
  return rules.find(({ pattern }) => pattern.test(text))?.failure;
}

function rule(code: ProxmoxErrorCode, retryable: Retryable, pattern: RegExp): Rule {
  return { pattern, failure: { code, retryable } };
}

/** Returns the privileges or the full storage that an error message of Proxmox names, if any. */
export function findCause(code: ProxmoxErrorCode | undefined, message: string): Cause | undefined {
  const storage = /to storage '([^']+)'/.exec(message)?.[1];
  if (code === 'STORAGE_FULL' && storage) return { type: 'storage', storage };
  // Any one of several privileges may be enough: "(/vms/100, VM.Audit|VM.Allocate)".
  const [, path, privileges] = /permission check failed \((\/[^,]*), ([^)]+)\)/i.exec(message) ?? [];
  if (code !== 'FORBIDDEN' || !path || !privileges) return undefined;
  return {
    type: 'privileges',
    missing: privileges.split(/[|,] ?/).map((privilege) => ({ privilege, path })),
  };
}
