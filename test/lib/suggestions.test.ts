import { expect, it } from 'vitest';
import { findSimilar, didYouMean } from '../../src/lib/suggestions.ts';

const candidates = ['host', 'port', 'password', 'fingerprint', 'replication'];

it.each([
  ['fingerprnt', 'fingerprint'],
  ['hots', 'host'],
  ['HOST', 'host'],
  ['pasword', 'password'],
  ['replicaton', 'replication'],
])('the misspelling "%s" produces the suggestion "%s"', (input, expected) => {
  expect(findSimilar(input, candidates)).toBe(expected);
  expect(didYouMean(input, candidates)).toBe(`; did you mean "${expected}"?`);
});

it.each(['comment', 'x', ''])(
  'the input %j produces no suggestion because no candidate is similar',
  (input) => {
    expect(findSimilar(input, candidates)).toBeUndefined();
    expect(didYouMean(input, candidates)).toBe('');
  },
);

it('findSimilar ignores candidates beyond the maximum edit distance', () => {
  expect(findSimilar('fingrpnt', candidates, 2)).toBeUndefined();
  expect(findSimilar('fingrpnt', candidates, 3)).toBe('fingerprint');
});
