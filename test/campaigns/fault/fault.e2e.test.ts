import { expect, test } from 'vitest';
import { runBuilds, type Stage } from './builds/run.ts';
import { runFamilies } from './families/run.ts';
import { planLinks } from './links/plan-links.ts';
import { findScenario } from './scenarios.ts';
import { emptyViolations } from './support/audit.ts';
import { executePlannedRun, sumReports, type RunReport } from './support/execute-run.ts';
import { planRuns } from './support/plan-runs.ts';
import { runTwoServers } from './support/run-two-servers.ts';

const nothing = { duplicates: 0, orphans: 0, lost: 0, foreignDeleted: 0 };

test('replication completes despite a server crash and frequent request failures', async () => {
  const plan = await planRuns({ scenario: 'replication', runs: 330, seed: 11, share: 0.2 });
  const inProcess = plan.runs.filter(({ kind }) => kind === 'in-process');
  // Test every eleventh kill point, which alternates between the storages. `npm run fault` tests all of them.
  const chosen = inProcess.filter((_, index) => index % 11 === 0);
  const reports: RunReport[] = [];
  for (const run of chosen) reports.push(await executePlannedRun(run));
  const failed = reports.filter(({ clean }) => !clean);
  expect(failed).toEqual([]);
  expect(sumReports(reports)).toMatchObject({ converged: chosen.length, ...nothing });
}, 480_000);

test('a new server process finishes the work of a process that was killed by SIGKILL', async () => {
  const common = { kind: 'process', scenario: 'replication', share: 0.1 } as const;
  const reports = await Promise.all([
    executePlannedRun({ ...common, seed: 1, killAfterMs: 900 }),
    executePlannedRun({ ...common, scenario: 'replication-zfs', seed: 2, killAfterMs: 1800 }),
  ]);
  expect(reports.map(({ clean, error }) => ({ clean, error }))).toEqual(
    reports.map(() => ({ clean: true, error: undefined })),
  );
}, 300_000);

test('two servers that share a database and a cluster create no duplicates', async () => {
  for (let seed = 1; seed <= 8; seed += 1) {
    const { violations, clean } = await runTwoServers({ scenario: findScenario('replication'), seed });
    expect({ seed, clean, violations }).toMatchObject({ clean: true });
  }
}, 300_000);

test('a cross-cluster link transfers each template exactly once despite server crashes', async () => {
  // `npm run fault -- --links` covers all kill points and transfer failures.
  const { runs } = await planLinks({ runs: 8, seed: 5, share: 0.2 });
  const reports: RunReport[] = [];
  const chosen = runs.slice(0, 4);
  for (const run of chosen) reports.push(await executePlannedRun(run));
  expect(reports.filter(({ clean }) => !clean)).toEqual([]);
  expect(sumReports(reports)).toMatchObject({ converged: chosen.length, unreported: 0, ...nothing });
}, 300_000);

test('class VMs never get the wrong disk image when their base template is replaced', async () => {
  const run = { kind: 'source', workload: 'classes', change: 'replace', when: 'before', seed: 1 } as const;
  expect(await executePlannedRun(run)).toMatchObject({ clean: true, violations: emptyViolations() });
}, 300_000);

test('resolveTemplate returns only valid templates across server crashes', async () => {
  // Simulate three weeks. `npm run fault -- --families` simulates the whole quarter.
  const killAt = [{ point: 150 }, { point: 400 }, { point: 700 }];
  const { violations, killedAt } = await runFamilies({ seed: 3, weeks: killAt.length, killAt });
  expect(violations).toEqual(emptyViolations());
  expect(killedAt).not.toContain('not killed');
}, 300_000);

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
}, 300_000);
