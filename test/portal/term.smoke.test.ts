import { expect, test } from 'vitest';
import { importAndStart } from './support/site.ts';
import { playTerms } from './term.ts';

test('each student gets the right disk in each term, on ZFS', async () => {
  const portal = await importAndStart('zfs');
  await playTerms(portal);
  expect(await portal.listWarnings()).toEqual([]);
});
