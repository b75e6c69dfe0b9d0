import { expect, test } from 'vitest';
import type { PresentGuest } from '../../../src/guests/inspection.ts';
import { isHolder } from '../../../src/guests/phases/volume-holder.ts';

const volume = 'thin:vm-100-disk-0';
const partial = { volumes: [{ node: 'pve2', volume }], isRequested: true };
const step = { token: 'ours', parameters: JSON.stringify({ recipe: {}, partial }) };
const held = { volume, unused: true };

test.each([
  ['the holder', {}, true],
  ['a guest with another token', { token: 'theirs' }, false],
  ['a guest on another node', { node: 'pve1' }, false],
  ['a locked guest', { lock: 'backup' }, false],
  ['a guest without disks', { disks: [] }, false],
  ['a guest that uses the volume', { disks: [{ volume, unused: false }] }, false],
  ['a guest with an unproven volume', { disks: [held, { ...held, volume: 'thin:vm-100-disk-1' }] }, false],
])('whether the rollback may delete %s', (_, change, expected) => {
  const { token, node, ...config } = { token: 'ours', node: 'pve2', disks: [held], ...change };
  const guest = { state: 'present', address: { node }, marker: { token }, config };
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- The rule reads only these fields.
  expect(isHolder(guest as unknown as PresentGuest, step)).toBe(expected);
});
