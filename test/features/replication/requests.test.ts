import { expect, test } from 'vitest';
import { mergeScopes, type RequestScope } from '../../../src/features/replication/requests.ts';

const first = { vmid: 1, node: 'a' };
const second = { vmid: 2, node: 'b' };

test.each<[string, RequestScope, RequestScope, RequestScope | undefined]>([
  [
    'returns an unrestricted scope when merging an unrestricted scope with a VMID list',
    { vmids: [1] },
    {},
    {},
  ],
  [
    'returns an unrestricted scope when merging an unrestricted scope with specific placements',
    {},
    { places: [first] },
    {},
  ],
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
  ['does not merge specific placements with a VMID list', { places: [first] }, { vmids: [2] }, undefined],
])('mergeScopes %s', (_name, a, b, expected) => {
  expect(mergeScopes(a, b)).toEqual(expected);
  expect(mergeScopes(b, a) === undefined).toBe(expected === undefined);
});
