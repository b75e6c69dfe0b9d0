import type { ProblemCode } from '../domain/problem-codes.ts';
import type { Reason } from '../domain/reason.ts';
import { HubError } from '../lib/hub-error.ts';
import { findCause } from '../proxmox/error-classification.ts';
import { ProxmoxError, type FailureClass, type ProxmoxErrorCode } from '../proxmox/errors.ts';
import type { StepRow } from './rows.ts';

/**
 * How the engine handles a failed phase:
 * - `retry`: repeat the phase after a backoff.
 * - `restart`: return to PLANNED with the same VMID. No guest exists, so the step frees its concurrency slot.
 * - `new-vmid`: return to PLANNED and allocate another VMID.
 * - `roll-back`: remove the incomplete guest, then restart.
 * - `give-up`: remove the incomplete guest, then fail.
 * - `replan`: remove the incomplete guest, then end as CANCELLED. The plan was outdated, so this is not a failed
 *   attempt.
 * - `leave`: fail and leave the guest for an administrator.
 */
export type FailureAction = 'retry' | 'restart' | 'new-vmid' | 'roll-back' | 'give-up' | 'replan' | 'leave';

export interface FailureReason<Code extends ProblemCode = ProblemCode> extends Reason<Code> {
  /** Diagnostic output, such as the end of the task log. */
  detail?: string;
}

/** The error that a phase handler throws when it fails. `action` determines how the engine recovers. */
export class StepFailure extends HubError {
  declare readonly code: ProblemCode;
  readonly action: FailureAction;
  readonly detail: string | undefined;
  /**
   * The full reason. Note that `reason.cause` is structured data about the problem in the cluster, such as the affected
   * storage, whereas this error's own `cause` is the underlying exception.
   */
  readonly reason: FailureReason;

  constructor(action: FailureAction, reason: FailureReason, cause?: unknown) {
    super(reason.code, reason.message, { cause });
    this.action = action;
    this.detail = reason.detail;
    this.reason = reason;
  }
}

/** Errors that a later retry may resolve. */
const transientCodes: ReadonlySet<ProxmoxErrorCode> = new Set([
  'UNREACHABLE',
  'TIMEOUT',
  'OUTCOME_UNKNOWN',
  'MALFORMED_RESPONSE',
  'RESPONSE_TOO_LARGE',
  'UNAUTHENTICATED',
  'NO_QUORUM',
  'NODE_UNREACHABLE',
  'WORKER_NOT_STARTED',
  'SERVER_ERROR',
  'LOCKED',
  'LOCK_TIMEOUT',
  'STORAGE_LOCK_TIMEOUT',
  'GUEST_NOT_FOUND',
  'DIGEST_MISMATCH',
  'STATE_CHANGED',
  'STORAGE_UNAVAILABLE',
  'MIGRATION_ABORTED',
  'MIGRATION_PROBLEMS',
  'INTERRUPTED',
  'TASK_FAILED',
  'TASK_UNEXPECTED',
  'TASK_NOT_FOUND',
]);

/** Error codes for which the Proxmox error message determines whether a retry may succeed. */
const messageDependentCodes: ReadonlySet<ProxmoxErrorCode> = new Set([
  'STORAGE_UNAVAILABLE',
  'MIGRATION_ABORTED',
  'TASK_FAILED',
]);

/** Returns whether a later retry may succeed. */
export function isTransient({ code, retryable }: FailureClass): boolean {
  return transientCodes.has(code) && !(messageDependentCodes.has(code) && retryable === 'never');
}

/** How many times in a row an unclassified error may recur and still be treated as transient. */
const maxIdenticalFailures: ReadonlyMap<ProblemCode, number> = new Map<ProblemCode, number>([
  ['TASK_FAILED', 1],
  ['MIGRATION_ABORTED', 1],
  ['SERVER_ERROR', 2],
  ['REQUEST_REFUSED', 2],
]);

/** Returns whether the same error has recurred often enough to be considered permanent. */
export function isRepeatedFailure(
  { code, message, cause }: Pick<StepFailure, 'code' | 'message' | 'cause'>,
  { errorCode, errorMessage, attempts }: Pick<StepRow, 'errorCode' | 'errorMessage' | 'attempts'>,
): boolean {
  // A failed read does not mean that Proxmox rejects the change.
  if (cause instanceof ProxmoxError && isReadRequest(cause)) return false;
  const same = errorCode === code && errorMessage === message;
  return same && attempts >= (maxIdenticalFailures.get(code) ?? Number.POSITIVE_INFINITY);
}

/** Returns whether the failed request was read-only. Logins count as read-only. */
function isReadRequest({ method, path }: ProxmoxError): boolean {
  return method === 'GET' || path === '/access/ticket';
}

/**
 * Converts a request error to a step failure. Retrying is safe because each phase inspects the guest first.
 */
export function toFailure(error: ProxmoxError): StepFailure {
  // A failed read is always retried, because it does not show that the step's work is impossible.
  const isRetryable = error.retryable !== 'never' || isTransient(error) || isReadRequest(error);
  const action = isRetryable ? 'retry' : 'give-up';
  const { code, message, clusterId, serverMessage } = error;
  const cause = findCause(code, serverMessage);
  return new StepFailure(action, { code, message, cause: cause && { ...cause, clusterId } }, error);
}
