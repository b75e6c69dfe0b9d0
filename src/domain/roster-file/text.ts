import { chardet } from 'jschardet';
import { createTooLargeError, maxRosterLength, RosterFileError, type RosterFile } from './contents.ts';

const lineFeed = 0x0a;

/** The detector's names of the Unicode encodings, with their labels for `TextDecoder`. */
const unicodeLabels: Readonly<Record<string, string>> = {
  ascii: 'utf-8',
  'utf-8': 'utf-8',
  'utf-8-sig': 'utf-8',
  'utf-16': 'utf-16le',
  'utf-16-le': 'utf-16le',
  'utf-16-be': 'utf-16be',
};

/**
 * Lists the code pages that the detector may choose. A few names give its statistics too little to go on: it would
 * read "Zoé Roy" as "Zoй Roy". But a Cyrillic word has no ASCII letters, and a Western word always has some.
 */
function listCodePages(bytes: Uint8Array): string[] {
  const text = new TextDecoder('windows-1251').decode(bytes);
  const hasCyrillicWord = /(?<![a-z])[а-я]{2}(?![a-z])/i.test(text);
  const hasWesternWord = /[a-z][а-я]|[а-я][a-z]/i.test(text);
  if (!hasCyrillicWord) return ['cp1252'];
  return hasWesternWord ? ['cp1252', 'cp1251'] : ['cp1251'];
}

/** Decodes a text file, with a warning if its encoding is a guess: a code page, or UTF-16 without a byte order mark. */
export function readText(bytes: Uint8Array): RosterFile {
  // A UTF-16 code unit takes at most three bytes in any of the encodings.
  if (bytes.length > 3 * maxRosterLength) throw createTooLargeError();
  const codePages = listCodePages(bytes);
  const { encoding } = chardet.detect(bytes, {
    includeEncodings: [...Object.keys(unicodeLabels), ...codePages],
    noMatchEncoding: codePages[0],
    compatNames: false,
    maxBytes: 3 * maxRosterLength,
  });
  const detected = encoding ?? 'utf-8';
  // The detector reports both byte order marks as utf-16.
  const label =
    detected === 'utf-16' && bytes[0] === 0xfe ? 'utf-16be' : (unicodeLabels[detected] ?? detected);
  const decoder = new TextDecoder(label, { fatal: true });
  const isGuess = label !== 'utf-8' && encoding !== 'utf-16';
  const name = decoder.encoding.toUpperCase().replace('WINDOWS', 'Windows');
  const warning = `The file was read as ${name}. If names look wrong, save it as UTF-8 or .xlsx.`;
  const text = decode(decoder, bytes);
  // One stray NUL can make any text pass for UTF-16, which then has lost its line ends.
  if (isGuess && bytes.includes(lineFeed) && !text.includes('\n')) throw createUnreadableError();
  return { text, warnings: isGuess ? [warning] : [] };
}

function decode(decoder: InstanceType<typeof TextDecoder>, bytes: Uint8Array): string {
  try {
    return decoder.decode(bytes);
  } catch (cause) {
    throw createUnreadableError(cause);
  }
}

function createUnreadableError(cause?: unknown): RosterFileError {
  return new RosterFileError(
    'UNSUPPORTED_FORMAT',
    'The file is neither readable text nor an .xlsx workbook. Save it as .xlsx, or as CSV in UTF-8.',
    { cause },
  );
}
