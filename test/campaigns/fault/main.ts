/**
 * `npm run -s fault -- --runs 500 --seed S`: kills the server at its await sites and checks that its work is
 * recovered.
 */
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { createRandom } from '../../features/replication/support/random.ts';
import { planBaseRuns } from './bases/plan.ts';
import { planBuildRuns } from './builds/plan.ts';
import { runEverydayCampaign } from './everyday/campaign.ts';
import { planFamilyRuns } from './families/plan.ts';
import { planLinks } from './links/plan-links.ts';
import { runMultiServerCampaign } from './multi-server/run.ts';
import { replaySequence, runPeopleCampaign } from './people/campaign.ts';
import { describeCrashes, planPublishingRuns } from './publishing/plan.ts';
import { scenarios } from './scenarios.ts';
import { killServers } from './server-kills/kill-servers.ts';
import { replayShape, runShapesCampaign } from './shapes/campaign.ts';
import { planSourceRuns } from './sources/run.ts';
import { createFailedReport, sumReports, type RunReport } from './support/execute-run.ts';
import { planRuns, planTwoServers, type PlannedRun, type RunPlan } from './support/plan-runs.ts';
import { executeInPool } from './support/pool.ts';
import { runSweep } from './sweep/campaign.ts';
import { operations } from './sweep/operations.ts';
import { runYearCampaign } from './year/campaign.ts';

const usage = `usage: npm run -s fault -- [--runs 500] [--seed 1] [--share 0.2] [--classes] [--two-servers] [--scenario NAME] [--only INDEX]
       npm run -s fault -- --publishing [--runs 30] [--seed 1] [--share 0.2]
       npm run -s fault -- --bases [--runs 20] [--seed 1] [--share 0.2]
       npm run -s fault -- --families [--runs 100] [--seed 1]
       npm run -s fault -- --builds [--runs 100] [--seed 1] [--share 0.2]
       npm run -s fault -- --links [--runs 300] [--seed 1] [--share 0.2]
       npm run -s fault -- --people [--runs 200] [--seed 1] [--shrink 3] [--replay ACTIONS]
       npm run -s fault -- --everyday [--runs 20] [--seed 1] [--only INDEX]
       npm run -s fault -- --shapes [--runs 100] [--seed 1] [--replay SEED:INDEX]
       npm run -s fault -- --year [--runs 3] [--seed 1] [--weeks 52] [--only INDEX]
       npm run -s fault -- --sweep [--only OPERATION,...] [--replay CASE] [--workers N]
       npm run -s fault -- --server [--kills 100] [--seed 1]
       npm run -s fault -- --servers 3 [--runs 100] [--seed 1]
--server       kill servers while clients write, and check that acknowledged writes survive
--servers N    run N servers on one PostgreSQL database, disrupt one, and measure the takeover
--families     simulate 13 weeks of builds, and check every result of resolveTemplate
--builds       build cloud images while servers crash, tasks fail and users interfere
--links        replicate between clusters while servers crash and transfers fail
--publishing   run only the third of --classes in which a teacher publishes and resets VMs
--bases        run only the quarter of --classes in which a teacher changes registered bases
--people       mix human actions with runs and crashes, and check what is served and deleted
--everyday     edit, clone and back up templates, and check that nothing is needlessly withheld or copied
--shapes       run the quick start on generated clusters, and clone by name on every node
--year         leave a server unattended with weekly images, and check the nodes and the status
--sweep        fail each request and task of each operation in turn, and let people act in each phase
--shrink N     with --people, shrink the first N failing sequences; 0 skips shrinking
--replay ACTIONS  with --people, repeat a sequence from a failure report and print each action
--replay SEED:INDEX  with --shapes, repeat a run from a failure report and print each command
--replay CASE  with --sweep and --only, repeat a case from a failure report and print each request
--two-servers  run two stalling servers on one database and cluster, instead of killing one
--verbose      print a line for each run
--only INDEX   repeat a single run, using the index from its failure report
--only OPERATION  with --sweep, one of: ${Object.keys(operations).join(', ')}`;

