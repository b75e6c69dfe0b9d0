import { describe, expect, test } from 'vitest';
import type { PlacementStatus } from '../../../../src/dashboard/live/fragments.ts';
import { describeCoverage } from '../../../../src/dashboard/pages/clusters/coverage.ts';
import { createCluster } from '../../support/rows.ts';

function countIn(clusterId: string, ...counts: readonly [PlacementStatus, number][]) {
  return counts.map(([status, count]) => ({ clusterId, status, count }));
}

const lab = createCluster();
const beta = createCluster(
  { clusterId: 'beta', status: 'DEGRADED' },
  { beta1: 'ONLINE', beta2: 'ONLINE', beta3: 'OFFLINE' },
);

describe('describeCoverage', () => {
  test('reports a healthy state if all clusters are online and fully replicated', () => {
    const counts = countIn('lab', ['PRESENT', 12], ['SHARED', 3], ['EXCLUDED', 4]);
    expect(describeCoverage({ counts, clusters: [lab] })).toEqual({
      sentence: 'All 15 placements are covered.',
      isHealthy: true,
    });
  });

  test.each([
    [createCluster({ clusterId: 'far', status: 'UNREACHABLE' }), 'far is unreachable'],
    [createCluster({ clusterId: 'new', status: 'NEVER_SCANNED' }, {}), 'new has not been scanned yet'],
    [createCluster({ clusterId: 'half', status: 'DEGRADED', quorate: false }), 'half has no quorum'],
    [createCluster({ clusterId: 'part', status: 'DEGRADED' }), 'part was only partially scanned'],
    [beta, 'beta3 is offline'],
  ])('reports an unhealthy state and describes the problem with cluster $0.clusterId', (cluster, problem) => {
    const counts = countIn('lab', ['PRESENT', 15]);
    expect(describeCoverage({ counts, clusters: [lab, cluster] })).toEqual({
      sentence: `All 15 known placements are covered; ${problem}.`,
      isHealthy: false,
    });
  });

  test('reports an unhealthy state if a replica is outdated', () => {
    const counts = countIn('lab', ['PRESENT', 4], ['OUTDATED', 1]);
    expect(describeCoverage({ counts, clusters: [lab] })).toEqual({
      sentence: 'All 5 placements are covered; 1 is outdated.',
      isHealthy: false,
    });
  });
});

describe('the coverage summary', () => {
  const counts = [...countIn('lab', ['PRESENT', 8]), ...countIn('beta', ['PRESENT', 5], ['BLOCKED', 2])];
  const input = { counts, clusters: [lab, beta] };

  test('attributes blocked copies to an offline node if there is no other cause', () => {
    const { sentence } = describeCoverage({ ...input, blockerCodes: new Set(['NODE_OFFLINE']) });
    expect(sentence).toBe('13 of 15 placements are covered; 2 are blocked: beta3 is offline.');
  });

  test.each([[undefined], [new Set(['NODE_OFFLINE', 'STORAGE_FULL'])]])(
    'does not attribute blocked copies to an offline node if other causes are possible',
    (blockerCodes) => {
      const { sentence } = describeCoverage({ ...input, blockerCodes });
      expect(sentence).toBe('13 of 15 placements are covered; 2 are blocked; beta3 is offline.');
    },
  );

  test('explains that replica states are unknown because the cluster is unreachable', () => {
    const unreachable = createCluster({ clusterId: 'far', status: 'UNREACHABLE' }, { far1: 'OFFLINE' });
    const placements = [
      ...countIn('lab', ['PRESENT', 1], ['IN_PROGRESS', 1]),
      ...countIn('far', ['UNKNOWN', 3]),
    ];
    const { sentence, isHealthy } = describeCoverage({ counts: placements, clusters: [lab, unreachable] });
    expect(sentence).toBe('1 of 5 placements is covered; 3 are unknown: far is unreachable; 1 is copying.');
    expect(isHealthy).toBe(false);
  });
});

test('describeCoverage does not report that replication is complete if there are no templates', () => {
  expect(describeCoverage({ counts: [], clusters: [lab] }).sentence).toBe('No templates found yet.');
});

test('describeCoverage shows only a count if more than three nodes are offline', () => {
  const nodes = { a1: 'OFFLINE', a2: 'OFFLINE', a3: 'OFFLINE', a4: 'OFFLINE' } as const;
  const cluster = createCluster({ status: 'DEGRADED' }, nodes);
  const counts = countIn('lab', ['PRESENT', 1]);
  expect(describeCoverage({ counts, clusters: [cluster] }).sentence).toContain('; 4 nodes are offline.');
});
