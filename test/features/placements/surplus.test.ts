import { expect, test } from 'vitest';
import { listSurplusReplicas, type SurplusFacts } from '../../../src/features/placements/surplus.ts';

const plain = [{ vmid: 1 }, { vmid: 2 }];
const oneAlias = { count: 1, ownNode: 1, everyNode: false };

test.each<[string, Partial<SurplusFacts>, { vmid: number; assignedName?: string }[], number[]]>([
  ['a node needs one replica', {}, plain, [2]],
  ['a node with the original needs none', { hasOriginal: true }, plain, [1, 2]],
  ['an alias needs one next to the original', { hasOriginal: true, demand: oneAlias }, plain, [2]],
  ['each alias needs one', { demand: { ...oneAlias, count: 2 } }, plain, []],
  ['the one that is about to get an alias stays', { aliasHolders: new Set([2]) }, plain, [1]],
  [
    'all stay if an alias may return',
    { hasOriginal: true, demand: { ...oneAlias, keepsReplicas: true } },
    plain,
    [],
  ],
  [
    'an alias of an unknown family protects',
    { hasOriginal: true },
    [{ vmid: 1, assignedName: 'debian' }],
    [],
  ],
  ['a withdrawn name does not', { hasOriginal: true }, [{ vmid: 1, assignedName: 'outdated-1-debian' }], [1]],
])('%s', (_name, facts, replicas, expected) => {
  const defaults = { hasOriginal: false, demand: undefined, aliasHolders: undefined };
  expect(listSurplusReplicas(replicas, { ...defaults, ...facts }).map(({ vmid }) => vmid)).toEqual(expected);
});
