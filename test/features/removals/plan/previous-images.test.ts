import { expect, test } from 'vitest';
import {
  choosePreviousImage,
  dateImage,
  findKeptCopy,
  listBuildsRevokedByAdmin,
  listCountedImages,
  listCurrentTemplates,
  needsPreviousImage,
  sharesLimit,
  type ImageHistory,
  type ChoiceFacts,
  type ImageCopy,
} from '../../../../src/features/removals/plan/previous-images.ts';
import type { TemplateProfile } from '../../../../src/inventory/lineage/profile.ts';
import type { TemplateRow } from '../../../../src/inventory/template-rows.ts';
import { templateRow } from '../../../inventory/support/template-row.ts';

const day = 86_400_000;

/** An image of 100 bytes that was current for a day. A higher VMID was replaced later. */
function copy(vmid: number, storage = 'a', change: Partial<ImageCopy> = {}): ImageCopy {
  const times = { currentSince: (vmid - 1) * day, replacedAt: vmid * day };
  return { vmid, ...times, mustStay: false, bytes: new Map([[storage, 100]]), ...change };
}

const attempt = (vmid: number) => copy(vmid, 'a', { currentSince: vmid * day - 60_000 });
const headroom = (a: number, b: number) => ({ free: new Map(Object.entries({ a, b })) });
const sizes = (a: number, b: number) => ({ total: new Map(Object.entries({ a, b })) });
const pair = [copy(10), copy(11, 'b')];
const nights = (count: number) => Array.from({ length: count }, (_, index) => copy(index));
/** The current templates take 300 bytes on each storage, so they fit twice more on `b` only. */
const spare = headroom(599, 600);
const deleted = { hasReplacement: false };
const held = { mustStay: true };

test.each<[string, ImageCopy[], Partial<ChoiceFacts>, [kept: number, ...dropped: number[]] | undefined]>([
  ['the storage with the most room is chosen', pair, headroom(200, 300), [11]],
  ['a replica that must stay needs no room', [copy(10, 'a', held), copy(11, 'b')], headroom(0, 300), [10]],
  [
    'a doubtful replica is passed over',
    [copy(10, 'a', { ...held, mayBeModified: true }), copy(11)],
    {},
    [11],
  ],
  [
    'unless no other has room',
    [copy(10, 'a', { mayBeModified: true }), copy(11, 'b')],
    headroom(100, 0),
    [10],
  ],
  ['the next rebuild may just fit', pair, headroom(100, 99), [10]],
  ['nothing is kept if it would not', pair, headroom(99, 99), undefined],
  ['a larger rebuild needs more', pair, { ...headroom(150, 150), rebuildBytes: 200 }, undefined],
  ['a smaller rebuild does not need less', pair, { ...headroom(99, 99), rebuildBytes: 1 }, undefined],
  ['a third image displaces none', pair, { previous: [copy(1), attempt(2)] }, [10]],
  ['nor does a fourth with ample room', pair, { ...spare, previous: nights(3) }, [11]],
  ['nor a tenth', pair, { ...spare, previous: nights(9) }, [11]],
  ['an eleventh displaces one', pair, { ...spare, previous: nights(10) }, [11, 0]],
  ['an eighth without ample room displaces only one', [copy(10)], { ...spare, previous: nights(7) }, [10, 0]],
  ['unless it must stay anyway', [copy(10, 'a', held)], { previous: nights(7) }, [10]],
  [
    'ample room outranks the most room',
    pair,
    { ...headroom(500, 200), current: headroom(300, 100).free, previous: nights(3) },
    [11],
  ],
  ['also for the first image', pair, { ...headroom(500, 200), current: headroom(300, 100).free }, [11]],
  [
    'each storage of a replica needs ample room',
    [copy(10, 'a', { bytes: headroom(50, 50).free })],
    { ...spare, previous: nights(3) },
    [10, 0],
  ],
  ['a quarter of a storage is ample room', pair, { ...sizes(2001, 2000), previous: nights(3) }, [11]],
  ['less is not', pair, { ...sizes(2001, 2001), previous: nights(3) }, [10, 0]],
  [
    'the next rebuild must fit into that quarter',
    pair,
    { ...headroom(99, 99), ...sizes(300, 300) },
    undefined,
  ],
  ['a deleted image stays with ample room', pair, { ...deleted, ...spare, previous: nights(9) }, [11]],
  ['it needs that room even as the first', [copy(10)], { ...deleted, ...spare }, undefined],
  ['it displaces none for space', pair, { ...deleted, previous: nights(3) }, undefined],
  ['it displaces none at the limit', pair, { ...deleted, ...spare, previous: nights(10) }, undefined],
  [
    'a fourth without ample room displaces the oldest',
    pair,
    { previous: [copy(2), copy(1), copy(3)] },
    [10, 1],
  ],
  ['or the newest failed attempt', [attempt(10)], { previous: [attempt(1), attempt(2), copy(3)] }, [10, 2]],
  [
    'an image takes the space of an older one',
    pair,
    { ...headroom(0, 0), previous: [copy(1, 'b'), copy(2)] },
    [11, 1],
  ],
  ['but not of one that must stay', pair, { ...headroom(0, 0), previous: [copy(1, 'b', held)] }, undefined],
  ['a failed attempt does not', [attempt(10)], { ...headroom(0, 0), previous: [copy(1)] }, undefined],
])('%s', (_title, replicas, facts, expected) => {
  const choice = choosePreviousImage(replicas, {
    previous: [],
    ...headroom(500, 500),
    ...sizes(10_000, 10_000),
    current: new Map(Object.entries({ a: 300, b: 300 })),
    hasReplacement: true,
    rebuildBytes: 100,
    ...facts,
  });
  expect(choice && [choice.kept, ...choice.dropped].map(({ vmid }) => vmid)).toEqual(expected);
});

