import { HubError } from '../lib/hub-error.ts';

export type JobErrorCode =
  | 'CLUSTER_NOT_FOUND'
  | 'RUN_NOT_FOUND'
  | 'RUN_FINISHED'
  | 'RUN_NOT_FINISHED'
  | 'NOTHING_TO_RETRY'
  | 'IDEMPOTENCY_CONFLICT'
  | 'TEMPLATE_NOT_FOUND'
  | 'NODE_NOT_FOUND'
  | 'NOT_A_REPLICA'
  | 'ADOPTION_NOT_POSSIBLE'
  | 'RECOVERY_NOT_POSSIBLE'
  | 'IMAGE_AMBIGUOUS'
  | 'PROXMOX_FAILURE'
  | 'CLUSTER_UNREACHABLE'
  | 'CONFIRMATION_NEEDED'
  | 'INVALID_RUN_REQUEST'
  | 'SHUTTING_DOWN';

/** The error thrown when the job engine rejects a request. */
export class JobError extends HubError {
  declare readonly code: JobErrorCode;
  /**
   * Path of the invalid input field, such as `['placements', '2', 'node']`. Undefined if the error code
   * already identifies the field.
   */
  readonly field: readonly string[] | undefined;

  constructor(
    code: JobErrorCode,
    message: string,
    { field, cause }: { field?: readonly string[]; cause?: unknown } = {},
  ) {
    super(code, message, cause === undefined ? undefined : { cause });
    this.field = field;
  }
}
