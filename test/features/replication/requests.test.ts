import { expect, test } from 'vitest';
import { mergeScopes, type RequestScope } from '../../../src/features/replication/requests.ts';

const one = { vmid: 1, node: 'a' };
const other = { vmid: 2, node: 'b' };

test.each<[string, RequestScope, RequestScope, RequestScope | undefined]>([
  ['everything covers everything', { vmids: [1] }, {}, {}],
  ['everything covers places', {}, { places: [one] }, {}],
  [
    'lists are joined one by one',
    { vmids: [1], nodes: ['a'] },
    { vmids: [2, 1], nodes: ['a'] },
    { vmids: [1, 2], nodes: ['a'] },
  ],
  ['a list and none', { vmids: [1], nodes: ['a'] }, { vmids: [2] }, { vmids: [1, 2] }],
  [
    'places stay what they are, each once',
    { places: [one] },
    { places: [other, { ...one }] },
    { places: [one, other] },
  ],
  ['places and lists have no scope that is just both', { places: [one] }, { vmids: [2] }, undefined],
])('%s', (_name, a, b, wanted) => {
  expect(mergeScopes(a, b)).toEqual(wanted);
  expect(mergeScopes(b, a) === undefined).toBe(wanted === undefined);
});