const { values } = parseArgs({
  options: {
    runs: { type: 'string' },
    seed: { type: 'string', default: '1' },
    share: { type: 'string', default: '0.2' },
    scenario: { type: 'string', default: 'replication' },
    classes: { type: 'boolean', default: false },
    publishing: { type: 'boolean', default: false },
    bases: { type: 'boolean', default: false },
    families: { type: 'boolean', default: false },
    builds: { type: 'boolean', default: false },
    links: { type: 'boolean', default: false },
    people: { type: 'boolean', default: false },
    everyday: { type: 'boolean', default: false },
    shapes: { type: 'boolean', default: false },
    year: { type: 'boolean', default: false },
    sweep: { type: 'boolean', default: false },
    weeks: { type: 'string', default: '52' },
    shrink: { type: 'string', default: '3' },
    replay: { type: 'string' },
    'two-servers': { type: 'boolean', default: false },
    server: { type: 'boolean', default: false },
    servers: { type: 'string' },
    kills: { type: 'string', default: '100' },
    only: { type: 'string' },
    verbose: { type: 'boolean', default: false },
    workers: { type: 'string', default: String(Math.min(4, availableParallelism())) },
  },
});

const campaign = (['families', 'links', 'builds', 'publishing', 'bases'] as const).find(
  (name) => values[name],
);
const names = campaign ? [] : values.classes ? ['classes', 'classes-shared'] : [values.scenario];
const runs = Number(values.runs ?? (values.year ? 3 : values.everyday ? 20 : 500));
const [seed, share, workers] = [values.seed, values.share, values.workers].map(Number);
if (
  !names.every((name) => name in scenarios) ||
  !(runs && runs > 0) ||
  seed === undefined ||
  Number.isNaN(seed)
) {
  fail(usage);
}

if (values.people) process.exit(await reportPeople(Number(values.shrink)));
if (values.everyday) process.exit(await reportEveryday());
if (values.shapes) process.exit(await reportShapes());
if (values.year) process.exit(await reportYear(Number(values.weeks)));
if (values.sweep) process.exit(await reportSweep());
if (values.server) process.exit(await reportServerKills(Number(values.kills)));
if (values.servers !== undefined) process.exit(await reportMultiServer(Number(values.servers)));

// A tenth of the runs disrupt an intermediate source. Shared storage has no intermediate sources.
const workload = values.links
  ? 'links'
  : (['replication', 'classes'] as const).find((name) => name === names[0]);
const sourceRuns =
  workload === undefined || values['two-servers']
    ? []
    : planSourceRuns(workload, { runs: Math.floor(runs / 10), seed });
const publishingShare = values.publishing ? 1 : values.classes && !values['two-servers'] ? 1 / 3 : 0;
const publishingRuns = await planPublishingRuns({
  runs: Math.floor(runs * publishingShare),
  seed,
  share: share ?? 0.2,
});
const baseShare = values.bases ? 1 : values.classes && !values['two-servers'] ? 1 / 4 : 0;
const baseRuns = planBaseRuns({ runs: Math.floor(runs * baseShare), seed, share: share ?? 0.2 });
const otherRuns = runs - sourceRuns.length - publishingRuns.length - baseRuns.length;
const plan: RunPlan = values.families
  ? await planFamilyRuns({ runs, seed: seed ?? 1 })
  : values.links
    ? await planLinks({ runs: otherRuns, seed: seed ?? 1, share: share ?? 0.2 })
    : values.builds
      ? await planBuildRuns({ runs, seed, share: share ?? 0.2 })
      : { runs: [], sites: [] };
