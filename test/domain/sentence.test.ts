import { expect, test } from 'vitest';
import { endSentence } from '../../src/domain/sentence.ts';

test.each([
  ['The node is offline', '.'],
  ['The node is offline.', ''],
  ['Did you mean "pve2"?', ''],
  ['To allow it, run: qm set 100 --protection 0', ''],
  ['Run: qm unlock 100. Then retry', '.'],
])('%j gets the ending %j', (message, ending) => {
  expect(endSentence(message)).toBe(message + ending);
});
