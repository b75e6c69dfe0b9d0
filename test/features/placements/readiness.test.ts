import { expect, test } from 'vitest';
import type { Blocker } from '../../../src/features/placements/blockers.ts';
import {
  computeReadiness,
  describeGaps,
  listGaps,
  type Readiness,
} from '../../../src/features/placements/readiness.ts';
import { evaluate, nodeNames, original, replica, type World } from './world.ts';

interface Linked {
  readonly source?: Partial<World>;
  readonly target?: Partial<World>;
  readonly isAvailable?: boolean;
  readonly paused?: boolean;
  readonly blocker?: Partial<Blocker>;
}

const unknown = { nodes: Object.fromEntries(nodeNames.map((name) => [name, 'UNKNOWN' as const])) };
const unreachable = { target: unknown, isAvailable: false };
const transferred = { templates: [original(1, { id: 1, clusterId: 'edge', sourceClusterId: 'lab' })] };

test.each<[string, Linked, Readiness]>([
  ['has not transferred it', {}, 'NOT_READY'],
  ['has a target that was not scanned yet', { target: unknown }, 'NOT_READY'],
  ['is paused', { paused: true }, 'NOT_READY'],
  ['waits for its schedule', { blocker: { kind: 'PENDING', code: 'TRANSFER_SCHEDULED' } }, 'NOT_READY'],
  ['waits for a lock on the original', { blocker: { code: 'SOURCE_LOCKED' } }, 'NOT_READY'],
  ['cannot transfer it', { blocker: {} }, 'READY'],
  ['cannot transfer another version', { blocker: { templateId: 200 } }, 'NOT_READY'],
  ['cannot transfer anything', { blocker: { templateId: null, code: 'NO_ENDPOINT' } }, 'READY'],
  ['is not the blocked one', { blocker: { templateId: null, linkTo: 'other' } }, 'NOT_READY'],
  ['has an unreachable target', unreachable, 'READY'],
  ['has a target without quorum', { isAvailable: false }, 'READY'],
  ['has an unreachable source as well', { ...unreachable, source: unknown }, 'UNKNOWN'],
  ['has transferred it to one node', { target: transferred }, 'NOT_READY'],
  ['lost its target after the transfer', { ...unreachable, target: { ...unknown, ...transferred } }, 'READY'],
])('a version that is on all source nodes, and whose link %s', (_title, linked, expected) => {
  const { source, target, isAvailable = true, paused = false, blocker } = linked;
  const { cluster, evaluation } = evaluate({
    templates: [original(1), replica(1, 2), replica(1, 3)],
    ...source,
  });
  const noSpace = { subject: 'link', kind: 'BLOCKED', code: 'NO_SPACE', message: '' } as const;
  const clusters = [
    { ...cluster, blockers: blocker ? [{ ...noSpace, templateId: 100, linkTo: 'edge', ...blocker }] : [] },
    { ...evaluate({ templates: [], ...target }).cluster, id: 'edge', isAvailable },
  ];
  const links = [{ fromId: 'lab', toId: 'edge', paused, templates: cluster.policy.templates }];
  const gaps = listGaps({ ...evaluation, clusters, links }, () => true);
  const members = clusters.flatMap(({ originals }) => originals);
  expect(computeReadiness(members, gaps)).toBe(expected);
});

test('describeGaps states a shared reason once and counts the omitted locations', () => {
  const gap = { templateId: 1, versionId: 1, kind: 'BLOCKED' } as const;
  const nodes = ['pve1', 'pve2', 'pve3'].map((node) => ({
    ...gap,
    clusterId: 'lab',
    node,
    reason: 'No space',
  }));
  expect(describeGaps([{ ...gap, clusterId: 'edge', node: null, reason: 'No link.' }, ...nodes])).toEqual([
    'Cluster edge: No link.',
    'Nodes pve1, pve2 in cluster lab: No space.',
    'Other affected locations: 1.',
  ]);
});