for (const [index, scenario] of names.entries()) {
  const part = Math.ceil((otherRuns - index) / names.length);
  const options = { scenario, runs: part, seed: seed ?? 1, share: share ?? 0.2 };
  if (values['two-servers']) plan.runs.push(...planTwoServers(options));
  else {
    const planned = await planRuns(options);
    plan.runs.push(...planned.runs);
    plan.sites.push(...planned.sites);
  }
}
plan.runs.push(...sourceRuns, ...publishingRuns, ...baseRuns);
const chosen = plan.runs.filter((_, index) => values.only === undefined || index === Number(values.only));
const shares = Object.entries({
  process: 'with a separate server process',
  source: 'with a disrupted source',
})
  .map(([kind, label]) => ({ label, count: chosen.filter((run) => run.kind === kind).length }))
  .filter(({ count }) => count > 0)
  .map(({ label, count }) => `, ${count} ${label}`);
const aims = plan.runs.flatMap((run) =>
  (run.kind === 'builds' ? run.stages : 'killAt' in run ? [run] : []).flatMap(({ killAt }) =>
    killAt.flatMap(({ site }) => site ?? []),
  ),
);
const covered = new Set(aims).size;
printLine(
  `scenario ${campaign ?? names.join(' and ')}, seed ${seed}: ${chosen.length} runs${shares.join('')}`,
);
if (names.length > 0) {
  const used = Map.groupBy(chosen, (run) => ('scenario' in run ? run.scenario : run.kind));
  printLine([...used].map(([name, { length }]) => `${name}: ${length} runs`).join(', '));
}
if (plan.sites.length > 0) printLine(`${covered} of ${plan.sites.length} await sites are targeted by a kill`);

const reports: RunReport[] = [];
await executeInPool(chosen, {
  program: new URL('pool-worker.ts', import.meta.url),
  workers: workers ?? 1,
  onReport: report,
  fail: createFailedReport,
});
if (publishingRuns.length > 0)
  printLine(`crashes while publishing: ${describeCrashes(reports.flatMap(({ killedAt }) => killedAt))}`);
const sum = sumReports(reports);
const lost = sum.lost + sum.forgotten;
if (values.families)
  printLine(
    `FAMILIES runs=${sum.runs} wrong_answers=${sum.wrongResolutions} lost=${lost} foreign_deleted=${sum.foreignDeleted}`,
  );
else if (values.links)
  printLine(
    `LINKS runs=${sum.runs} converged=${sum.converged} duplicates=${sum.duplicates} ` +
      `orphans=${sum.orphans + lost} unnamed_leftovers=${sum.unreported} foreign_deleted=${sum.foreignDeleted}`,
  );
else if (values.builds)
  printLine(
    `BUILDS runs=${sum.runs} converged=${sum.converged} duplicates=${sum.duplicates} ` +
      `orphans=${sum.orphans} unverified_served=${sum.wrongResolutions}`,
  );
else
  printLine(
    `FAULT runs=${sum.runs} converged=${sum.converged} duplicates=${sum.duplicates} orphans=${sum.orphans} ` +
      `lost=${sum.lost} foreign_deleted=${sum.foreignDeleted} forgotten=${sum.forgotten} ` +
      `repeated_copies=${sum.repeatedCopies} max_passes=${sum.maxPasses}`,
  );
process.exitCode = sum.clean === sum.runs ? 0 : 1;

function report(run: PlannedRun, result: RunReport): void {
  reports.push(result);
  if (values.verbose)
    printLine(`run ${plan.runs.indexOf(run)}: passes=${result.passes} killed at: ${describeRun(result)}`);
  if (!result.clean) {
    printLine(`FAILED run ${plan.runs.indexOf(run)} of seed ${seed}: ${JSON.stringify(run)}`);
    printLine(
      `  killed at: ${describeRun(result)}; after ${result.passes} passes: ${JSON.stringify(result.violations)}, ${result.repeated} bytes copied again`,
    );
    if (result.error !== undefined) printLine(`  ${result.error}`);
  }
  if (reports.length % 50 === 0) printLine(`${reports.length} runs done`);
}

