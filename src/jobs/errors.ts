import { HubError } from '../lib/hub-error.ts';

/** Why a request to the replicator is refused. */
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
  | 'CLUSTER_UNREACHABLE'
  | 'CONFIRMATION_NEEDED'
  | 'INVALID_ORDER'
  | 'STOPPED';

/** A request that cannot be served as it was asked. */
export class JobError extends HubError {
  declare readonly code: JobErrorCode;
  /** The part of the request it is about where its code does not say so, for example `['places', '2', 'node']`. */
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
