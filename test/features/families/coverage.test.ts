import { expect, test } from 'vitest';
import { describeBlockers } from '../../../src/features/families/coverage.ts';

test('describeBlockers states a shared reason once and counts the omitted locations', () => {
  const nodes = ['pve1', 'pve2', 'pve3'].map((node) => ({ clusterId: 'lab', node, reason: 'No space' }));
  expect(describeBlockers([{ clusterId: 'edge', node: null, reason: 'No link.' }, ...nodes])).toEqual([
    'Cluster edge: No link.',
    'Nodes pve1, pve2 in cluster lab: No space.',
    'Other affected locations: 1.',
  ]);
});
