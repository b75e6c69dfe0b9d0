import { HubError } from '../../lib/hub-error.ts';
import type { MoveRejection } from './plan/channels.ts';

/** Why a request about a family is refused. The list is closed; nothing was changed. */
export type FamilyErrorCode =
  | MoveRejection['code']
  | 'CHANNEL_NOT_FOUND'
  | 'FAMILY_IN_FILE'
  | 'FAMILY_NOT_FOUND'
  | 'INVALID_INPUT'
  | 'NOTHING_TO_ROLL_BACK'
  | 'VERSION_NOT_FOUND';

/** A request about a family that cannot be served as it was asked. */
export class FamilyError extends HubError {
  declare readonly code: FamilyErrorCode;
  /** The part of the input it is about, for example `['version']`. */
  readonly field: readonly string[];

  constructor(code: FamilyErrorCode, message: string, field: readonly string[] = []) {
    super(code, message);
    this.field = field;
  }
}
