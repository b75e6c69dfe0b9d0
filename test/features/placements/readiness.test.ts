import { expect, test } from 'vitest';
import { describeGaps } from '../../../src/features/placements/readiness.ts';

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
