import { expect, test } from 'vitest';
import { explainWait } from '../../../../src/features/lookups/plan/wait.ts';
import { evaluateCluster } from '../../../../src/features/placements/evaluate.ts';
import { buildSnapshot, original, replica, type World } from '../../placements/world.ts';

const orphan = replica(1, 3, { state: 'ORPHANED', versionId: 1 });

test.each<[string, boolean, Partial<World>]>([
  ['a planned copy', true, {}],
  ['a copy that no server starts', false, { newWork: undefined }],
  ['a paused cluster', false, { isPaused: true }],
  ['a failed copy', false, { step: { sourceVmid: 100, targetNode: 'pve2', phase: 'FAILED' } }],
  ['the copy of another template', false, { templates: [original(2)] }],
  ['a missing original', true, { templates: [orphan] }],
  ['a missing original that is revoked', false, { templates: [orphan], revoked: [1] }],
  ['a missing original that is retired', false, { templates: [orphan], retired: [1] }],
])('a lookup waits for %s: %s', (_title, isWaiting, change) => {
  const snapshot = buildSnapshot({ templates: [original(1)], newWork: 'IMMINENT', ...change });
  const cluster = evaluateCluster(snapshot.cluster, snapshot.catalog);
  const evaluation = { ...snapshot.catalog, clusters: [cluster] };
  const replicas = cluster.orphans.map((row) => ({ ...row, orphanedAt: new Date(0), sourceProfile: null }));
  const facts = { evaluation, cluster, node: 'pve2', replicas, now: 0 };
  for (const subject of [
    { name: 'deb-1' },
    { family: 'deb', versionIds: [1], buildIds: ['build-1'], needsReadiness: false },
  ])
    expect(explainWait(subject, facts) !== undefined).toBe(isWaiting);
});
