import { stripVTControlCharacters } from 'node:util';

/** Control characters, bidirectional formatting characters and line separators. */
const unprintable = /[\p{Cc}\u061C\u200E\u200F\u2028-\u202E\u2066-\u2069\uFEFF]/u;
const everyUnprintable = new RegExp(unprintable, 'gu');

/** Makes untrusted text safe for a terminal: strips escapes and control characters, and joins lines. */
export function toPrintable(text: string): string {
  if (!unprintable.test(text)) return text;
  return stripVTControlCharacters(text)
    .replaceAll(/[\t\n\v\f\r\u0085\u2028\u2029]+/g, ' ')
    .replaceAll(everyUnprintable, '');
}

/** Makes untrusted text safe for a terminal while preserving its line breaks. */
export function toPrintableLines(text: string): string {
  return text
    .split(/\r?\n/)
    .map((line) => toPrintable(line))
    .join('\n');
}
