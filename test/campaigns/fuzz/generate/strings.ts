import type { Choice } from './choice.ts';

/**
 * Fragments that often expose bugs: control characters, lone surrogates, direction marks, look-alikes and
 * quotes.
 */
const pieces = [
  '\u0000',
  '\u0001',
  '\t',
  '\r\n',
  '\u007f',
  '\u00a0',
  '\ufeff',
  '\u200b',
  '\u202e',
  '\u2028',
  '\ufffd',
  '\uffff',
  '\ud800',
  '\udc00',
  '\u{1f40d}',
  '\u{10ffff}',
  'e\u0301',
  'İ',
  'ß',
  'ﬃ',
  'テンプレート',
  '"',
  "'",
  '\\',
  '\\u{0}',
  '\\ud800',
  '`',
  '%',
  '%00',
  '%ff',
  '%2F',
  '../',
  '${1}',
  '{{',
  '--',
  ';',
  '*',
  '_',
  '__proto__',
  'constructor',
  'toString',
  'null',
  'NaN',
  'ubuntu',
  'pve1',
] as const;

/** Concatenates random fragments. */
export function generateUnusualString(choice: Choice, longest = 6): string {
  return Array.from({ length: choice.between(0, longest) }, () => choice.pick(pieces)).join('');
}

/** Corrupts a string by deleting, inserting, duplicating, moving or truncating characters. */
export function mutateString(text: string, choice: Choice): string {
  let damaged = text;
  for (let iteration = choice.between(1, 4); iteration > 0; iteration -= 1)
    damaged = mutateOnce(damaged, choice);
  return damaged;
}

const signs = Array.from('{}()[]:!$@|&="#\\.,… \n0-e');

function mutateOnce(text: string, choice: Choice): string {
  const at = choice.below(text.length + 1);
  const to = Math.min(text.length, at + choice.between(1, 12));
  const generators = [
    () => text.slice(0, at) + text.slice(at + 1),
    () => text.slice(0, at) + choice.pick(signs) + text.slice(at),
    () => text.slice(0, at) + generateUnusualString(choice, 2) + text.slice(at),
    () => text.slice(0, to) + text.slice(at),
    () => text.slice(0, at),
    () => text.slice(to) + text.slice(0, to),
  ];
  return choice.pick(generators)();
}
