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

/** Whitespace, and characters that are not whitespace but are displayed as blanks. */
const blanks = /[\s\u115F\u1160\u2800\u3164\uFFA0]+/g;

/**
 * Works like `toPrintable`, and also collapses blanks. Padding could make a line that wraps look like several
 * lines, or like an indented command.
 */
export function toSingleLine(text: string): string {
  return toPrintable(text).replaceAll(blanks, ' ').trim();
}

/** Works like `toSingleLine`, but keeps one line for each frame of a stack trace. */
export function toPrintableStack(stack: string): string {
  return stack
    .split(/\n {4}(?=at )/)
    .map(toSingleLine)
    .join('\n    ');
}
