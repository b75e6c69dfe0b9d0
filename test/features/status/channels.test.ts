import { expect, test } from 'vitest';
import { addChannelProblems } from '../../../src/features/status/channels.ts';
import { clusterId, evaluate, original, replica, type World } from '../placements/world.ts';

test.each<[string, Partial<World>, string]>([
  ['a revoked version is missed on every node', { revoked: [1] }, 'REVOKED pve1,pve2,pve3'],
  [
    'but not on an excluded node',
    { revoked: [1], policy: { nodes: { exclude: ['pve3'] } } },
    'REVOKED pve1,pve2',
  ],
  [
    'nor where the policy never wanted the template',
    { revoked: [1], policy: { templates: { exclude: { vmids: [100] } } } },
    'REVOKED pve1',
  ],
  [
    'a version without its original is missed on the selected nodes that have no replica',
    {
      templates: [replica(1, 2, { state: 'ORPHANED', versionId: 1 })],
      policy: { mode: 'SELECTED', templates: { include: { vmids: [100] } }, nodes: { exclude: ['pve3'] } },
    },
    'GONE pve1',
  ],
])('%s', (_title, change, expected) => {
  const { evaluation } = evaluate({ channels: { stable: 1 }, templates: [original(1)], ...change });
  const problems = addChannelProblems(
    { evaluation, clusterIds: [clusterId], isRestricted: false, moves: [] },
    [],
  );
  expect(problems.map(({ code, nodes }) => `${code} ${nodes.join()}`)).toEqual([`CHANNEL_${expected}`]);
});
