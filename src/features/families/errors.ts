import { HubError } from '../../lib/hub-error.ts';
import type { MoveRejectionCode } from './plan/channels.ts';

export type FamilyErrorCode =
  | MoveRejectionCode
  | 'CHANNEL_NOT_FOUND'
  | 'FAMILY_HAS_NO_SOURCE'
  | 'FAMILY_READ_ONLY'
  | 'FAMILY_NOT_FOUND'
  | 'INVALID_INPUT'
  | 'NOTHING_TO_ROLL_BACK'
  | 'VERSION_NOT_FOUND';

/** The error thrown when a family request is rejected. Nothing has been changed. */
export class FamilyError extends HubError {
  declare readonly code: FamilyErrorCode;
  /** Path of the offending input field, for example `['version']`. */
  readonly field: readonly string[];

  constructor(code: FamilyErrorCode, message: string, field: readonly string[] = []) {
    super(code, message);
    this.field = field;
  }
}
