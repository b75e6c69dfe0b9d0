import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  chooseForNode,
  listSharedIds,
  needsSharedStorage,
} from '../../../../src/features/lookups/plan/choose-for-node.ts';
import type { Candidates } from '../../../../src/features/lookups/plan/types.ts';
import type { Availability } from '../../../../src/inventory/cloneable.ts';
import { evaluate, original, type World } from '../../placements/world.ts';
import { template } from './templates.ts';

const nodes = [
  { name: 'pve1', state: 'ONLINE' },
  { name: 'pve2', state: 'ONLINE' },
  { name: 'off', state: 'OFFLINE' },
  { name: 'unknown', state: 'UNKNOWN' },
] as const;
const availability: Availability = {
  quorate: true,
  nodes,
  storages: [{ node: 'pve1', name: 'nas', shared: true, active: true, enabled: true }],
};
const local = template(1, { isReplica: true });
const shared = template(2, { node: 'pve2', storageNames: 'nas' });
const offline = { ...shared, id: 3, node: 'off' };

test.each<[string, Candidates, number | undefined]>([
  ["nothing from another node's local storage", { instances: [template(2, { node: 'pve2' })] }, undefined],
  ['a template on shared storage', { instances: [shared] }, 2],
  ['a shared template that the policy allows', { instances: [shared], sharedIds: [2] }, 2],
  ['no other shared template', { instances: [shared], sharedIds: [] }, undefined],
  ['its own template under any policy', { instances: [local], sharedIds: [] }, 1],
  ['its own replica before a shared original', { instances: [shared, local] }, 1],
  ['the preferred template before its own', { instances: [local, shared], preferredIds: [2] }, 2],
  ['a cloneable template before the preferred one', { instances: [offline, local], preferredIds: [3] }, 1],
  [
    'a replica on an online node before an original on an unknown one',
    {
      instances: [
        { ...offline, node: 'unknown' },
        { ...shared, isReplica: true },
      ],
    },
    2,
  ],
  [
    'an original before a replica or a base',
    { instances: [local, template(2, { isClassTemplate: true }), template(3)] },
    3,
  ],
  ['the first of equal templates', { instances: [template(2), template(1)] }, 2],
])('a node gets %s', (_title, candidates, expected) => {
  expect(chooseForNode(candidates, 'pve1', availability)?.template.id).toBe(expected);
});

test.each(['pve1', undefined])('an offline template is blocked for the node %s', (node) => {
  expect(chooseForNode({ instances: [offline] }, node, availability)?.blocker?.code).toBe('NODE_OFFLINE');
});

test('the policy changes the choice only if a node needs shared storage', async () => {
  const blocked = template(4, { storageNames: 'idle' });
  const idle = { node: 'pve1', name: 'idle', shared: false, active: false, enabled: true };
  const facts = { ...availability, storages: [...availability.storages, idle] };
  const templates = fc.shuffledSubarray([local, shared, offline, blocked, template(5, { node: 'pve2' })]);
  await fc.assert(
    fc.property(templates, fc.subarray([2, 3, 5]), (instances, sharedIds) => {
      fc.pre(!needsSharedStorage(instances, 'pve1', facts));
      const expected = chooseForNode({ instances, sharedIds }, 'pve1', facts);
      expect(chooseForNode({ instances }, 'pve1', facts)).toEqual(expected);
    }),
  );
});

test.each<[Partial<World>, string, number[]]>([
  [{}, 'pve2', [100]],
  [{ templates: [original(1)] }, 'pve1', []],
  [{ revoked: [1] }, 'pve2', []],
  [{ templates: [original(1)] }, 'pve2', []],
])('only a usable original on shared storage serves other nodes (%#)', (change, node, expected) => {
  const templates = [original(1, { storageNames: 'nas', onSharedStorage: true })];
  const { cluster } = evaluate({ templates, policy: { sharedStorage: 'skip' }, ...change });
  expect(listSharedIds(cluster.originals, node)).toEqual(expected);
});
