import { expect, test } from 'vitest';
import { importAndStart } from './support/site.ts';
import { playTerms } from './term.ts';

test.each(['zfs', 'shared'] as const)(
  'each student gets the right disk in each term, on %s storage',
  async (storage) => {
    const portal = await importAndStart(storage);
    await playTerms(portal);
    expect(await portal.listWarnings()).toEqual([]);
  },
);
