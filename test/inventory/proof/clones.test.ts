import { expect, test } from 'vitest';
import type { Marker } from '../../../src/inventory/lineage/marker.ts';
import { hasOwnIdentity } from '../../../src/inventory/proof/clones.ts';
import type { LineageClaim } from '../../../src/inventory/proof/rules.ts';

const inherited: Marker = {
  kind: 'replica',
  vmid: 90000,
  source: 9000,
  generation: 'a',
  token: 't',
  guest: 'replica',
};
const clone: LineageClaim = {
  vmid: 150,
  name: 'web',
  template: true,
  identity: 'clone',
  generation: 'b',
  inherited,
};

test.each<[string, Partial<LineageClaim>, string | undefined, boolean]>([
  ['a clone has', {}, 'new', true],
  ['a backup with the UUID of a copy has not', {}, 'known', false],
  ['a container with the MAC address in its marker has not', { identity: 'replica' }, 'new', false],
  ['a container without a MAC address has not', {}, undefined, false],
  ['a guest that claims to be a copy itself has not', { marker: { ...inherited, vmid: 150 } }, 'new', false],
  [
    'published class content has not',
    { inherited: { ...inherited, generation: 'published-2-1f0c93ab' } },
    'new',
    false,
  ],
])('%s an identity of its own', (_name, change, machineId, expected) => {
  expect(hasOwnIdentity({ ...clone, ...change }, machineId, (id) => id === 'known')).toBe(expected);
});
