import { expect, test } from 'vitest';
import { checkFinished, checkTags, selectByName, type Resource } from './selectors.ts';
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
