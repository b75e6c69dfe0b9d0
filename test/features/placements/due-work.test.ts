import { expect, test } from 'vitest';
import { evaluate, original, replica, type World } from './world.ts';

const target = { vmid: 100, node: 'pve2' };

test.each<[string, Partial<World>, boolean]>([
  ['a server starts new work', {}, true],
  ['no server starts new work', { newWork: undefined }, false],
  ['new work is deferred', { newWork: 'DEFERRED' }, false],
  ['the cluster is paused', { isPaused: true }, false],
  ['the work is deferred', { dueWork: [{ ...target, isDeferred: true }] }, false],
  ['the work keeps coming back', { dueWork: [{ ...target, isUnplanned: true }] }, false],
  ['the node is off', { nodes: { pve2: 'OFFLINE' } }, false],
  ['the node is excluded', { policy: { nodes: { exclude: ['pve2'] } } }, false],
])('whether an outdated replica counts as being updated at once if %s', (_case, change, expected) => {
  const outdated = replica(1, 2, { integrity: 'OUTDATED' });
  const { cluster } = evaluate({ templates: [original(1), outdated], newWork: 'IMMINENT', ...change });
  expect(cluster.updating.has(outdated.id)).toBe(expected);
});
