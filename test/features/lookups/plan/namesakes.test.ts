import { expect, test } from 'vitest';
import {
  listMatchingOriginals,
  listNamedBuilds,
  listServingIds,
  listSkippedIds,
  sortDisplacedLast,
} from '../../../../src/features/lookups/plan/namesakes.ts';
import { evaluate, original, replica, type World } from '../../placements/world.ts';
import { template, toIds } from './templates.ts';

// An original whose build ID differs from its generation would count as an adopted replica.
const first = { name: 'debian', versionId: null, buildId: 'guest-100' };
const second = { ...first, buildId: 'guest-200' };
const current = [original(1, first), replica(1, 2, first)];
const yielded = replica(2, 3, { ...second, name: 'namesake-200-debian' });

const worlds = {
  displaced: { templates: [...current, original(2, second), yielded] },
  'in another pool': { templates: [...current, original(2, { ...second, pool: 'tenant' }), yielded] },
  contested: {
    templates: [original(1, { ...first, pool: 'a' }), original(2, { ...second, pool: 'b', node: 'pve2' })],
  },
  merged: { templates: [original(1, first), original(2, { ...second, node: 'pve2' })] },
  separate: {
    templates: [original(1, first), original(2, { ...second, node: 'pve2' })],
    policy: { sameName: 'separate' },
  },
} satisfies Record<string, World>;

function arrange(key: keyof typeof worlds) {
  const { cluster } = evaluate(worlds[key]);
  return {
    cluster,
    originals: cluster.originals,
    matches: worlds[key].templates.map((row) => template(row.id, row)),
  };
}

test.each([
  ['displaced', undefined, [200, 203]],
  ['displaced', 'pve2', [200, 203]],
  ['displaced', 'pve3', []],
  ['in another pool', 'pve3', [200, 203]],
  ['contested', 'pve1', [200]],
  ['contested', 'pve3', [100, 200]],
  ['contested', undefined, []],
  ['merged', 'pve1', []],
] as const)('if a namesake is %s, the node %s skips %j', (key, node, expected) => {
  const { cluster } = arrange(key);
  expect(listSkippedIds(cluster, 'debian', node)).toEqual(expected);
  expect(listSkippedIds(cluster, 'other', node)).toEqual([]);
});

test.each([
  ['merged', undefined, [], [100]],
  ['separate', undefined, [], [100, 200]],
  ['separate', 'pve2', [100], [200]],
  ['separate', 'pve3', [100], [100]],
  ['separate', 'pve3', [], []],
  ['displaced', 'pve2', [], [100]],
] as const)(
  'if a namesake is %s, the node %s with the shared templates %j gets %j',
  (key, node, sharedIds, expected) => {
    const { matches, originals } = arrange(key);
    expect(listMatchingOriginals(matches, { originals, node, sharedIds })).toEqual(expected);
  },
);

test('a node keeps using its replica beside a merged original that is not newer', () => {
  const { originals } = evaluate({ templates: [...worlds.merged.templates, replica(1, 2, first)] }).cluster;
  const own = [template(102, replica(1, 2)), template(200, { node: 'pve2' })];
  expect(listServingIds(own, originals)).toEqual([102]);
  expect(listMatchingOriginals(own, { originals, node: 'pve2', sharedIds: [] })).toEqual([100]);
});

test.each([
  ['the old copy on their node', 'guest-100', { copy: 'pve1', lookup: 'pve1' }, 100],
  ['the old copy without a node', 'guest-100', { copy: 'pve2', lookup: undefined }, 100],
  ['the new copy on a node that has no other', 'guest-100', { copy: 'pve2', lookup: 'pve2' }, 200],
  ['the last copy if no scan has read either', null, { copy: 'pve1', lookup: 'pve1' }, 200],
])('until a scan has read a new link copy, a name gives %s', (_title, oldGeneration, nodes, expected) => {
  const templates = [
    original(1, { ...first, sourceClusterId: 'north', generation: oldGeneration }),
    original(2, { ...second, sourceClusterId: 'north', generation: null, node: nodes.copy }),
  ];
  const { originals } = evaluate({ templates }).cluster;
  const matches = [template(100), template(200, { node: nodes.copy })];
  expect(listMatchingOriginals(matches, { originals, node: nodes.lookup, sharedIds: [] })).toEqual([
    expected,
  ]);
});

test.each(['displaced', 'in another pool'] as const)('a namesake that is %s is listed last', (key) => {
  const templates = [200, 203, 100, 102].map((id) => template(id));
  expect(toIds(sortDisplacedLast(templates, [arrange(key).cluster]))).toEqual([100, 102, 203, 200]);
});

const oldBuild = { id: 1, buildId: 'old' };
const newBuild = { id: 2, buildId: 'new' };

test.each([
  ['only its usable build', [newBuild], ['new']],
  ['all its builds if none is usable', [], ['old', 'new']],
])('a name means %s', (_title, usable, expected) => {
  expect(listNamedBuilds(usable, [oldBuild, newBuild])).toEqual(expected);
});
