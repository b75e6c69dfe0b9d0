import { expect, test } from 'vitest';
import { parseDueWork } from '../../../src/features/placements/due-work.ts';

test('the due work of release 0.6.0, which has no start time, is still read', () => {
  const stored = [
    { vmid: 9000, node: 'pve2' },
    { vmid: 9000, linkTo: 'edge' },
  ];
  expect(parseDueWork(JSON.stringify(stored))).toEqual(stored);
});