test('each template on a node counts as current once, also during its rebuild, unless it is retired', () => {
  const rows = listCurrentTemplates(
    [
      { vmid: 1, node: 'a', state: 'PRESENT', sourceVmid: null },
      { vmid: 2, node: 'b', state: 'PRESENT', sourceVmid: 1 },
      { vmid: 3, node: 'c', state: 'OUTDATED', sourceVmid: 1 },
      { vmid: 4, node: 'b', state: 'ORPHANED', sourceVmid: 9 },
      { vmid: 5, node: 'a', state: 'OUTDATED', sourceVmid: 1 },
      { vmid: 6, node: 'b', state: 'OUTDATED', sourceVmid: 1 },
      { vmid: 7, node: 'b', state: 'PREVIOUS', sourceVmid: null },
      { vmid: 8, node: 'b', state: 'ORPHANED', sourceVmid: 10 },
    ],
    new Set([8]),
  );
  expect(rows.map(({ vmid }) => vmid)).toEqual([1, 2, 3, 4]);
});

const discovered = (discoveredAt: number) =>
  ({
    vmid: 500,
    name: 'noble',
    tags: [],
    kind: 'qemu',
    dataDisks: 1,
    history: 'CONVERTED',
    discoveredAt,
  }) as const;

const orphan = { state: 'ORPHANED', orphanedAt: new Date(25) } as const;
const outdated = { ...orphan, state: 'OUTDATED' } as const;

test.each<[string, Partial<ImageHistory>, currentSince: number, replacedAt: number]>([
  ['an image is dated by its original and the replacement', {}, 10, 30],
  ['one that a change in place has made begins with its copies', { earlier: [discovered(10)] }, 20, 30],
  ['one that a change in place has replaced ends now', { replacement: discovered(10) }, 10, 40],
  ['one without a replacement ends with its original', { replacement: undefined, replica: orphan }, 10, 25],
  ['but not if its replicas have followed a rebuild since', { replacement: undefined }, 10, 40],
  ['a build beside it ends it', { namesakes: [{ from: 25, until: 35 }] }, 10, 25],
  [
    'so does the first of several that overlap',
    {
      namesakes: [
        { from: 22, until: 26 },
        { from: 25, until: 35 },
      ],
    },
    10,
    22,
  ],
  ['a build that was deleted again does not', { namesakes: [{ from: 22, until: 26 }] }, 10, 30],
  ['nor does an older one', { namesakes: [{ from: 5, until: 35 }] }, 10, 30],
])('%s', (_title, change, currentSince, replacedAt) => {
  const history = {
    original: discovered(10),
    replacement: discovered(30),
    replica: outdated,
    earlier: [discovered(1)],
  };
  expect(dateImage({ ...history, namesakes: [], copiedAt: 20, now: 40, ...change })).toEqual({
    currentSince,
    replacedAt,
  });
});

