import { expect, test } from 'vitest';
import { omitFlags } from '../../../src/dashboard/texts/flags.ts';

test.each([
  ['Choose an original (--as-original) or a copy (--as-copy).', 'Choose an original or a copy.'],
  ['It failed. To try now, run: template-hub family build alpine-3.20 --force', 'It failed.'],
  ['It is copied on request: template-hub replicate run --vmid 100', 'It is copied on request.'],
])('omits the flags in "%s"', (message, expected) => {
  expect(omitFlags(message)).toBe(expected);
});

test.each(['It is protected. To allow its removal, run: qm set 100 --protection 0', 'web--old was deleted.'])(
  'keeps "%s"',
  (message) => {
    expect(omitFlags(message)).toBe(message);
  },
);
