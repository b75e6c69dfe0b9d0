import { HubError } from '../../lib/hub-error.ts';

/** The longest roster that the API accepts, in characters. */
export const maxRosterLength = 500_000;

/** A roster file in the form that the API takes. */
export interface RosterFile {
  /** CSV text. */
  readonly text: string;
  /** What the user should check: a guessed encoding, or the choice among several sheets. */
  readonly warnings: readonly string[];
}

export type RosterFileErrorCode =
  | 'FILE_TOO_LARGE'
  | 'FILE_DAMAGED'
  | 'FILE_ENCRYPTED'
  | 'SHEET_UNCLEAR'
  | 'UNSUPPORTED_FORMAT';

/** The error thrown for a file that cannot be turned into the text of a roster. */
export class RosterFileError extends HubError {
  declare readonly code: RosterFileErrorCode;
}

export function createTooLargeError(): RosterFileError {
  return new RosterFileError(
    'FILE_TOO_LARGE',
    'The file is too large for a roster. Copy the names and logins to a new file.',
  );
}