/** Runs the campaign of human actions and returns the exit code. */
async function reportPeople(shrink: number): Promise<number> {
  if (!(Number.isInteger(shrink) && shrink >= 0)) fail(usage);
  const passed = await (values.replay === undefined
    ? runPeopleCampaign({ runs, seed: seed ?? 1, workers: workers ?? 1, shrink, log: printLine })
    : replaySequence(values.replay, printLine));
  return passed ? 0 : 1;
}

/** Runs the campaign of harmless acts and returns the exit code. */
async function reportEveryday(): Promise<number> {
  const selected = selectIndexes().map((index) => ({ seed: seed ?? 1, index }));
  const isVerbose = values.verbose || values.only !== undefined;
  return (await runEverydayCampaign(selected, { workers: workers ?? 1, isVerbose, log: printLine })) ? 0 : 1;
}

/** Runs the campaign of cluster shapes and returns the exit code. */
async function reportShapes(): Promise<number> {
  const run = values.replay === undefined ? undefined : (/^(\d+):(\d+)$/.exec(values.replay) ?? fail(usage));
  const passed = await (run
    ? replayShape(Number(run[1]), Number(run[2]), printLine)
    : runShapesCampaign({ runs, seed: seed ?? 1, workers: workers ?? 1, log: printLine }));
  return passed ? 0 : 1;
}

/** Runs the campaign of unattended years and returns the exit code. */
async function reportYear(weeks: number): Promise<number> {
  if (!(Number.isInteger(weeks) && weeks > 0)) fail(usage);
  const isVerbose = values.verbose || values.only !== undefined;
  const years = selectIndexes().map((index) => ({ seed: seed ?? 1, index, weeks, isVerbose }));
  return (await runYearCampaign(years, { workers: workers ?? 1, log: printLine })) ? 0 : 1;
}

/** Runs the sweep and returns the exit code. */
async function reportSweep(): Promise<number> {
  const { only, replay } = values;
  const selected = only?.split(',') ?? Object.keys(operations);
  if (!selected.every((name) => name in operations) || (replay !== undefined && selected.length > 1))
    fail(usage);
  return (await runSweep(selected, { replay, workers: workers ?? 1, log: printLine })) ? 0 : 1;
}

/** Runs the SIGKILL campaign and returns the exit code. */
async function reportServerKills(wanted: number): Promise<number> {
  if (!(Number.isInteger(wanted) && wanted > 0)) fail(usage);
  const { kills, killedStarts, integrity, lost, acknowledged, copies } = await killServers({
    kills: wanted,
    random: createRandom(seed ?? 1),
    log: printLine,
  });
  printLine(
    `${acknowledged} writes acknowledged, ${copies} copies completed, ${killedStarts} additional kills during startup`,
  );
  printLine(`SERVER kills=${kills} integrity=${integrity} lost_acks=${lost.length}`);
  return integrity === kills && lost.length === 0 ? 0 : 1;
}

/** Runs the multi-server campaign and returns the exit code. */
async function reportMultiServer(servers: number): Promise<number> {
  if (!(Number.isInteger(servers) && servers > 1)) fail(usage);
  const [line, passed] = await runMultiServerCampaign({
    runs,
    servers,
    seed: seed ?? 1,
    log: printLine,
  });
  printLine(line);
  return passed ? 0 : 1;
}

/** Lists the indexes of all runs, or the one that `--only` names. */
function selectIndexes(): number[] {
  const indexes = [...Array.from({ length: runs }).keys()].filter(
    (index) => values.only === undefined || index === Number(values.only),
  );
  return indexes.length > 0 ? indexes : fail(usage);
}

function describeRun({ killedAt, notes }: RunReport): string {
  return [killedAt.join(', then '), ...notes.map((name) => `interference: ${name}`)].join('; ');
}

function printLine(line: string): void {
  process.stdout.write(`${line}\n`);
}

function fail(message: string): never {
  process.stderr.write(`${message}\n`);
  process.exit(2);
}