const findFamily = ({ name }: { name: string }) =>
  name.startsWith('noble') ? { family: 'ubuntu', version: name, hasRetention: false } : undefined;

test.each<[string, boolean, Partial<TemplateProfile>]>([
  ['the same name', true, {}],
  ['the same name and another VMID', true, { vmid: 501 }],
  ['another name', false, { name: 'rocky' }],
  ['another name in its family', true, { name: 'noble-2' }],
  ['its family and another pool', false, { name: 'noble-2', pool: 'tenant' }],
  ['another kind', false, { kind: 'lxc' }],
  ['another pool', false, { pool: 'tenant' }],
])('a later image with %s counts towards the same limit: %s', (_title, expected, change) => {
  expect(sharesLimit({ ...discovered(30), ...change }, discovered(10), findFamily)).toBe(expected);
});

const replica = templateRow({ name: 'noble', isReplica: true, state: 'OUTDATED', buildId: 'by-hand' });
const rebuild = templateRow({ vmid: 500, name: 'noble' });
const builds = { now: day, revoked: new Set(['revoked']), built: new Set(['cloud']) };

test.each<[string, boolean, Partial<TemplateRow>]>([
  ['was replaced', true, {}],
  ['is an orphan', true, { state: 'ORPHANED' }],
  ['belongs to a family', true, { versionId: 1 }],
  ['needs approval', true, { mayBeNewer: true }],
  ['still has its original', false, { state: 'PRESENT' }],
  ['was edited', false, { integrity: 'MODIFIED' }],
  ['has expired', false, { keptUntil: new Date(day) }],
  ['is a class base', false, { isClassTemplate: true }],
  ['belongs to a class', false, { classId: 1 }],
  ['is revoked', false, { buildId: 'revoked' }],
  ['was built from a cloud image', false, { buildId: 'cloud' }],
  ['came over a link', false, { sourceProfile: JSON.stringify({ ...discovered(10), clusterId: 'edge' }) }],
])('a replica that %s needs a previous image: %s', (_title, expected, change) => {
  const replacement = change.state ? undefined : rebuild;
  expect(needsPreviousImage({ ...replica, ...change }, replacement, builds)).toBe(expected);
});

test('a replica whose replacement is no original needs no previous image', () => {
  expect(needsPreviousImage(replica, { ...rebuild, isClassTemplate: true }, builds)).toBe(false);
});

test.each<[string, number, Partial<TemplateRow>]>([
  ['is a previous image', 1, {}],
  ['was not chosen', 0, { state: 'OUTDATED' }],
  ['was edited', 0, { integrity: 'MODIFIED' }],
  ['has expired', 0, { keptUntil: new Date(day) }],
  ['has lost its dates', 0, { replacedAt: null }],
  ['has another name', 0, { name: 'rocky' }],
])('a copy that %s counts as %i towards the limit', (_title, expected, change) => {
  const row = templateRow({ ...replica, state: 'PREVIOUS', replacedAt: new Date(0), ...change });
  expect(listCountedImages(discovered(30), [row], { now: day, findFamily })).toHaveLength(expected);
});

test.each([
  ['an administrator has revoked', true, new Date(0), ['a']],
  ['an administrator revokes tomorrow', true, new Date(2 * day), []],
  ['an operator has revoked', false, new Date(0), []],
])('the images that expire with a version that %s', (_name, revokedByAdmin, revokedFrom, expected) => {
  expect(listBuildsRevokedByAdmin([{ revokedByAdmin, revokedFrom, acceptedBuilds: ['a'] }], day)).toEqual(
    expected,
  );
});

test.each<[string, Partial<TemplateRow>, number | undefined]>([
  ['its previous image', {}, 2],
  ['a sibling that was not chosen', { state: 'OUTDATED' }, undefined],
  ['a modified previous image', { integrity: 'MODIFIED' }, undefined],
  ['another build', { buildId: 'b' }, undefined],
  ['an earlier image of its build', { replacedAt: new Date(0) }, undefined],
])('the kept copy of a replica beside %s', (_name, change, expected) => {
  const outdated = templateRow({ vmid: 1, state: 'OUTDATED', buildId: 'a', replacedAt: new Date(day) });
  expect(findKeptCopy(outdated, [{ ...outdated, vmid: 2, state: 'PREVIOUS', ...change }])?.vmid).toBe(
    expected,
  );
});
