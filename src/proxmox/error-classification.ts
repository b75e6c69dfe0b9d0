import type { FailureClass, ProxmoxErrorCode, Retryable } from './errors.ts';
import type { HttpMethod, TransportPhase } from './http/transport.ts';
import { findFailureReason, isSpecificReason } from './tasks/failure-reason.ts';

/** An answer with an HTTP status from 400 on, as far as its class depends on it. */
export interface ErrorResponse {
  method: HttpMethod;
  status: number;
  /** The server's words. */
  message: string;
  /** Per parameter, why it was refused. */
  parameterErrors?: Readonly<Record<string, string>>;
}

/** What a failed answer means and whether the request may be repeated. Pure. */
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
  if (status === 595) return { code: 'NODE_UNREACHABLE', retryable: 'safe' };
  if (status > 595 || [502, 503, 504].includes(status))
    return classifyLostResponse(method, 'NODE_UNREACHABLE');
  if (/not implemented/.test(message) && status === 501) return never('NOT_IMPLEMENTED');
  if (status !== 500 || /at character offset \d/.test(message)) return never('REQUEST_REFUSED');
  return classifyMessage(message) ?? serverError(method);
}

/** What it means that no answer came. Pure. */
export function classifyTransportError(
  method: HttpMethod,
  { phase, code }: { phase: TransportPhase; code: string },
): FailureClass {
  if (phase === 'connect') {
    const untrusted = /CERT|FINGERPRINT|ISSUER|LEAF_SIGNATURE/.test(code);
    return untrusted ? never('TLS_UNTRUSTED') : { code: 'UNREACHABLE', retryable: 'safe' };
  }
  if (code === 'ANSWER_TOO_LARGE') return classifyOversizedResponse(method);
  return classifyLostResponse(method, code === 'TIMEOUT' ? 'TIMEOUT' : 'UNREACHABLE');
}

/** What it means that the answer came and makes no sense. Pure. */
export function classifyMalformedResponse(method: HttpMethod): FailureClass {
  return { code: 'MALFORMED_ANSWER', retryable: method === 'GET' ? 'safe' : 'unknown-outcome' };
}

/** What it means that the answer is larger than we read: a read brings the same again. Pure. */
export function classifyOversizedResponse(method: HttpMethod): FailureClass {
  return method === 'GET' ? never('ANSWER_TOO_LARGE') : classifyLostResponse(method, 'UNREACHABLE');
}

export type TaskOutcome = 'ok' | 'warnings' | 'failed' | 'unknown';

/** How a finished task ended, by its exit status. Warnings are a success. Pure. */
export function getTaskOutcome(exitStatus: string): TaskOutcome {
  if (exitStatus === 'OK') return 'ok';
  if (/^WARNINGS: \d+$/.test(exitStatus)) return 'warnings';
  return classifyMessage(exitStatus)?.code === 'TASK_UNEXPECTED' ? 'unknown' : 'failed';
}

/**
 * Why a task failed: what the line means that tells it, which is in the log where the exit status names no reason. A
 * migration that failed late stays MIGRATION_PROBLEMS, whatever the reason: the guest has moved. A reason that is told
 * in words that nobody knows is one that a repeat does not change; where none is told, it may be anything.
 */
export function classifyExitStatus(exitStatus: string, logTail: readonly string[] = []): FailureClass {
  const told = classifyMessage(exitStatus);
  if (told !== undefined && told.code !== 'MIGRATION_ABORTED') return told;
  const line = findFailureReason(exitStatus, logTail);
  const known = classifyMessage(line);
  if (known !== undefined && known.code !== 'MIGRATION_ABORTED') return known;
  return { code: told?.code ?? 'TASK_FAILED', retryable: isSpecificReason(line) ? 'never' : 'safe' };
}

