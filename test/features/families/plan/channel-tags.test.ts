import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { computeChannelTags } from '../../../../src/features/families/plan/channel-tags.ts';

const now = Date.parse('2026-01-01T00:00:00Z');
const revokedFrom = fc.constantFrom(null, new Date(now - 1), new Date(now), new Date(now + 1));
const family = fc.record({
  versions: fc.uniqueArray(fc.record({ id: fc.integer({ min: 1, max: 5 }), revokedFrom }), {
    selector: ({ id }) => id,
  }),
  channels: fc.uniqueArray(
    fc.record({
      name: fc.constantFrom('latest', 'stable', 'Next', 'v1.x'),
      versionId: fc.option(fc.integer({ min: 1, max: 5 })),
    }),
    { selector: ({ name }) => name },
  ),
});

test('a version has one tag for each channel that points to it', async () => {
  await fc.assert(
    fc.property(family, ({ versions, channels }) => {
      const { own, byVersion } = computeChannelTags({ versions, channels }, now);
      expect(own).toEqual(channels.map(({ name }) => `channel-${name.toLowerCase()}`));
      for (const { id, revokedFrom: from } of versions) {
        const isRevoked = from !== null && from.getTime() <= now;
        const pointing = channels.filter(({ versionId }) => versionId === id);
        const expected = isRevoked ? [] : pointing.map(({ name }) => `channel-${name.toLowerCase()}`);
        expect(byVersion.get(id) ?? []).toEqual(expected);
      }
    }),
  );
});

test('channels whose names differ only in case share one tag', () => {
  const channels = ['stable', 'Stable'].map((name) => ({ name, versionId: 1 }));
  const { own, byVersion } = computeChannelTags({ versions: [{ id: 1, revokedFrom: null }], channels }, now);
  expect([own, byVersion.get(1)]).toEqual([['channel-stable'], ['channel-stable']]);
});
