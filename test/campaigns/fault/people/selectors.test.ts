import { expect, test } from 'vitest';
import {
  checkAlias,
  checkFinished,
  checkTags,
  findKeptHolder,
  selectByName,
  type Resource,
} from './selectors.ts';
import type { Guest } from './world.ts';

function guest(vmid: number, overrides: Partial<Guest> = {}): Guest {
  const identity = { clusterId: 'lab', id: `id-${vmid}`, vmid, type: 'qemu', node: 'pve1' } as const;
  const state = { template: true, running: false, lock: undefined, config: {} };
  return { ...identity, ...state, name: 'debian', image: 'new', ...overrides };
}

/** Lists the guests, with `stale` replacing the fields of a VMID's row. */
function view(guests: Guest[], stale: Record<number, Partial<Resource>> = {}) {
  const resources = guests.map(({ vmid, node, name, template, config: { tags } }) => {
    return { vmid, node, name, template: Number(template), tags, ...stale[vmid] };
  });
  return { guests, resources };
}

test.each([
  ['debian', 'pve2', 201],
  ['debian', 'pve3', 200],
  ['ubuntu', 'pve1', undefined],
])('the name %s on %s selects %s', (name, node, vmid) => {
  expect(selectByName(view([guest(200), guest(201, { node: 'pve2' })]).resources, name, node)).toBe(vmid);
});

test.each([
  ['a finished copy', guest(200), 0],
  ['a VM', guest(200, { template: false }), 1],
  ['a VM with another name', guest(200, { template: false, name: 'debian-incomplete-200' }), 0],
  ['a template that is still being received', guest(200, { lock: 'create' }), 1],
  ['a template with an incomplete disk', guest(200, { image: undefined }), 1],
  ['a template whose disk a person removed', guest(201, { image: undefined }), 0],
])('counts the unfinished selections of %s', (_title, copy, count) => {
  expect(checkFinished(view([copy]), ['debian'], new Set(['id-201']))).toHaveLength(count);
});

const tagged = { config: { tags: 'channel-stable;k8s;linux' } };
const original = guest(9000, { ...tagged, name: 'debian-1' });

test.each([
  ['the original and an untagged copy', view([guest(200), original]), 0],
  ['an unfinished copy with the tags', view([guest(200, { ...tagged, template: false }), original]), 0],
  ['a copy with the tags', view([guest(200, tagged), original]), 1],
  ['a link copy with the tags', view([guest(200, tagged)]), 1],
  ['an original that lost a tag', view([guest(9000, { config: { tags: 'linux' } })]), 1],
  ['an original on an offline node', view([original], { 9000: { template: undefined } }), 0],
  ['a copy in place of it', view([guest(200, tagged), original], { 9000: { template: undefined } }), 1],
])('counts the wrong tag selections of %s', (_title, cluster, count) => {
  expect(checkTags(cluster, ['linux', 'k8s'], original.id)).toHaveLength(count);
});

const copy = guest(200);
const foreign = guest(100, { image: 'malware' });
const expectation = {
  alias: 'debian',
  node: 'pve1',
  foreign: new Set([foreign.id]),
  isUnsafe: ({ image }: Guest) => image === 'revoked',
};

test.each([
  ['the copy that the lookup returns', view([copy]), copy, 0],
  ['another copy of the build', view([guest(201)]), copy, 1],
  ['two holders', view([copy, guest(201)]), copy, 1],
  ['a holder on another node only', view([guest(201, { node: 'pve2' })]), copy, 1],
  ['no holder', view([]), copy, 1],
  ['a name that is not listed', view([copy], { 200: { name: 'debian-1-replica' } }), copy, 1],
  ['a holder although the lookup fails', view([copy]), undefined, 1],
  ['no holder if the lookup fails', view([]), undefined, 0],
  ["a replica of the user's original", view([copy, original]), original, 0],
  ["no replica of the user's original", view([original]), original, 1],
  ['a replica of another build', view([guest(200, { image: 'old' }), original]), original, 1],
  ['a replica with old settings', view([guest(200, { config: { ciuser: 'old' } }), original]), original, 1],
  ["a user's guest with the name", view([foreign, copy]), copy, 0],
  ["a wrong copy behind a user's guest", view([foreign, guest(201)]), copy, 1],
])('counts the alias disagreements of %s', (_title, cluster, served, count) => {
  const isOriginal = served === original;
  expect(checkAlias(cluster, { ...expectation, served, isOriginal, isReported: false })).toHaveLength(count);
});

test.each([
  ['no holder', [foreign], 0],
  ['the previous holder', [foreign, guest(201, { image: 'old' })], 0],
  ['a revoked holder', [foreign, guest(201, { image: 'revoked' })], 1],
  ['two holders', [foreign, copy, guest(201)], 1],
  ['no holder and no rival', [], 1],
])('counts the alias disagreements of %s after a reported conflict', (_title, guests, count) => {
  const reported = { ...expectation, served: copy, isOriginal: false, isReported: true };
  expect(checkAlias(view(guests), reported)).toHaveLength(count);
});

test.each([
  ['no holder next to the original', [original], original, 0],
  ['a holder of another build', [guest(200, { image: 'old' }), original], original, 1],
  ['a served copy without the alias', [guest(200, { name: 'debian-1-replica' })], copy, 1],
])('counts the alias disagreements of %s after a reported copy failure', (_title, guests, served, count) => {
  const failed = { served, isOriginal: served === original, isReported: false, isCopyMissing: true };
  expect(checkAlias(view(guests), { ...expectation, ...failed })).toHaveLength(count);
});

test.each([
  ['the former holder', [copy], 0],
  ['a former holder that lost the alias', [guest(200, { name: 'debian-1-replica' })], 1],
  ['a withdrawn outdated holder', [guest(200, { name: 'debian-1-replica-outdated-200' })], 0],
  ['a revoked holder', [guest(200, { image: 'revoked' })], 1],
  ['a holder without a disk', [guest(200, { image: undefined })], 1],
  ['a new holder', [guest(202)], 1],
  ['two former holders', [copy, guest(201)], 1],
  ['one of two former holders', [guest(200, { name: 'debian-1-replica' }), guest(201)], 0],
])('counts the alias disagreements of %s while the channel is lost', (_title, guests, count) => {
  const former = guests.filter(({ vmid }) => vmid < 202);
  const served = findKeptHolder(former, expectation.alias, expectation.isUnsafe);
  const lost = { ...expectation, served, isOriginal: false, isReported: false };
  expect(checkAlias(view(guests), lost)).toHaveLength(count);
});