const parameterRules: readonly (readonly [RegExp, ProxmoxErrorCode, Retryable])[] = [
  [/no such task/, 'TASK_NOT_FOUND', 'unknown-outcome'],
  [/already exists/, 'VMID_TAKEN', 'never'],
  [/target is local node/, 'TARGET_IS_LOCAL', 'never'],
  [/does not support vm images/, 'STORAGE_UNAVAILABLE', 'never'],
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

/** Reading again does no harm; a write may have been executed although its answer is lost. */
function classifyLostResponse(method: HttpMethod, code: ProxmoxErrorCode): FailureClass {
  if (method === 'GET') return { code, retryable: 'safe' };
  return { code: 'OUTCOME_UNKNOWN', retryable: 'unknown-outcome' };
}

function serverError(method: HttpMethod): FailureClass {
  return { code: 'SERVER_ERROR', retryable: method === 'GET' ? 'safe' : 'never' };
}

function never(code: ProxmoxErrorCode): FailureClass {
  return { code, retryable: 'never' };
}

interface Rule {
  pattern: RegExp;
  failure: FailureClass;
}

/**
 * The server's words and what they mean, the more specific before the more general. Messages may carry a prefix
 * (`clone failed: …`) or ` at <file> line <n>.`, so nothing is anchored that need not be.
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

  // Guests and their ids, and volumes that bear them
  rule('VOLUME_EXISTS', 'never', /logical volume "[^"]*" already exists|dataset already exists/i),
  rule('VOLUME_EXISTS', 'never', /\(17\) File exists|disk image '[^']*' already exists/),
  rule('DIGEST_MISMATCH', 'never', /checksum mismatch|detected modified configuration/),
  rule('VMID_TAKEN', 'never', /config file already exists|\.conf' failed: File exists/),
  rule('VMID_TAKEN', 'never', /\b(?:VM|CT|CT\|VM) \d+ already exists/),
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

  // Storages
  // LVM warns of thin pools "running out of space" whenever it makes a volume.
  rule('STORAGE_FULL', 'never', /no space left|(?:not enough|insufficient) free space|disk quota exceeded/i),
  rule('STORAGE_FULL', 'never', /(?<!running )out of space|free space in thin pool \S+ reached threshold/i),
  rule('STORAGE_UNAVAILABLE', 'never', /no such (?:logical volume|volume group)|volume group \S+ not found/i),
  rule('STORAGE_UNAVAILABLE', 'safe', /storage '[^']*' is not online|connection check for storage/),
  rule(
    'STORAGE_UNAVAILABLE',
    'never',
    /storage '[^']*' (?:is not available on node|is disabled|does not exist)/,
  ),
  rule('STORAGE_UNAVAILABLE', 'never', /storage '[^']*' does not support vm images/i),
  rule('LOCAL_CDROM', 'never', /local cdrom/),
  rule(
    'TRANSFER_UNSUPPORTED',
    'never',
    /cannot migrate from storage type|unsupported format '[^']*' for storage/,
  ),
  rule('TRANSFER_UNSUPPORTED', 'never', /can't migrate '[^']*' (?:as it's a clone of|- storage type)/),
  rule('TRANSFER_UNSUPPORTED', 'never', /uses local devices|missing mapped devices/),
  rule('SSH_BROKEN', 'never', /can't connect to destination address using public key/i),

  // Another cluster, as the one that was asked to send something there sees it
  rule('TLS_UNTRUSTED', 'never', /fingerprint '[^']*' not verified/),
  rule('NODE_UNREACHABLE', 'safe', /^(?:500 )?can't connect to \S+:\d+ \(/i),
  rule('INTERRUPTED', 'safe', /failed to decode tunnel reply|(?:reading from|writing to) tunnel failed/),
  rule('FORBIDDEN', 'never', /^(?:500 )?401 (?:authentication failed|no ticket)/i),

  // What the request said, and what we may do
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

/** The class of the first rule that knows these words, or undefined. */
function classifyMessage(text: string): FailureClass | undefined {
  return rules.find(({ pattern }) => pattern.test(text))?.failure;
}

function rule(code: ProxmoxErrorCode, retryable: Retryable, pattern: RegExp): Rule {
  return { pattern, failure: { code, retryable } };
}
