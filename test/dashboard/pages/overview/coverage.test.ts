import { describe, expect, test } from 'vitest';
import type { PlacementStatus } from '../../../../src/dashboard/live/fragments.ts';
import { describeCoverage } from '../../../../src/dashboard/pages/overview/coverage.ts';
import { createCluster } from '../../support/rows.ts';

function countIn(clusterId: string, ...counts: readonly [PlacementStatus, number][]) {
  return counts.map(([status, count]) => ({ clusterId, status, count }));
}

const lab = createCluster();
const beta = createCluster(
  { clusterId: 'beta', status: 'DEGRADED' },
  { beta1: 'ONLINE', beta2: 'ONLINE', beta3: 'OFFLINE' },
);

describe('all is well', () => {
  test('only where every cluster was wholly seen and every place is covered', () => {
    const counts = countIn('lab', ['PRESENT', 12], ['SHARED', 3], ['NOT_WANTED', 4]);
    expect(describeCoverage({ counts, clusters: [lab] })).toEqual({
      sentence: 'All 15 places are covered.',
      isHealthy: true,
    });
  });

  test.each([
    [createCluster({ clusterId: 'far', status: 'UNREACHABLE' }), 'far does not answer'],
    [createCluster({ clusterId: 'new', status: 'NEVER_SCANNED' }, {}), 'new was not scanned yet'],
    [createCluster({ clusterId: 'half', status: 'DEGRADED', quorate: false }), 'half has no quorum'],
    [createCluster({ clusterId: 'part', status: 'DEGRADED' }), 'not all of part was seen'],
    [beta, 'beta3 is offline'],
  ])('never beside a cluster that is not well: $0.clusterId', (cluster, trouble) => {
    const counts = countIn('lab', ['PRESENT', 15]);
    expect(describeCoverage({ counts, clusters: [lab, cluster] })).toEqual({
      sentence: `All 15 known places are covered; ${trouble}.`,
      isHealthy: false,
    });
  });

  test('never with replicas of an older generation', () => {
    const counts = countIn('lab', ['PRESENT', 4], ['OUTDATED', 1]);
    expect(describeCoverage({ counts, clusters: [lab] })).toEqual({
      sentence: 'All 5 places are covered; 1 is outdated.',
      isHealthy: false,
    });
  });
});

describe('what lacks', () => {
  const counts = [...countIn('lab', ['PRESENT', 8]), ...countIn('beta', ['PRESENT', 5], ['NOT_POSSIBLE', 2])];
  const known = { counts, clusters: [lab, beta] };

  test('has its cause where that is the only one', () => {
    const { sentence } = describeCoverage({ ...known, blockerCodes: new Set(['NODE_OFFLINE']) });
    expect(sentence).toBe('13 of 15 places are covered; 2 are not possible: beta3 is offline.');
  });

  test.each([[undefined], [new Set(['NODE_OFFLINE', 'STORAGE_FULL'])]])(
    'has none where there are others, or nobody knows yet',
    (blockerCodes) => {
      const { sentence } = describeCoverage({ ...known, blockerCodes });
      expect(sentence).toBe('13 of 15 places are covered; 2 are not possible; beta3 is offline.');
    },
  );

  test('is unknown where a cluster is silent, whose nodes are not called offline', () => {
    const silent = createCluster({ clusterId: 'far', status: 'UNREACHABLE' }, { far1: 'OFFLINE' });
    const places = [...countIn('lab', ['PRESENT', 1], ['BEING_MADE', 1]), ...countIn('far', ['UNKNOWN', 3])];
    const { sentence, isHealthy } = describeCoverage({ counts: places, clusters: [lab, silent] });
    expect(sentence).toBe('1 of 5 places is covered; 3 are unknown: far does not answer; 1 is being made.');
    expect(isHealthy).toBe(false);
  });
});

test('without any template nothing is called covered', () => {
  expect(describeCoverage({ counts: [], clusters: [lab] }).sentence).toBe('No template is known yet.');
});

test('many nodes are counted instead of named', () => {
  const nodes = { a1: 'OFFLINE', a2: 'OFFLINE', a3: 'OFFLINE', a4: 'OFFLINE' } as const;
  const cluster = createCluster({ status: 'DEGRADED' }, nodes);
  const counts = countIn('lab', ['PRESENT', 1]);
  expect(describeCoverage({ counts, clusters: [cluster] }).sentence).toContain('; 4 nodes are offline.');
});
