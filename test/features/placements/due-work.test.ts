import { expect, test } from 'vitest';
import { parseUpcomingWork } from '../../../src/features/placements/due-work.ts';
import { evaluate, original, replica, type World } from './world.ts';

test.each([
  ['0.6.0', '[{"vmid":90019,"node":"lab2"},{"vmid":90019,"linkTo":"edge"}]'],
  [
    '0.7.0',
    '[{"vmid":90019,"node":"lab2","startsAt":1798723983163},{"vmid":90019,"linkTo":"edge","startsAt":1798723983163}]',
  ],
])('the due work of release %s is still read, and plans no new work', (_release, stored) => {
  const { newWork, dueWork } = parseUpcomingWork(stored);
  expect([newWork, JSON.stringify(dueWork)]).toEqual([undefined, stored]);
});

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
