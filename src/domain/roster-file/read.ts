/** Turns a roster file into CSV text. The dashboard imports this folder, so it must not use Node APIs. */
import { createTooLargeError, maxRosterLength, RosterFileError, type RosterFile } from './contents.ts';
import { readText, startsWith } from './text.ts';

export { EncodingError } from './contents.ts';

export const maxRosterFileBytes = 10_000_000;

const zipSignature = [0x50, 0x4b, 0x03, 0x04];
/** Microsoft's Compound File Binary format, which holds both .xls files and encrypted .xlsx files. */
const compoundFileSignature = [0xd0, 0xcf, 0x11, 0xe0];

/**
 * Reads an .xlsx workbook or a text file, whatever its name is. The library for workbooks is loaded on demand.
 *
 * @param encoding - The encoding of a text file without a byte order mark. Defaults to UTF-8.
 * @throws {RosterFileError} If the file is empty, too large, damaged, encrypted, or in another format or encoding.
 */
export async function readRosterFile(file: Blob, encoding?: string): Promise<RosterFile> {
  if (file.size > maxRosterFileBytes) throw createTooLargeError();
  const bytes = new Uint8Array(await file.arrayBuffer());
  if (startsWith(bytes, compoundFileSignature)) throw createCompoundFileError(bytes);
  const roster = startsWith(bytes, zipSignature)
    ? await (await import('./workbook.ts')).readWorkbook(bytes)
    : { text: readText(bytes, encoding), warnings: [] };
  if (roster.text.length > maxRosterLength) throw createTooLargeError();
  if (roster.text.trim() === '')
    throw new RosterFileError('FILE_EMPTY', 'The file is empty, or everything in it is hidden.');
  return roster;
}

function createCompoundFileError(bytes: Uint8Array): RosterFileError {
  // The container lists the names of its streams in UTF-16.
  return new TextDecoder('utf-16le').decode(bytes).includes('EncryptedPackage')
    ? new RosterFileError('FILE_ENCRYPTED', 'The workbook is encrypted. Save a copy without a password.')
    : new RosterFileError(
        'UNSUPPORTED_FORMAT',
        'The file is in an old Office format, such as .xls. Save it as .xlsx or CSV.',
      );
}
