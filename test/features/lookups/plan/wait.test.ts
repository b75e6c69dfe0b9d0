import { expect, test } from 'vitest';
import { explainWait } from '../../../../src/features/lookups/plan/wait.ts';
import { evaluateCluster } from '../../../../src/features/placements/evaluate.ts';
import { buildSnapshot, evaluate, original, replica, type World } from '../../placements/world.ts';

const orphan = replica(1, 3, { state: 'ORPHANED', versionId: 1 });
const lostAtStart = { orphanedAt: new Date(0), sourceProfile: null, sourceNode: 'pve1' };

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
  const replicas = cluster.orphans.map((row) => ({ ...row, ...lostAtStart }));
  const facts = { evaluation, cluster, node: 'pve2', replicas, now: 0 };
  for (const subject of [
    { name: 'deb-1' },
    { family: 'deb', versionIds: [1], buildIds: ['build-1'], needsReadiness: false },
  ])
    expect(explainWait(subject, facts) !== undefined).toBe(isWaiting);
});

test.each<[string, World, number]>([
  ['a copy to another node', { templates: [original(1), replica(1, 2)] }, 0],
  ['a revoked original', { templates: [original(1)], revoked: [1] }, 0],
  ['another missing original', { templates: [replica(2, 3, { state: 'ORPHANED' })] }, 0],
  ['an original that has been missing for three hours', { templates: [orphan] }, 3 * 3_600_000],
])('a lookup does not wait for %s', (_title, world, now) => {
  const { cluster, evaluation } = evaluate({ ...world, newWork: 'IMMINENT' });
  const replicas = cluster.orphans.map((row) => ({ ...row, ...lostAtStart }));
  expect(
    explainWait({ name: 'deb-1' }, { evaluation, cluster, node: 'pve2', replicas, now }),
  ).toBeUndefined();
});

test.each([true, false])('a version waits for other nodes only if it must be ready: %s', (needsReadiness) => {
  const world = evaluate({ templates: [original(1), replica(1, 2)], newWork: 'IMMINENT' });
  const subject = { family: 'deb', versionIds: [1], buildIds: [], needsReadiness };
  expect(explainWait(subject, { ...world, node: 'pve2', replicas: [], now: 0 }) !== undefined).toBe(
    needsReadiness,
  );
});
