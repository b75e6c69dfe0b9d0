import type { Command } from 'commander';
import { sleepUnlessAborted } from '../../../lib/clock.ts';
import { throwOnUserErrors, type ApiClient } from '../../api/client.ts';
import { graphql } from '../../api/graphql.ts';
import { parseDurationArgument } from '../../arguments.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed, noClustersError } from '../../errors.ts';
import { formatEnum, formatSeconds, pluralize } from '../../output/format.ts';
import { createProgressView, type ProgressView } from '../../output/progress.ts';
import { writeBlocks, writeJson } from '../../output/writer.ts';
import { describeRuns, fetchRun, runFields, type RunDetails, type RunView } from './run-view.ts';

const requestDocument = graphql(
  `
    mutation ($input: ReplicateInput!) {
      replicate(input: $input) {
        runs {
          ...RunFields
        }
        userErrors {
          code
          message
        }
      }
    }
  `,
  [runFields],
);

/** Filters for a replication run. Without filters, the run creates every replica the policy requires. */
export interface RunRequest {
  readonly clusterId?: string;
  readonly vmids?: number[];
  readonly nodes?: string[];
  readonly retry?: boolean;
}

/** Queues a replication run for each matching cluster. */
export async function requestRuns(api: ApiClient, input: RunRequest): Promise<RunView[]> {
  const { replicate } = await api.request(requestDocument, { input });
  throwOnUserErrors(replicate.userErrors);
  if (replicate.runs.length === 0) throw noClustersError();
  return replicate.runs;
}

interface WatchInvocation {
  readonly options: WatchOptions & { readonly json?: boolean; readonly server?: string };
  readonly context: CliContext;
}

export interface WatchOptions {
  /** Maximum time to wait, in milliseconds. */
  readonly timeout?: number;
}

export function addWatchOptions(command: Command): Command {
  return command.option(
    '--timeout <duration>',
    'stop waiting after this time, such as 90s or 10m; does not cancel the run',
    parseDurationArgument,
  );
}

/**
 * Displays progress until the runs finish. With `--json`, progress goes to stderr.
 *
 * @throws {CommandFailed} `INTERRUPTED` or `TIMEOUT`. The runs are not cancelled.
 */
export async function followRuns(
  api: ApiClient,
  runs: readonly RunView[],
  { options, context }: WatchInvocation,
): Promise<readonly RunDetails[]> {
  const { stdout, stderr, clock } = context;
  const view = createProgressView(options.json ? stderr : stdout, clock);
  const runIds = runs.map((run) => run.databaseId);
  try {
    const watched = await pollRuns(api, runIds, { view, context, options });
    if (watched.end === 'FINISHED') return watched.runs;
    view.end();
    throw watchEndedError(watched, runIds, options);
  } finally {
    view.end();
  }
}

/** Creates the error thrown when waiting for runs times out or is interrupted. */
function watchEndedError(
  { runs, end }: PollResult,
  runIds: readonly number[],
  { timeout = 0, server }: WatchInvocation['options'],
): CommandFailed {
  const open = runs.filter((run) => run.status !== 'FINISHED');
  const ids = open.length > 0 ? open.map((run) => run.databaseId) : runIds;
  const named = `${ids.length === 1 ? 'run' : 'runs'} ${ids.join(', ')}`;
  const after = `${named} had not finished after ${formatSeconds(timeout / 1000)}`;
  const summary = end === 'TIMEOUT' ? after : `stopped watching ${named}`;
  const executor = server === undefined ? 'The next server or command' : 'The server';
  const lines = [
    `${summary.charAt(0).toUpperCase()}${summary.slice(1)}.`,
    `${executor} will continue the remaining steps. See: hub replicate status ${ids[0] ?? ''}`,
  ];
  return new CommandFailed(end, lines.join('\n'));
}

export function printRuns(runs: readonly RunView[], { options, context }: WatchInvocation): void {
  if (options.json) writeJson(context.stdout, runs);
  else writeBlocks(context, describeRuns(runs));
}

/** Throws `RUN_NOT_SUCCEEDED` unless every run succeeded. */
export function assertRunsSucceeded(runs: readonly RunView[]): void {
  const unsuccessful = runs.filter((run) => run.outcome !== 'SUCCEEDED');
  if (unsuccessful.length === 0) return;
  throw new CommandFailed('RUN_NOT_SUCCEEDED', unsuccessful.map(describeUnsuccessfulRun).join('\n'));
}

function describeUnsuccessfulRun(run: RunView): string {
  const { databaseId: id, clusterId, stepsFailed, stepsTotal, errorMessage } = run;
  const failed = stepsFailed > 0 ? `, ${stepsFailed} of ${pluralize(stepsTotal, 'step')} failed` : '';
  const reason = errorMessage ? `: ${errorMessage}` : '';
  const result = formatEnum(run.outcome ?? run.status);
  return `Run ${id} on ${clusterId}: ${result}${failed}${reason}\nSee: hub replicate status ${id}; try again: hub replicate retry ${id}`;
}

/** Initial and maximum polling intervals. Polling starts fast so that short runs return promptly. */
const pollIntervalMs = { first: 100, last: 500 };

export interface PollResult {
  /** The last observed state of each run. */
  readonly runs: readonly RunDetails[];
  /** The reason that polling stopped. */
  readonly end: 'FINISHED' | 'INTERRUPTED' | 'TIMEOUT';
}

/** Polls the API and displays the progress of the runs, even if another process is executing them. */
async function pollRuns(
  api: ApiClient,
  runIds: readonly number[],
  { view, context, options: { timeout } }: WatchInvocation & { view: ProgressView },
): Promise<PollResult> {
  const { clock, signal } = context;
  const deadline = timeout === undefined ? undefined : clock.now() + timeout;
  const waitMessages = new Map<number, string>();
  let runs: RunDetails[] = [];
  let interval = pollIntervalMs.first;
  while (!signal.aborted) {
    const seen = await readRuns(api, runIds, signal);
    if (!seen) break;
    runs = seen;
    showRuns(runs, view, waitMessages);
    if (runs.every((run) => run.status === 'FINISHED')) return { runs, end: 'FINISHED' };
    const left = deadline === undefined ? interval : deadline - clock.now();
    if (left <= 0) return { runs, end: 'TIMEOUT' };
    await sleepUnlessAborted(clock, Math.min(left, interval), signal);
    interval = Math.min(interval * 1.5, pollIntervalMs.last);
  }
  return { runs, end: 'INTERRUPTED' };
}

/** Fetches the runs, or returns undefined if the command was interrupted. */
async function readRuns(
  api: ApiClient,
  runIds: readonly number[],
  signal: AbortSignal,
): Promise<RunDetails[] | undefined> {
  try {
    return await Promise.all(runIds.map((runId) => fetchRun(api, runId)));
  } catch (error) {
    if (signal.aborted) return undefined;
    throw error;
  }
}

function showRuns(runs: readonly RunDetails[], view: ProgressView, waitMessages: Map<number, string>): void {
  for (const run of runs) {
    for (const step of run.steps) view.show({ ...step, id: step.databaseId });
    const message = run.waitingFor?.message ?? '';
    if (message !== '' && waitMessages.get(run.databaseId) !== message)
      view.log(`run ${run.databaseId} is waiting: ${message}`);
    waitMessages.set(run.databaseId, message);
  }
}
