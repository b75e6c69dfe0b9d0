import { beforeAll, describe, expect, test } from 'vitest';
import { runBases } from './bases/run.ts';
import { runBuilds, type Stage } from './builds/run.ts';
import { runFamilies } from './families/run.ts';
import { planLinks } from './links/plan-links.ts';
import { findScenario } from './scenarios.ts';
import { emptyViolations } from './support/audit.ts';
import { executePlannedRun, sumReports, type RunReport } from './support/execute-run.ts';
import { planRuns } from './support/plan-runs.ts';
import { runTwoServers } from './support/run-two-servers.ts';

const nothing = { duplicates: 0, orphans: 0, lost: 0, foreignDeleted: 0 };

describe('replication completes despite a server crash and frequent request failures', () => {
  let chosen: Awaited<ReturnType<typeof planRuns>>['runs'];
  beforeAll(async () => {
    const plan = await planRuns({ scenario: 'replication', runs: 330, seed: 11, share: 0.2 });
    // Test every eleventh kill point, which alternates between the storages. `npm run fault` tests all of them.
    chosen = plan.runs.filter(({ kind }) => kind === 'in-process').filter((_, index) => index % 11 === 0);
  });

  const parts = [1, 2, 3, 4, 5, 6];
  test.each(parts)('part %i of the kill points', async (part) => {
    const runs = chosen.filter((_, index) => (index % parts.length) + 1 === part);
    expect(runs).not.toEqual([]);
    const reports: RunReport[] = [];
    for (const run of runs) reports.push(await executePlannedRun(run));
    expect(reports.filter(({ clean }) => !clean)).toEqual([]);
    expect(sumReports(reports)).toMatchObject({ converged: runs.length, ...nothing });
  });
});

test('a new server process finishes the work of a process that was killed by SIGKILL', async () => {
  const common = { kind: 'process', scenario: 'replication', share: 0.1 } as const;
  const reports = await Promise.all([
    executePlannedRun({ ...common, seed: 1, killAfterMs: 900 }),
    executePlannedRun({ ...common, scenario: 'replication-zfs', seed: 2, killAfterMs: 1800 }),
  ]);
  expect(reports.map(({ clean, error }) => ({ clean, error }))).toEqual(
    reports.map(() => ({ clean: true, error: undefined })),
  );
});

test('the earliest SIGKILL comes after the first request', async () => {
  const run = { kind: 'process', scenario: 'replication', share: 0, seed: 1, killAfterMs: 0 } as const;
  expect(await executePlannedRun(run)).toMatchObject({
    clean: true,
    killedAt: [expect.stringMatching(/at request [1-9]/)],
  });
});

test.each([1, 2, 3, 4, 5, 6, 7, 8])(
  'two servers that share a database and a cluster create no duplicates (seed %i)',
  async (seed) => {
    const { violations, clean } = await runTwoServers({ scenario: findScenario('replication'), seed });
    expect({ clean, violations }).toMatchObject({ clean: true });
  },
);

test('a cross-cluster link transfers each template exactly once despite server crashes', async () => {
  // `npm run fault -- --links` covers all kill points and transfer failures.
  const { runs } = await planLinks({ runs: 8, seed: 5, share: 0.2 });
  const reports: RunReport[] = [];
  const chosen = runs.slice(0, 4);
  for (const run of chosen) reports.push(await executePlannedRun(run));
  expect(reports.filter(({ clean }) => !clean)).toEqual([]);
  expect(sumReports(reports)).toMatchObject({ converged: chosen.length, unreported: 0, ...nothing });
});

test('class VMs never get the wrong disk image when their base template is replaced', async () => {
  const run = { kind: 'source', workload: 'classes', change: 'replace', when: 'before', seed: 1 } as const;
  expect(await executePlannedRun(run)).toMatchObject({ clean: true, violations: emptyViolations() });
});

test('a class that is deleted during an automatic copy of its base leaves nothing', async () => {
  // `npm run fault -- --bases` makes every kind of change, while requests fail.
  const { violations, killedAt, notes } = await runBases({
    kind: 'bases',
    storage: 'zfs',
    seed: 1,
    share: 0,
    stages: [
      { action: 'register', disruption: 'crash', atWrite: 3 },
      { action: 'resize', disruption: 'next stage', atWrite: 3 },
      { action: 'delete class', disruption: 'crash', atWrite: 1 },
    ],
  });
  expect(violations).toEqual(emptyViolations());
  expect(killedAt).toHaveLength(2);
  expect(notes).toHaveLength(1);
});

test('resolveTemplate returns only valid templates across server crashes', async () => {
  // Simulate three weeks. `npm run fault -- --families` simulates the whole quarter.
  const killAt = [{ point: 150 }, { point: 400 }, { point: 700 }];
  const { violations, killedAt } = await runFamilies({ seed: 3, weeks: killAt.length, killAt });
  expect(violations).toEqual(emptyViolations());
  expect(killedAt).not.toContain('not killed');
});

test('only verified images are served although servers crash and boots are interrupted', async () => {
  // `npm run fault -- --builds` varies the recipe, the images, the disruptions and the kill points.
  const stages: Stage[] = [
    { image: 'good', killAt: [{ point: 500 }], disruption: { kind: 'stop', at: 0 } },
    {
      image: 'hanging',
      killAt: [{ point: 500 }],
      disruption: { kind: 'reboot', at: 0 },
      losesDatabase: true,
    },
  ];
  const run = { kind: 'builds', seed: 1, nodes: 2, share: 0, customize: true, bootTest: true } as const;
  const { violations, killedAt, notes } = await runBuilds({ ...run, stages });
  expect(violations).toEqual(emptyViolations());
  expect(killedAt).not.toContain('not killed');
  expect(notes).toHaveLength(stages.length);
});
