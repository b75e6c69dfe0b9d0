import { expect, test } from 'vitest';
import { evaluateCluster } from '../../../src/features/placements/evaluate.ts';
import type { SnapshotTemplate } from '../../../src/features/placements/snapshot.ts';
import { readProfile, type TemplateProfile } from '../../../src/inventory/lineage/profile.ts';
import { buildSnapshot, original, replica, type World } from './world.ts';

const first = original(1, { name: 'web', versionId: null, pool: 'team' });
const second = original(2, { name: 'web', versionId: null, node: 'pve2' });
const both = [first, second];
const orphan = replica(1, 3, { state: 'ORPHANED' });
const changeFirst = (change: Partial<SnapshotTemplate>) => [{ ...first, ...change }, second];

const firstHasPve3 = { 100: ['pve2'], 200: ['pve1', 'pve3'] };
const secondHasPve3 = { 100: ['pve2', 'pve3'], 200: ['pve1'] };

interface Case extends World {
  readonly title: string;
  /** Changes the profile of the first original. */
  readonly profile?: Partial<TemplateProfile>;
  readonly yielded: Record<number, string[]>;
}

test.each<Case>([
  {
    title: 'a node keeps its own, and the lower VMID gets the others',
    templates: both,
    yielded: firstHasPve3,
  },
  {
    title: 'a blocked copy leaves its node to the other',
    templates: [...both, replica(2, 3, { name: 'namesake-200-web' })],
    blockers: [{ original: first, node: 'pve3' }],
    yielded: secondHasPve3,
  },
  {
    title: 'a later original yields, even to a blocked one',
    templates: both,
    profile: { discoveredAt: 1 },
    blockers: [{ original: second, node: 'pve3' }],
    yielded: secondHasPve3,
  },
  {
    title: 'a rebuild keeps the name of its replicas, and gets it on a new node',
    templates: [...both, replica(1, 2, { state: 'OUTDATED' })],
    profile: { discoveredAt: 1 },
    yielded: { 200: ['pve1', 'pve3'] },
  },
  {
    title: 'a replica that has yielded gives no claim',
    templates: [...both, replica(2, 3, { name: 'namesake-200-web' })],
    yielded: firstHasPve3,
  },
  {
    title: 'no replica loses the name',
    templates: [...both, replica(1, 3), replica(2, 3)],
    yielded: { 100: ['pve2'], 200: ['pve1'] },
  },
  {
    title: 'a lost original keeps its claim',
    templates: [second, orphan],
    yielded: { 200: ['pve1', 'pve3'] },
  },
  {
    title: 'the node of a lost original does not pass to the replica that has yielded there',
    templates: [
      second,
      { ...orphan, name: 'namesake-100-web' },
      replica(2, 1, { name: 'namesake-200-web' }),
      replica(2, 3),
    ],
    yielded: { 200: ['pve1'] },
  },
  {
    title: 'a lost original without a record has none',
    templates: [second, orphan],
    profile: { isEstimate: true },
    yielded: {},
  },
  {
    title: "a family's version does not yield",
    templates: changeFirst({ versionId: 1 }),
    yielded: { 200: ['pve1', 'pve3'] },
  },
  { title: 'one pool does not contest a name', templates: changeFirst({ pool: null }), yielded: {} },
  {
    title: 'an untrusted original has no claim',
    templates: changeFirst({ integrity: 'UNTRUSTED' }),
    yielded: {},
  },
  {
    title: 'an excluded original has no claim',
    templates: both,
    policy: { templates: { exclude: { pools: ['team'] } } },
    yielded: {},
  },
  { title: 'separate names do not yield', templates: both, policy: { sameName: 'separate' }, yielded: {} },
])('$title', ({ profile: change, yielded, ...world }) => {
  const { cluster, catalog } = buildSnapshot(world);
  const profile = { ...readProfile(world.templates.find(({ id }) => id === first.id) ?? first), ...change };
  const profiles = new Map([first, orphan].map(({ id }) => [id, profile]));
  expect(Object.fromEntries(evaluateCluster({ ...cluster, profiles }, catalog).yieldedNames)).toEqual(
    yielded,
  );
});
