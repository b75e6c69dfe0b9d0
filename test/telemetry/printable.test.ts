import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { toPrintable, toSingleLine } from '../../src/telemetry/printable.ts';

it.each([
  ['debian-12', 'debian-12'],
  ['Übung 中文 🎓', 'Übung 中文 🎓'],
  ['\u001B[31mred\u001B[0m', 'red'],
  ['\u001B]0;title\u0007name', 'name'],
  ['\u009B2Jname', 'name'],
  ['first\r\nsecond\tthird', 'first second third'],
  ['bell\u0007 back\b', 'bell back'],
  ['abc\u202Efdp.exe', 'abcfdp.exe'],
])('toPrintable(%j) returns %j', (text, shown) => {
  expect(toPrintable(text)).toBe(shown);
});

it('toPrintable removes all control characters and is idempotent', async () => {
  const unit = fc.constantFrom(
    '\u001B',
    '[',
    ']',
    '3',
    '1',
    'm',
    '\u0007',
    '\n',
    '\u009B',
    'a',
    ';',
    '\u2066',
  );
  await fc.assert(
    fc.property(fc.string({ unit }), (text) => {
      const shown = toPrintable(text);
      expect(shown).not.toMatch(/[\p{Cc}\u202A-\u202E\u2066-\u2069]/u);
      expect(toPrintable(shown)).toBe(shown);
    }),
  );
});

it('toSingleLine removes line breaks and padding', () => {
  expect(toSingleLine(' one\r\n\u001B[1mtwo\u001B[0m \u00A0\u2800 three')).toBe('one two three');
});
