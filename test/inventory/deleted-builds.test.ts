import { expect, test } from 'vitest';
import { markDeletedBuilds } from '../../src/inventory/deleted-builds.ts';

const build = (discoveredAt: number, pool?: string) => ({ name: 'web', pool, discoveredAt });
const images = [3, 2, 1].map((night) => ({ original: build(night), until: new Date(night + 1) }));

test.each([
  ['no original', [], [2, 1, 'deleted']],
  ['only an earlier original', [build(0)], [2, 1, 'deleted']],
  ['a namesake in another pool', [build(4, 'other')], [2, 1, 'deleted']],
  ['a rebuild', [build(4)], [3, 2, 1]],
  ['its own damaged original', [build(3)], [3, 2, 1]],
])('lists the images of a name with %s', (_, originals, expected) => {
  const listed = markDeletedBuilds(images, originals);
  expect(
    listed.map(({ original, isDeletedBuild }) => (isDeletedBuild ? 'deleted' : original.discoveredAt)),
  ).toEqual(expected);
});

test('a build that a recovery followed stays a deleted build after the next rebuild', () => {
  const recovered = { original: { ...build(4), history: 'RECOVERED' as const }, until: new Date(5) };
  const listDeleted = (originals: ReturnType<typeof build>[]) =>
    markDeletedBuilds([recovered, ...images], originals)
      .filter(({ isDeletedBuild }) => isDeletedBuild)
      .map(({ original }) => original.discoveredAt);
  expect(listDeleted([build(5)])).toEqual([3]);
  expect(listDeleted([build(3), build(5)])).toEqual([]);
});
