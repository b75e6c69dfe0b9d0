import { expect, test } from 'vitest';
import { formatRemoveOptions, readRemoveOptions } from '../../../src/guests/removal/remove-state.ts';

test('the marker token of a removal step keeps the key under which every release has stored it', () => {
  const parameters = '{"recipe":{"stop":false,"made":"t1","halfMade":false,"cause":"REPLACED","after":[]}}';
  expect(formatRemoveOptions({ markerToken: 't1', cause: 'REPLACED' })).toBe(parameters);
  expect(readRemoveOptions({ parameters }).markerToken).toBe('t1');
});
