import { HubError } from '../../lib/hub-error.ts';

/** The longest roster that the API accepts, in characters. */
export const maxRosterLength = 500_000;

/** The longest cell that can be used, in characters. The time to normalize text can grow with the square of its length. */
export const maxCellLength = 500;

/** Cuts a cell that is too long. With its ellipsis, the result is still longer than `maxCellLength`. */
export function cutCell(cell: string): string {
  return cell.length > maxCellLength ? `${cell.slice(0, maxCellLength)}…` : cell;
}

/** A roster file in the form that the API takes. */
export interface RosterFile {
  /** CSV text. */
  readonly text: string;
  /** What was left out: other sheets, and hidden rows and columns. */
  readonly warnings: readonly string[];
}

export type RosterFileErrorCode =
  | 'ENCODING_UNCLEAR'
  | 'FILE_DAMAGED'
  | 'FILE_EMPTY'
  | 'FILE_ENCRYPTED'
  | 'FILE_TOO_LARGE'
  | 'SHEET_UNCLEAR'
  | 'UNSUPPORTED_FORMAT';

/** One way to read a file that is in a legacy code page. */
export interface EncodingChoice {
  /** The label for `TextDecoder`, such as `windows-1250`. */
  readonly encoding: string;
  /** Where it is used, such as "Central European". */
  readonly region: string;
  /** A name from the file, as it reads in this encoding. */
  readonly sample: string;
}

/** The error thrown for a file that cannot be turned into the text of a roster. */
export class RosterFileError extends HubError {
  declare readonly code: RosterFileErrorCode;
}

/** Asks the user in which code page a text file is. */
export class EncodingError extends RosterFileError {
  readonly choices: readonly EncodingChoice[];

  constructor(choices: readonly EncodingChoice[]) {
    super(
      'ENCODING_UNCLEAR',
      'The file is in a legacy code page. Save it as .xlsx, or choose the encoding in which this name is right:',
    );
    this.choices = choices;
  }
}

export function createTooLargeError(): RosterFileError {
  return new RosterFileError(
    'FILE_TOO_LARGE',
    'The file is too large for a roster. Copy the names and logins to a new file.',
  );
}
