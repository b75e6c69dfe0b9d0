import { expect, test } from 'vitest';
import { mergeScopes, type RequestScope } from '../../../src/features/replication/requests.ts';

const first = { vmid: 1, node: 'a' };
const second = { vmid: 2, node: 'b' };

test.each<[string, RequestScope, RequestScope, RequestScope | undefined]>([
  ['an unrestricted scope absorbs a VMID list', { vmids: [1] }, {}, {}],
  ['an unrestricted scope absorbs placements', {}, { places: [first] }, {}],
  [
    'merges VMID and node lists separately',
    { vmids: [1], nodes: ['a'] },
    { vmids: [2, 1], nodes: ['a'] },
    { vmids: [1, 2], nodes: ['a'] },
  ],
  [
    'drops the node filter if one scope has none',
    { vmids: [1], nodes: ['a'] },
    { vmids: [2] },
    { vmids: [1, 2] },
  ],
  [
    'merges placements without duplicates',
    { places: [first] },
    { places: [second, { ...first }] },
    { places: [first, second] },
  ],
  ['does not merge placements with lists', { places: [first] }, { vmids: [2] }, undefined],
])('%s', (_name, a, b, expected) => {
  expect(mergeScopes(a, b)).toEqual(expected);
  expect(mergeScopes(b, a) === undefined).toBe(expected === undefined);
});
