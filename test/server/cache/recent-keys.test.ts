import fc from 'fast-check';
import { expect, test } from 'vitest';
import { RecentKeys } from '../../../src/server/cache/response-cache.ts';

test('RecentKeys retains the newest keys and never holds more than twice its configured size', () => {
  const keys = fc.array(fc.integer({ min: 0, max: 30 }).map(String), { maxLength: 200 });
  fc.assert(
    fc.property(keys, fc.integer({ min: 1, max: 10 }), (added, size) => {
      const recent = new RecentKeys(size);
      for (const key of added) recent.add(key);
      const latest = [...new Set(added.toReversed())].slice(0, size);
      for (const key of latest) expect(recent.has(key)).toBe(true);
      const retained = [...new Set(added)].filter((key) => recent.has(key));
      expect(retained.length).toBeLessThanOrEqual(2 * size);
    }),
  );
});

test('RecentKeys does not contain a key that was never added', () => {
  const recent = new RecentKeys(2);
  recent.add('a');
  expect(recent.has('b')).toBe(false);
});
