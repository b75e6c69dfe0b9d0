import { expect, test } from 'vitest';
import type { TemplateProfile } from '../../../src/inventory/lineage/profile.ts';
import {
  findAffected,
  findOmittedPool,
  type Predecessor,
} from '../../../src/inventory/rebuilds/omitted-pool.ts';
import { createGuestAccess } from '../../../src/proxmox/guest-access.ts';

const newcomer: TemplateProfile = {
  vmid: 301,
  name: 'noble',
  kind: 'qemu',
  tags: [],
  dataDisks: 1,
  discoveredAt: 100,
  history: 'CONVERTED',
};

const ours = { pool: 'ours' };
const theirs = { pool: 'theirs' };
const gone = { isLongGone: true };
const heir = { inheritedPool: 'ours', discoveredAt: 50 };

test.each<[string, Partial<Predecessor>[], string | undefined]>([
  ['one pool has the name', [ours, { ...ours, ...gone }], 'ours'],
  [
    'nobody has it',
    [
      { ...ours, name: 'other' },
      { ...ours, kind: 'lxc' },
    ],
    undefined,
  ],
  ['two pools have it', [ours, theirs], undefined],
  ['another pool had it', [ours, { ...theirs, ...gone }], undefined],
  ['an original without a pool has it too', [ours, {}], undefined],
  ['such an original had it long ago', [ours, gone], 'ours'],
  ["nothing is left of the pool's template", [{ ...ours, ...gone }], undefined],
  ['the pool has a later build', [ours, { ...ours, discoveredAt: 200 }], undefined],
  ['the last build has inherited the pool, and others have the name since', [heir, theirs, {}], 'ours'],
  ['a later build is in the pool again', [heir, { ...ours, discoveredAt: 60 }, theirs], undefined],
])('%s', (_case, others, pool) => {
  const predecessors = others.map((other, index) => ({
    ...newcomer,
    vmid: 200 + index,
    discoveredAt: index,
    isLongGone: false,
    ...other,
  }));
  expect(findOmittedPool(newcomer, predecessors)).toBe(pool);
});

test('a restored backup inherits no pool', () => {
  const predecessor = { ...newcomer, ...ours, vmid: 300, discoveredAt: 0, isLongGone: false };
  expect(findOmittedPool({ ...newcomer, history: 'RESTORED' }, [predecessor])).toBeUndefined();
});

test.each<[Record<string, string>, string | undefined]>([
  [{ '/pool/ours': 'Cloner' }, 'loses'],
  [{ '/vms': 'Cloner', '/pool/ours': 'NoAccess' }, 'gains'],
  [{ '/vms': 'Cloner', '/pool/ours': 'Cloner' }, undefined],
  [{ '/pool/other': 'Cloner' }, undefined],
])('with the roles %j, the effect of an omitted pool is: %s', (roles, effect) => {
  const id = 'anna@pve';
  const access = createGuestAccess({
    entries: Object.entries(roles).map(([path, role]) => ({ path, role, id, type: 'user', propagate: true })),
    roles: [{ id: 'Cloner', privileges: ['VM.Clone'] }],
    users: [{ id, groups: [], separatedTokens: [] }],
  });
  expect(findAffected(access, 301, 'ours')).toEqual(effect && { account: id, effect });
});
