import { expect, test } from 'vitest';
import { findLastCopies, listHolders, listImageLosses, type ImageFacts } from '../../src/inventory/images.ts';
import type { TemplateRow } from '../../src/inventory/template-rows.ts';
import { templateRow } from './support/template-row.ts';

type Change = Partial<TemplateRow>;

const availability = {
  quorate: true,
  nodes: [
    { name: 'on', state: 'ONLINE' },
    { name: 'off', state: 'OFFLINE' },
    { name: 'silent', state: 'UNKNOWN' },
  ],
  storages: [
    { node: 'on', name: 'unmounted', shared: false, active: false, enabled: true },
    { node: 'on', name: 'local', shared: false, active: true, enabled: true },
    { node: 'off', name: 'remote', shared: false, active: true, enabled: true },
  ],
} as const;
const damaged = { integrity: 'DISK_MISSING' } as const;
const modified = { integrity: 'MODIFIED' } as const;

/** The copies of original 900 get the VMIDs 1, 2 and so on. The first two are selected. */
function createFacts(original: Change, copies: Change[]): ImageFacts {
  const image = { node: 'on', buildId: 'build' };
  const replica = { ...image, isReplica: true, sourceVmid: 900, sourceGeneration: 'build' };
  const templates = [
    templateRow({ ...image, vmid: 900, ...original }),
    ...copies.map((copy, index) => templateRow({ ...replica, vmid: index + 1, ...copy })),
  ];
  return { templates, availability, selected: new Set([1, 2]) };
}

test.each<[string, Change, Change[], number[]]>([
  ['an intact original', {}, [{}, {}], []],
  ['a damaged original', damaged, [{}, {}], [1]],
  ['an offline original', { node: 'off' }, [{}, {}], [1]],
  ['an original on inactive storage', { storageNames: 'unmounted' }, [{}, {}], [1]],
  ['an original that reuses the VMID', {}, [{ state: 'ORPHANED' }, { state: 'ORPHANED' }], [1]],
  ['a reopened original with a new replica', {}, [{ state: 'OUTDATED' }, {}, {}], [1]],
  ['two images', damaged, [{}, { buildId: 'other' }], [1, 2]],
  ['a modified and an intact copy', damaged, [modified, {}], [2]],
  ['a damaged and a modified copy', damaged, [damaged, modified], [2]],
  ['only damaged copies', damaged, [damaged, damaged], [1]],
  ['an intact copy that stays', damaged, [{}, {}, {}], []],
  ['a previous image that stays', {}, [{ state: 'OUTDATED' }, {}, { state: 'PREVIOUS' }], []],
  ['a modified copy that stays', damaged, [{}, {}, modified], [1]],
  ['an offline copy that stays', damaged, [{}, {}, { node: 'off' }], [1]],
  ['an offline and an online copy', damaged, [{ node: 'off' }, {}], [2]],
  ['an offline and a modified copy', damaged, [{ node: 'off' }, modified], [1, 2]],
  ['a legacy replica that stays', damaged, [{}, {}, { sourceGeneration: null }], [1]],
  ['a class base that stays', damaged, [{}, {}, { isClassTemplate: true }], [1]],
])('the last copies with %s', (_name, original, copies, kept) => {
  expect([...findLastCopies(createFacts(original, copies))]).toEqual(kept);
});

const restored = { isReplica: false, integrity: 'UNVERIFIED', integrityCode: 'RESTORED' } as const;
const builtAt = new Date(1000);

test.each<[string, Change, Change, number[]]>([
  ['a replica', {}, {}, [900, 2]],
  ['a replica beside a legacy one', {}, { sourceGeneration: null }, [900]],
  ['a replica beside an unverified one', {}, { integrity: 'UNVERIFIED' }, [900]],
  ['a replica beside another original of its build', {}, { isReplica: false }, [900]],
  ['a replica whose source VMID is a class base', { sourceVmid: 2 }, { isClassTemplate: true }, []],
  ['replicas without a build', { buildId: null }, { buildId: null }, [900]],
  [
    'copies that were replaced at different times',
    { state: 'OUTDATED', replacedAt: new Date(1) },
    { state: 'OUTDATED', replacedAt: new Date(2) },
    [],
  ],
  ['a copy that awaits approval', { state: 'OUTDATED', mayBeNewer: true }, { state: 'OUTDATED' }, []],
  [
    'a link copy of a VMID in another cluster',
    { isReplica: false, sourceClusterId: 'edge', buildId: 'other' },
    {},
    [],
  ],
  ['a class base', { isClassTemplate: true }, {}, []],
  ['the copy of a class base', { isClassTemplate: true, sourceVmid: 2 }, { isClassTemplate: true }, [2]],
  [
    'a restored copy with the build and creation time of a replica',
    { ...restored, builtAt },
    { builtAt },
    [],
  ],
  ['a restored copy beside another one', { ...restored, builtAt }, { ...restored, builtAt }, []],
])('the holders of %s', (_name, copy, other, expected) => {
  const { templates } = createFacts({}, [copy, other]);
  const holders = listHolders(templates[1] ?? expect.unreachable(), templates);
  expect(holders.map(({ vmid }) => vmid)).toEqual(expected);
});

test.each<[string, Change, { isLast: boolean; outOfReach?: number[] }]>([
  ['is on active storage', { storageNames: 'local' }, { isLast: false }],
  ['has outdated settings', { integrity: 'OUTDATED' }, { isLast: false }],
  ['is modified', modified, { isLast: true }],
  ['has lost its marker', { hasLostMarker: true }, { isLast: true }],
  ['has another password', { integrity: 'MODIFIED', integrityCode: 'NEEDS_NEW_COPY' }, { isLast: true }],
  ['is a legacy replica', { sourceGeneration: null }, { isLast: true }],
  ['is a class base', { isClassTemplate: true }, { isLast: true }],
  ['is damaged and offline', { ...damaged, node: 'off' }, { isLast: true }],
  ['is offline', { node: 'off' }, { isLast: true, outOfReach: [2] }],
  ['is on a node in an unknown state', { node: 'silent' }, { isLast: true, outOfReach: [2] }],
  ['is on an unlisted node', { node: 'gone' }, { isLast: true, outOfReach: [2] }],
  [
    'has one disk on inactive storage',
    { storageNames: 'local,unmounted' },
    { isLast: true, outOfReach: [2] },
  ],
  [
    'is on storage that its node does not list',
    { storageNames: 'remote' },
    { isLast: true, outOfReach: [2] },
  ],
])('removals and remedies agree if the only other copy %s', (_name, other, { isLast, outOfReach = [] }) => {
  const facts = { ...createFacts(damaged, [{}, other]), selected: new Set([1]) };
  expect(findLastCopies(facts).has(1)).toBe(isLast);
  const loss = { vmid: 1, outOfReach: outOfReach.map((vmid) => ({ vmid })) };
  expect(listImageLosses(facts)).toMatchObject(isLast ? [loss] : []);
});
