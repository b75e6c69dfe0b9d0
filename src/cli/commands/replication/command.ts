import type { Command } from 'commander';
import { z } from 'zod';
import { addApiOptions, withApi, type ClusterOptions } from '../../api/connection.ts';
import { addRequestOptions, parsePositiveInt } from '../../arguments.ts';
import type { CliContext } from '../../context.ts';
import { formatExamples } from '../../help.ts';
import { writeBlocks, writeJson, type Block } from '../../output/writer.ts';
import { describeStatus, fetchProblems, selectProblems, type ProblemView } from '../status.ts';
import { registerPause, registerRunControl } from './control.ts';
import {
  describePlan,
  fetchPlans,
  registerPlan,
  toRunRequest,
  type PlanView,
  type PlanOptions,
} from './plan.ts';
import { registerPolicy } from './policy.ts';
import { registerRemove } from './removal.ts';
import { fetchRun, listRuns, describeRunDetails, describeRuns, type RunView } from './run-view.ts';
import {
  addWatchOptions,
  followReplication,
  assertRunsSucceeded,
  isUnsuccessful,
  printRuns,
  requestRuns,
  type RunRequest,
  type WatchOptions,
} from './run-watcher.ts';

interface RunOptions extends Omit<PlanOptions, 'all'>, WatchOptions {
  readonly wait: boolean;
}

interface StatusOptions extends ClusterOptions {
  readonly limit: number;
}

const runExamples = formatExamples(
  'replicate run',
  'replicate run --vmid noble --node pve2 --retry',
  'replicate run --vmid 9000 --server http://127.0.0.1:8080',
);

export function registerReplicate(group: Command, context: CliContext): void {
  registerPlan(group, context);
  const run = addRequestOptions(group.command('run').description('create missing replicas and show progress'))
    .option('--retry', 'repeat failed copies now, without waiting')
    .option('--no-wait', 'queue the run and exit, leaving a server to execute it')
    .addHelpText('after', runExamples);
  addApiOptions(addWatchOptions(run)).action((options: RunOptions) => startRun(options, context));
  const status = group
    .command('status')
    .description("list recent runs, or show a run's steps")
    .argument('[run]', 'run ID', parsePositiveInt)
    .option('--cluster <id>', 'filter by cluster')
    .option('--limit <number>', 'number of runs to show, up to 100', parsePositiveInt, 10)
    .addHelpText('after', formatExamples('replicate status', 'replicate status 1'));
  addApiOptions(status).action((runId: number | undefined, options: StatusOptions) =>
    runId === undefined ? printLatest(options, context) : printRun(runId, options, context),
  );
  for (const verb of ['cancel', 'retry'] as const) registerRunControl(group, verb, context);
  for (const verb of ['pause', 'resume'] as const) registerPause(group, verb, context);
  registerRemove(group, context);
  registerPolicy(group, context);
}

async function startRun(options: RunOptions, context: CliContext): Promise<void> {
  const { request, runs, plans } = await withApi(
    options,
    { ...context, runsJobs: options.wait, needsClusters: true },
    async (api) => {
      const request = await toRunRequest(api, options);
      const queued = await requestRuns(api, request);
      if (!options.wait) return { request, runs: queued, plans: [] };
      const finished = await followReplication(api, queued, { options, context });
      // A plan explains why a run copied nothing. A requested VMID or node may exist in only one cluster, so all
      // clusters are planned together.
      const needsPlans = !options.json && finished.some(copiedNothing);
      return { request, runs: finished, plans: needsPlans ? await fetchPlans(api, request) : [] };
    },
  );
  if (!options.wait) {
    printRuns(runs, { options, context });
    return;
  }
  const problems = await fetchProblems(options, context);
  if (options.json)
    writeJson(
      context.stdout,
      runs.map((run) => ({ ...run, problems: selectProblems(problems, run.clusterId) })),
    );
  else
    writeBlocks(
      context,
      describeResults(
        runs,
        plans,
        problems.map((problem) => omitRetries(problem, runs, request)),
      ),
    );
  assertRunsSucceeded(runs);
}

/** Returns whether a run ended without steps and without a failure. */
function copiedNothing({ outcome, stepsTotal }: RunView): boolean {
  return stepsTotal === 0 && (outcome === 'SUCCEEDED' || outcome === 'BLOCKED');
}

const retryInputSchema = z.object({ clusterId: z.string().optional(), vmids: z.array(z.int()).default([]) });

/** Removes the commands from a problem's remedies that the retry of an unsuccessful run makes unnecessary. */
function omitRetries(problem: ProblemView, runs: readonly RunView[], request: RunRequest): ProblemView {
  const isCovered = ({ mutation, input }: ProblemView['remedies'][number]['steps'][number]) => {
    if (mutation !== 'replicate' && mutation !== 'retryReplicationRun') return false;
    const { clusterId = problem.clusterId, vmids } = retryInputSchema.parse(input);
    return (
      runs.some((run) => run.clusterId === clusterId && isUnsuccessful(run)) &&
      vmids.every((vmid) => request.vmids?.includes(vmid) ?? true) &&
      problem.nodes.every((node) => request.nodes?.includes(node) ?? true)
    );
  };
  const remedies = problem.remedies.map((remedy) =>
    remedy.steps.some(isCovered)
      ? {
          ...remedy,
          label: `${remedy.label} (see "Try again" below)`,
          steps: remedy.steps.filter((step) => !isCovered(step)),
        }
      : remedy,
  );
  return { ...problem, remedies };
}

/** Formats finished runs and the problems that remain. */
function describeResults(
  runs: readonly RunView[],
  plans: readonly PlanView[],
  problems: readonly ProblemView[],
): Block[] {
  const busy = runs.filter((run) => !copiedNothing(run));
  const idle = runs
    .filter(({ clusterId }) => !busy.some((run) => run.clusterId === clusterId))
    .flatMap((run) => [
      `Run ${run.databaseId} on ${run.clusterId} ${run.outcome === 'BLOCKED' ? 'could not make the required copies' : 'had nothing to do'}.`,
      ...plans
        .filter((plan) => plan.clusterId === run.clusterId)
        .flatMap((plan) => describePlan(plan, problems, { hasRetryCommand: isUnsuccessful(run) })),
    ]);
  const remaining = new Set(busy.flatMap(({ clusterId }) => selectProblems(problems, clusterId)));
  // The cause of a blocked transfer may be in the target cluster.
  if (runs.some(({ outcome }) => outcome === 'BLOCKED'))
    for (const problem of problems)
      if (problem.clusterId && runs.every((run) => run.clusterId !== problem.clusterId))
        remaining.add(problem);
  return [...idle, ...(busy.length > 0 ? describeRuns(busy) : []), ...describeStatus([...remaining])];
}

async function printLatest(options: StatusOptions, context: CliContext): Promise<void> {
  const filter = { clusterId: options.cluster, first: Math.min(options.limit, 100) };
  const runs = await withApi(options, context, (api) => listRuns(api, filter));
  printRuns(runs, { options, context });
}

async function printRun(runId: number, options: StatusOptions, context: CliContext): Promise<void> {
  const run = await withApi(options, context, (api) => fetchRun(api, runId));
  if (options.json) writeJson(context.stdout, run);
  else writeBlocks(context, describeRunDetails(run));
}
