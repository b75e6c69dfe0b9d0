import { expect, test } from 'vitest';
import { classifyReplicas, type NodeFacts } from '../../../src/features/placements/replica-classes.ts';

const defaults: NodeFacts = {
  integrity: 'VERIFIED',
  hasOriginal: false,
  demand: undefined,
  aliasHolders: undefined,
};
const intact = { state: 'PRESENT', integrity: 'VERIFIED' } as const;
const plain = [{ vmid: 1 }, { vmid: 2 }];
const oneAlias = { count: 1, ownNode: 1, everyNode: false };

test.each<[string, Partial<NodeFacts>, { vmid: number; assignedName?: string }[], number[]]>([
  ['a node needs one replica', {}, plain, [2]],
  ['one that was damaged gives way', {}, [{ vmid: 1, assignedName: 'damaged-1-debian' }, { vmid: 2 }], [1]],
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
  const { surplus } = classifyReplicas(
    replicas.map((replica) => ({ ...intact, ...replica })),
    { ...defaults, ...facts },
  );
  expect(surplus.map(({ vmid }) => vmid)).toEqual(expected);
});

const exposed = { ...intact, integrityCode: 'EXPOSED' } as const;
const lacking = { ...intact, integrityCode: 'LACKS_GRANT' } as const;
const old = { ...intact, state: 'OUTDATED' } as const;

test.each([
  ['an intact replica', 'current', [intact], {}],
  ['an exposed replica whose successor is expected', 'current', [exposed], { expectsReplica: true }],
  ['an exposed replica without a successor', 'replaced', [exposed], {}],
  ['a replica that lacks a grant', 'current', [lacking], {}],
  ['the same beside its successor', 'replaced', [lacking, intact], {}],
  [
    'old settings beside a misplaced replica',
    'outdated',
    [{ ...intact, integrity: 'OUTDATED' }, lacking],
    {},
  ],
  ['the only copy of an old build', 'outdated', [old], {}],
  ['an old build beside a new replica', 'replaced', [old, intact], {}],
  ['an old build beside the original', 'replaced', [old], { hasOriginal: true }],
  [
    'an old build beside an unverified replica',
    'outdated',
    [old, { ...intact, integrity: 'UNVERIFIED' }],
    {},
  ],
  ['an old build of a shared original', 'replaced', [old], { reachesSharedOriginal: true }],
  ['the present build of a shared original', 'current', [intact], { reachesSharedOriginal: true }],
  [
    'the same with old settings',
    'outdated',
    [{ ...intact, integrity: 'OUTDATED' }],
    { reachesSharedOriginal: true },
  ],
  ['an old build of a damaged original', 'outdated', [old, intact], { integrity: 'DISK_MISSING' }],
  [
    'a damaged replica beside an intact one',
    'replaced',
    [{ ...intact, integrity: 'DISK_MISSING' }, intact],
    {},
  ],
  ['an edited replica beside an intact one', 'outdated', [{ ...intact, integrity: 'MODIFIED' }, intact], {}],
] as const)('%s is %s', (_name, expected, replicas, facts) => {
  const classes = classifyReplicas(
    replicas.map((replica, vmid) => ({ ...replica, vmid })),
    { ...defaults, ...facts },
  );
  expect(classes[expected]).toMatchObject([{ vmid: 0 }]);
});
