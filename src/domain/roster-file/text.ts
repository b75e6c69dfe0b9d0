import { chardet } from 'jschardet';
import { createTooLargeError, maxRosterLength, RosterFileError, type RosterFile } from './contents.ts';

/**
 * The encodings that the detector chooses from, with their labels for `TextDecoder`. Names give it little to go on,
 * so each further code page makes it misread more files in Windows-1252.
 */
const labels: Readonly<Record<string, string>> = {
  ascii: 'utf-8',
  'utf-8': 'utf-8',
  'utf-8-sig': 'utf-8',
  'utf-16': 'utf-16le',
  'utf-16-le': 'utf-16le',
  'utf-16-be': 'utf-16be',
  cp1252: 'windows-1252',
  cp1251: 'windows-1251',
};

/** Decodes a text file, with a warning if its encoding is a guess: a code page, or UTF-16 without a byte order mark. */
export function readText(bytes: Uint8Array): RosterFile {
  // A UTF-16 code unit takes at most three bytes in any of the encodings.
  if (bytes.length > 3 * maxRosterLength) throw createTooLargeError();
  const { encoding } = chardet.detect(bytes, {
    includeEncodings: Object.keys(labels),
    compatNames: false,
    maxBytes: 3 * maxRosterLength,
  });
  // The detector reports both byte order marks as utf-16.
  const label = encoding === 'utf-16' && bytes[0] === 0xfe ? 'utf-16be' : labels[encoding ?? 'utf-8'];
  const decoder = new TextDecoder(label, { fatal: true });
  const isGuess = label !== 'utf-8' && encoding !== 'utf-16';
  const name = decoder.encoding.toUpperCase().replace('WINDOWS', 'Windows');
  const warning = `The file was read as ${name}. If names look wrong, save it as UTF-8 or .xlsx.`;
  try {
    return { text: decoder.decode(bytes), warnings: isGuess ? [warning] : [] };
  } catch (cause) {
    throw new RosterFileError(
      'UNSUPPORTED_FORMAT',
      'The file is neither readable text nor an .xlsx workbook. Save it as .xlsx, or as CSV in UTF-8.',
      { cause },
    );
  }
}
