import { expect, it } from 'vitest';
import { findSimilar, didYouMean } from '../../src/lib/suggestions.ts';

const candidates = ['host', 'port', 'password', 'fingerprint', 'replication'];

it.each([
  ['fingerprnt', 'fingerprint'],
  ['hots', 'host'],
  ['HOST', 'host'],
  ['pasword', 'password'],
  ['replicaton', 'replication'],
])('corrects %s to %s', (input, expected) => {
  expect(findSimilar(input, candidates)).toBe(expected);
  expect(didYouMean(input, candidates)).toBe(`; did you mean "${expected}"?`);
});

it.each(['comment', 'x', ''])('suggests nothing for %j', (input) => {
  expect(findSimilar(input, candidates)).toBeUndefined();
  expect(didYouMean(input, candidates)).toBe('');
});

it('respects the maximum edit distance', () => {
  expect(findSimilar('fingrpnt', candidates, 2)).toBeUndefined();
  expect(findSimilar('fingrpnt', candidates, 3)).toBe('fingerprint');
});
