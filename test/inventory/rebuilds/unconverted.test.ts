import { expect, test } from 'vitest';
import type { ObservedGuest } from '../../../src/inventory/observation.ts';
import {
  listCandidates,
  noteBystanders,
  toRebuildGuest,
} from '../../../src/inventory/rebuilds/unconverted.ts';

const guest = { vmid: 400, kind: 'qemu', node: 'pve1', name: 'noble', template: false } as const;
const original = { ...guest, vmid: 300, recorded: { unrelated: [500] } };

test.each<[string, Partial<ObservedGuest>, 'candidate' | 'unrelated' | undefined]>([
  ['has the name', {}, 'candidate'],
  ['has the VMID', { vmid: 300, name: 'packer-1' }, 'candidate'],
  ['has the VMID, and no name yet', { vmid: 300, name: undefined, template: undefined }, 'candidate'],
  ['has neither', { name: 'app' }, undefined],
  ['is a template', { template: true }, undefined],
  ['is a container', { kind: 'lxc' }, undefined],
  ['is an unfinished copy', { vmid: 300, name: 'incomplete-300-noble' }, undefined],
  ['had the name before', { vmid: 500 }, 'unrelated'],
  ['had it before, and its node is off', { vmid: 500, name: undefined }, 'unrelated'],
  ['was given the name that status prints', { vmid: 300, name: 'own-300' }, 'unrelated'],
])('a guest that %s', (_case, change, expected) => {
  const { candidates, unrelated } = listCandidates(original, [{ ...guest, ...change }]);
  expect([candidates.length, unrelated.length]).toEqual([
    Number(expected === 'candidate'),
    Number(expected === 'unrelated'),
  ]);
});

test('a guest with the VMID of an original that is still listed is no bystander', () => {
  expect(noteBystanders(original, [guest, { ...guest, vmid: 300 }])).toEqual({ unrelated: [400] });
});

test('a guest is prompt within two minutes of the deletion, and stays so', () => {
  const awaited = toRebuildGuest(guest, { unrelated: [] }, 120_000);
  const late = toRebuildGuest(guest, { unrelated: [] }, 120_001);
  const later = toRebuildGuest(guest, { unrelated: [], awaited }, 3_600_000);
  expect([awaited, late, later].map(({ isPrompt }) => isPrompt)).toEqual([true, false, true]);
});
