/** Decodes a text file. No encoding is guessed, because a few names do not tell the code pages apart. */
import {
  createTooLargeError,
  EncodingError,
  maxRosterLength,
  RosterFileError,
  type EncodingChoice,
} from './contents.ts';

const byteOrderMarks = {
  'utf-8': [0xef, 0xbb, 0xbf],
  'utf-16le': [0xff, 0xfe],
  'utf-16be': [0xfe, 0xff],
};

/** The code pages to offer, in which Excel on Windows saves CSV. */
const codePages = [
  { encoding: 'windows-1252', region: 'Western European' },
  { encoding: 'windows-1250', region: 'Central European' },
  { encoding: 'windows-1251', region: 'Cyrillic' },
  { encoding: 'windows-1254', region: 'Turkish' },
];

export function startsWith(bytes: Uint8Array, signature: readonly number[]): boolean {
  return signature.every((byte, index) => bytes[index] === byte);
}

/**
 * @param encoding - A label of the WHATWG Encoding Standard. A byte order mark overrides it.
 * @throws {EncodingError} If the file is text, but not valid in the encoding.
 */
export function readText(bytes: Uint8Array, encoding = 'utf-8'): string {
  // A UTF-16 code unit takes at most three bytes.
  if (bytes.length > 3 * maxRosterLength) throw createTooLargeError();
  const [marked] = Object.entries(byteOrderMarks).find(([, mark]) => startsWith(bytes, mark)) ?? [];
  const decoder = new TextDecoder(marked ?? encoding, { fatal: true });
  let text: string;
  try {
    text = decoder.decode(bytes);
  } catch {
    throw marked || bytes.includes(0) ? createUnreadableError() : new EncodingError(listChoices(bytes));
  }
  if (text.includes('\0')) throw createUnreadableError();
  return text;
}

/** Reads one cell in each code page: that in which they differ most, preferably a name below the headings. */
function listChoices(bytes: Uint8Array): EncodingChoice[] {
  // Each code page has one character for each byte, so a cell has the same position in all of them.
  const texts = codePages.map(({ encoding }) => new TextDecoder(encoding).decode(bytes));
  const [western = ''] = texts;
  const firstLineEnd = western.search(/[\r\n]./);
  const [best] = western
    .matchAll(/[^\t\r\n,;|"]{1,40}/g)
    .filter(([cell]) => /\P{ASCII}/u.test(cell))
    .take(1000)
    .map(({ 0: cell, index }) => {
      const samples = texts.map((text) => text.slice(index, index + cell.length).trim());
      const mayBeName = index > firstLineEnd && !/[\d@:]/.test(cell);
      return { samples, score: new Set(samples).size + (mayBeName ? 1.5 : 0) };
    })
    .toArray()
    .toSorted((a, b) => b.score - a.score);
  return codePages.map((codePage, index) => ({
    ...codePage,
    sample: best?.samples[index]?.replaceAll(/\p{Cc}/gu, '\uFFFD') ?? '',
  }));
}

function createUnreadableError(): RosterFileError {
  return new RosterFileError(
    'UNSUPPORTED_FORMAT',
    'The file is neither readable text nor an .xlsx workbook. Save it as .xlsx, or as CSV in UTF-8.',
  );
}
