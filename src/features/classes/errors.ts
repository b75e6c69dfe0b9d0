import { HubError } from '../../lib/hub-error.ts';

export type ClassErrorCode =
  | 'INVALID_INPUT'
  | 'CLASS_NOT_FOUND'
  | 'CLASS_BUSY'
  | 'CLASS_DELETED'
  | 'CLASS_NOT_DEPLOYED'
  | 'CONFIRMATION_NEEDED'
  | 'IDEMPOTENCY_CONFLICT'
  | 'CLUSTER_NOT_FOUND'
  | 'CLUSTER_UNREACHABLE'
  | 'NO_QUORUM'
  | 'SOURCE_NOT_FOUND'
  | 'SOURCE_NOT_USABLE'
  | 'NOT_A_TEMPLATE'
  | 'CLASS_TEMPLATE_AS_SOURCE'
  | 'BELONGS_TO_ANOTHER_CLASS'
  | 'POOL_NOT_FOUND'
  | 'COPY_NOT_POSSIBLE'
  | 'PRIVILEGE_MISSING'
  | 'PUBLISH_BLOCKED'
  | 'RESET_BLOCKED'
  | 'NO_NODE'
  | 'NO_SPACE'
  | 'LINKED_CLONES_NOT_POSSIBLE'
  | 'VMID_RANGE_TAKEN'
  | 'VMID_RANGE_TOO_SMALL'
  | 'TEACHER_LIMIT'
  | 'GUEST_NOT_FOUND'
  | 'STUDENT_NOT_FOUND'
  | 'NOT_MANAGED'
  | 'OFFLINE'
  | 'PROXMOX_FAILURE';

/** The error thrown when a class request is rejected before any work starts. */
export class ClassError extends HubError {
  declare readonly code: ClassErrorCode;
  /** Path of the offending input field, for example `['nodes']`. */
  readonly field: readonly string[];

  constructor(
    code: ClassErrorCode,
    message: string,
    { field = [], cause }: { field?: readonly string[]; cause?: unknown } = {},
  ) {
    super(code, message, { cause });
    this.field = field;
  }
}

/** The error thrown for a roster with invalid lines. */
export class RosterError extends ClassError {
  /** A message about a single line starts with its line number. */
  readonly issues: readonly string[];

  constructor(issues: readonly string[], cause?: unknown) {
    super('INVALID_INPUT', issues.join('\n'), { field: ['roster'], cause });
    this.issues = issues;
  }
}
