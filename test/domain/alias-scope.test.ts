import { expect, test } from 'vitest';
import { findAliasClash } from '../../src/domain/alias-scope.ts';

const builtIn = (cluster: string) => ({ source: { cluster }, originals: {} });
const selecting = (...clusters: string[]) => ({ originals: { clusters } });
const everywhere = { originals: {} };

test.each([
  [builtIn('a'), builtIn('b'), false],
  [builtIn('a'), builtIn('a'), true],
  [builtIn('a'), selecting('b', 'c'), false],
  [selecting('a', 'b'), selecting('b', 'c'), true],
  [builtIn('a'), everywhere, true],
  [everywhere, everywhere, true],
])('the same alias in %j and %j clashes: %s', (one, two, isClash) => {
  const first = { ...one, name: 'one', aliases: { latest: 'os' } };
  const second = { ...two, name: 'two', aliases: { stable: 'os' } };
  expect(findAliasClash(first, [first, second]) !== undefined).toBe(isClash);
  expect(findAliasClash(second, [first]) !== undefined).toBe(isClash);
  expect(findAliasClash(first, [{ ...second, aliases: { stable: 'other' } }])).toBeUndefined();
});
