import { describe, expect, test } from 'vitest';
import { changeBase, changeSurroundings } from './changes.ts';
import { importAndStart } from './support/site.ts';
import { playTerms } from './term.ts';

describe.each(['lvmthin', 'directory'] as const)('on %s storage', (storage) => {
  test.each([
    ['the right disk in each term', playTerms],
    ['the disks and settings of a base that changes', changeBase],
    ['the base while its surroundings change', changeSurroundings],
  ])('each student gets %s', async (_title, play) => {
    const portal = await importAndStart(storage);
    await play(portal);
    expect(await portal.listWarnings()).toEqual([]);
  });
});
